package dev.swarmsim.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.DurableState;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.machine.raft.RaftMembers;
import dev.swarmsim.simulator.run.BrokenInvariantException;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.KubeProgram;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.ShrinkingMode;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

class KubernetesArbitrariesProperties {
  /** The schedule of the latest try that found the planted bug; after shrinking, the smallest. */
  private static final AtomicReference<FaultSchedule> SMALLEST = new AtomicReference<>();

  @Provide
  Arbitrary<ClusterLayout> clusters() {
    return KubernetesArbitraries.clusters(3, 2);
  }

  @Provide
  Arbitrary<FaultSchedule> schedules() {
    return KubernetesArbitraries.schedules();
  }

  @Provide
  Arbitrary<List<String>> operations() {
    return KubernetesArbitraries.operations("web", "api").list().ofMaxSize(8);
  }

  @Provide
  Arbitrary<Action> actions() {
    Arbitrary<Target> targets =
        Arbitraries.of(
            Target.Group.LEADER,
            Target.Group.WORKERS,
            Target.Group.ALL,
            new Target.Node("cp2"),
            new Target.Node("w1"));
    return Arbitraries.oneOf(
        KubernetesArbitraries.processFaults(targets), KubernetesArbitraries.firewalls(targets));
  }

  @Property(tries = 10, seed = "20260101")
  void deploymentRecoversFromAnyCommandsAndFaults(
      @ForAll("clusters") ClusterLayout layout,
      @ForAll("operations") List<String> operations,
      @ForAll("schedules") FaultSchedule faults,
      @ForAll long seed) {
    SimulatedKubernetes cluster = SimulatedKubernetes.of(1, 1).cluster(layout).seed(seed).start();
    assertEquals(layout.names(), cluster.stage().names());
    cluster.kubectl("create deployment db --image redis --replicas 2");

    for (String line : operations) {
      String error = cluster.kubectlOn("cp1", line).stderr();
      assertTrue(
          error.matches("(?s)|.*(not found|already exists|no objects passed).*"),
          line + ": " + error);
    }

    cluster
        .inject(faults)
        .heal()
        .eventually(
            Duration.ofMinutes(3),
            "writable and running(db) == 2 and pending(web) == 0 and pending(api) == 0");
  }

  @Property(tries = 25, seed = "20260101")
  void faultsOfProcessesAndPortsFitTheirTarget(@ForAll("actions") Action action) {
    assertEquals(Optional.empty(), errorOf(action));
  }

  @Example
  void workerHasNoEtcdToKill() {
    assertTrue(
        errorOf(new NodeFault.KillProcess(Target.Group.WORKERS, KubeProgram.ETCD)).isPresent());
  }

  private static Optional<String> errorOf(Action action) {
    WorldStage stage =
        WorldStage.open(SimulatedKubernetes.of(3, 1).scenario(), RunOptions.DEFAULT, 0);
    var fault = new FaultSchedule.Fault(Duration.ZERO, action, Duration.ofSeconds(1));
    return stage.actStrictly(fault.step("one", stage.nowNanos()));
  }

  /** The planted bug: a member restarts with its first state. One crash or kill shows it. */
  @Property(tries = 50, seed = "20260101", shrinking = ShrinkingMode.FULL)
  @PerProperty(ExpectsOneFault.class)
  void memberThatForgetsItsLogIsFoundAndShrunk(@ForAll("schedules") FaultSchedule faults) {
    var first = new HashMap<MemberId, DurableState>();
    RaftMembers forgetful =
        (id, config, durable, random, now) ->
            new RaftNode(id, config, first.computeIfAbsent(id, _ -> durable), random, now);
    SimulatedKubernetes cluster =
        SimulatedKubernetes.of(3, 1).options(RunOptions.DEFAULT.withMembers(forgetful)).start();
    try {
      // A schedule ends with its last repair, and a process takes time to start.
      cluster.inject(faults).runFor(Duration.ofSeconds(10));
    } catch (BrokenInvariantException found) {
      SMALLEST.set(faults);
      throw found;
    }
  }

  static final class ExpectsOneFault implements PerProperty.Lifecycle {
    @Override
    public void onSuccess() {
      throw new AssertionError("the planted bug was not found");
    }

    @Override
    public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
      assertTrue(
          result.throwable().orElseThrow() instanceof BrokenInvariantException, result.toString());
      assertEquals(1, SMALLEST.get().faults().size(), SMALLEST.get().toString());
      return result.mapToSuccessful();
    }
  }
}
