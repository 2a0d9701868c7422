package dev.swarmsim.testkit;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClockFault;
import dev.swarmsim.simulator.scenario.ContainerFault;
import dev.swarmsim.simulator.scenario.DiskFault;
import dev.swarmsim.simulator.scenario.Expectations;
import dev.swarmsim.simulator.scenario.ExpectedVerdict;
import dev.swarmsim.simulator.scenario.LinkFault;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.Target;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Records what a test does to its cluster, as a scenario. */
final class TestRecording implements Observer {
  private final ScenarioSpec setup;
  private final List<Step> steps = new ArrayList<>();
  private final SortedMap<String, String> files;
  private final Set<String> omissions = new LinkedHashSet<>();

  TestRecording(ScenarioSpec scenario, RunOptions options) {
    NetworkModel network = scenario.network();
    this.files = new TreeMap<>(scenario.files().inline());
    this.setup =
        scenario
            .but()
            .seed(options.seed().orElse(scenario.seed()))
            .network(
                new NetworkModel(
                    network.delay(), options.wire().orElse(network.wire()), network.datagrams()))
            // A test ignores these parts, and a run would not.
            .workload(List.of())
            .swarm(Optional.empty())
            .liveness(Optional.empty())
            .verdict(new ExpectedVerdict.Holds())
            .build();
    if (!options.members().equals(RunOptions.DEFAULT.members())) {
      omit("the test's own Raft members");
    }
    if (!options.clusterOptions().isEmpty()) {
      omit("the test's own checks or control loops");
    }
  }

  @Override
  public void fileRead(String path, String text) {
    String earlier = files.putIfAbsent(path.replaceFirst("^\\./", ""), text);
    if (earlier != null && !earlier.equals(text)) {
      omit("the changes to the file " + path);
    }
  }

  /** Adds a step that may fail, as the test can continue after that. */
  void add(Step step) {
    steps.add(copy(step, step.forNanos(), true));
  }

  /** Adds a command that may fail. */
  void addCommand(long atNanos, String program, String node, String line) {
    var command = Action.Command.of(program, new Target.Node(node), line);
    add(new Step(Optional.empty(), atNanos, command, Optional.empty(), 0));
  }

  /** Returns the index of the next step. */
  int size() {
    return steps.size();
  }

  /** Requires a step to succeed. */
  void require(int index) {
    require(steps, index);
  }

  private static void require(List<Step> steps, int index) {
    steps.set(index, copy(steps.get(index), steps.get(index).forNanos(), false));
  }

  FailedCheck.OfStep failureOf(int index, String error) {
    return new FailedCheck.OfStep(index, steps.get(index).action(), error);
  }

  /** Adds the steps that do what {@link SimulatedSwarm#heal} does. */
  void addHeal(long nowNanos) {
    if (steps.stream().noneMatch(step -> isActive(step, nowNanos))) {
      return;
    }
    for (int i = 0; i < steps.size(); i++) {
      Step step = steps.get(i);
      if (isActive(step, nowNanos) && endsOnlyWithItsDuration(step.action())) {
        steps.set(i, copy(step, Optional.of(Math.max(1, nowNanos - step.atNanos())), true));
      }
    }
    for (Action recovery :
        List.of(
            new LinkFault.Heal(Optional.empty()),
            new NodeFault.Resume(Target.Group.ALL),
            new NodeFault.Restart(Target.Group.ALL))) {
      add(new Step(Optional.empty(), nowNanos, recovery, Optional.empty(), 0));
    }
  }

  private static boolean isActive(Step step, long nowNanos) {
    return step.action().endsByItself()
        && (step.forNanos().isEmpty() || step.endNanos() > nowNanos);
  }

  private static boolean endsOnlyWithItsDuration(Action fault) {
    return fault instanceof DiskFault
        || fault instanceof ClockFault.Drift
        || fault instanceof ContainerFault.RegistryDown;
  }

  /** Notes something that a scenario cannot express. */
  void omit(String what) {
    omissions.add(what);
  }

  List<String> omissions() {
    return List.copyOf(omissions);
  }

  /** Returns the scenario up to a failure, with the failed check as its only expectation. */
  ScenarioSpec scenario(FailedCheck check, long failedNanos) {
    var played = new ArrayList<>(steps);
    if (check instanceof FailedCheck.OfStep failed) {
      require(played, failed.index());
    }
    played.sort(Comparator.comparingLong(Step::atNanos));
    ScenarioSpec scenario =
        setup
            .but()
            .files(new ScenarioFiles(files, Optional.empty()))
            .steps(played)
            .expect(
                Expectations.ofChecks(setup.expect().checks())
                    .withClaims(
                        check instanceof FailedCheck.Unmet unmet
                            ? List.of(unmet.expectation())
                            : List.of()))
            .build();
    return scenario.but().endsNanos(Math.max(failedNanos, scenario.standardEndNanos())).build();
  }

  private static Step copy(Step step, Optional<Long> forNanos, boolean mayFail) {
    return new Step(step.id(), step.atNanos(), step.action(), forNanos, 0, mayFail);
  }
}
