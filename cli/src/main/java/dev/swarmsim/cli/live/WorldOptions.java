package dev.swarmsim.cli.live;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.LessonLoader;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.recording.SessionDirectory;
import dev.swarmsim.cli.text.Seeds;
import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.server.session.SessionHeader;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.orchestrators.Orchestrators;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.Capability;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.NodeGroup;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options of {@code serve} that describe a new swarm. */
final class WorldOptions {
  private static final int MAX_NODES = 10_000;

  @Parameters(
      arity = "0..1",
      paramLabel = "FILE",
      description = "Scenario that supplies the cluster, settings and images.")
  private Optional<Path> file = Optional.empty();

  @Option(
      names = "--managers",
      paramLabel = "N",
      description = "Number of Swarm's managers, named m1, m2, ... (default: 3).")
  private Optional<Integer> managers = Optional.empty();

  @Option(
      names = "--control-planes",
      paramLabel = "N",
      description =
          "Number of control-plane nodes, named cp1, cp2, ... (default: 3). Implies --orchestrator"
              + " kubernetes, where --managers means the same.")
  private Optional<Integer> controlPlanes = Optional.empty();

  @Option(
      names = "--workers",
      paramLabel = "N",
      description = "Number of workers, named w1, w2, ... (default: 2).")
  private Optional<Integer> workers = Optional.empty();

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description =
          "Number of standalone Engines, named n1, n2, ... Without --managers or --workers, no"
              + " swarm is created.")
  private Optional<Integer> nodes = Optional.empty();

  @Option(
      names = "--speed",
      paramLabel = "X",
      description = "Virtual seconds per real second, 0 to 10000 (default: 1).")
  private Optional<Double> speed = Optional.empty();

  @Option(
      names = "--lockstep",
      description =
          "For tests: time passes only while a request waits for its response, and with \"live"
              + " step\". The clock starts at a fixed date, so the same requests give the same"
              + " session.")
  private boolean lockstep;

  @Option(
      names = "--seed",
      paramLabel = "N",
      converter = Seeds.class,
      description = "Random seed, decimal or 0x... (default: the scenario's seed).")
  private Optional<Long> seed = Optional.empty();

  @Option(
      names = "--steps",
      description = "Also run the scenario's steps at their scheduled times.")
  private boolean steps;

  @Option(
      names = "--lesson",
      paramLabel = "LESSON",
      description = "Start with a lesson in the page: its name or number, or a lesson file.")
  private Optional<String> lesson = Optional.empty();

  @Option(
      names = "--orchestrator",
      paramLabel = "NAME",
      description = "swarm, or kubernetes or k8s (default: the scenario's, or swarm).")
  private Optional<String> orchestrator = Optional.empty();

  @Option(
      names = "--no-cloud",
      description = "For Kubernetes: give no address to a service of the type LoadBalancer.")
  private boolean noCloud;

  @Option(
      names = "--static-pods",
      description =
          "Kubernetes as kubeadm installs it: the kubelets run the control plane from"
              + " /etc/kubernetes/manifests.")
  private boolean staticPods;

  /** Reads the lesson of {@code --lesson}, if there is one. */
  Optional<Lesson> lesson(ScenarioReader reader) throws ScenarioException {
    return lesson.isPresent()
        ? Optional.of(LessonLoader.load(lesson.get(), reader))
        : Optional.empty();
  }

  /** Returns whether any of these options was given. */
  boolean areGiven() {
    return file.isPresent()
        || orchestrator.isPresent()
        || noCloud
        || isSized()
        || speed.isPresent()
        || lockstep
        || seed.isPresent()
        || steps
        || lesson.isPresent();
  }

  boolean isLockstep() {
    return lockstep;
  }

  private boolean isSized() {
    return managers.isPresent()
        || controlPlanes.isPresent()
        || workers.isPresent()
        || nodes.isPresent();
  }

  /**
   * Creates a session that starts now. Its virtual clock starts at today's date, and like that of a
   * run at a whole second, because Kubernetes rounds its dates to seconds.
   *
   * @throws UserErrorException if the options contradict each other
   * @throws ScenarioException if the file is not a scenario
   */
  Session begin(ScenarioReader reader) throws ScenarioException {
    double pace = speed.orElse(lockstep ? 0.0 : 1.0);
    if (lockstep && speed.isPresent()) {
      throw error("--lockstep has no speed; omit one of the two options");
    } else if (!(pace >= 0 && pace <= 10_000)) {
      throw error("--speed must be from 0 to 10000");
    }
    if (staticPods && lesson.isPresent()) {
      throw error("the lesson defines its cluster; omit --static-pods");
    }
    ScenarioSpec scenario = withStaticPods(withOrchestrator(scenario(reader)));
    if (steps && scenario.exercise().isPresent()) {
      throw error(
          "an exercise has a clock of its own; serve without it, and choose \"Open a scenario\" in"
              + " the page's menu");
    }
    return Session.fresh(
        SessionHeader.of(
            scenario,
            seed.orElseGet(scenario::seed),
            lockstep
                ? LiveWorld.LOCKSTEP_BEGINS_NANOS
                : Duration.between(
                        VirtualClock.EPOCH, Instant.now().truncatedTo(ChronoUnit.SECONDS))
                    .toNanos(),
            pace,
            steps,
            !noCloud,
            Version.build()),
        scenario);
  }

  private ScenarioSpec withStaticPods(ScenarioSpec scenario) {
    if (!staticPods || scenario.cluster().staticPods()) {
      return scenario;
    }
    scenario.orchestrator().require(Capability.ETCD_TOOLS, "--static-pods");
    ClusterLayout cluster = scenario.cluster().withStaticPods(true);
    cluster
        .problem()
        .ifPresent(problem -> {
          throw error(problem);
        });
    return scenario.but().cluster(cluster).build();
  }

  private ScenarioSpec withOrchestrator(ScenarioSpec scenario) {
    OrchestratorProfile chosen =
        orchestrator
            .or(() ->
                Optional.of("kubernetes").filter(_ -> controlPlanes.isPresent() || staticPods))
            .map(name ->
                Orchestrators.named(name)
                    .orElseThrow(() ->
                        error(
                            "--orchestrator must be %s, not \"%s\""
                                .formatted(Orchestrators.choices(), name))))
            .orElseGet(scenario::orchestrator);
    if (controlPlanes.isPresent()) {
      chosen.require(Capability.KUBERNETES_API, "--control-planes");
    }
    if (noCloud) {
      chosen.require(Capability.LOAD_BALANCERS, "--no-cloud");
    }
    if (chosen.equals(scenario.orchestrator())) {
      return scenario;
    } else if (lesson.isPresent()) {
      throw error("the lesson defines its orchestrator; omit --orchestrator");
    }
    for (Step step : scenario.steps()) {
      if (step.action() instanceof Action.Command) {
        ScenarioCatalogue.needs(step.action())
            .ifPresent(needed -> chosen.require(needed, "the step \"" + step.action() + "\""));
      }
    }
    WorldStage.problem(scenario.runBy(chosen))
        .ifPresent(problem -> {
          throw error(problem);
        });
    return scenario.runBy(chosen);
  }

  private ScenarioSpec scenario(ScenarioReader reader) throws ScenarioException {
    if (lesson.isPresent()) {
      if (file.isPresent() || isSized() || steps) {
        throw error(
            "the lesson defines its cluster; omit the scenario file, --steps and the numbers of"
                + " nodes");
      }
      return lesson(reader).orElseThrow().scenario();
    }
    if (steps && file.isEmpty()) {
      throw error("--steps needs a scenario file");
    }
    if (file.isPresent()) {
      if (isSized()) {
        throw error("the scenario defines its nodes; omit the options for their numbers");
      }
      if (SessionDirectory.isSession(file.get())) {
        throw error("this is a recorded session; continue it with --resume");
      }
      return new ScenarioLoader(reader).read(file.get());
    }
    return reader
        .read("serve", "scenario: 1\nname: serve\ncluster: {managers: 1}\n")
        .but()
        .cluster(cluster())
        .build();
  }

  private ClusterLayout cluster() {
    if (managers.isPresent() && controlPlanes.isPresent()) {
      throw error("--managers is another name for --control-planes; keep one");
    }
    String option = controlPlanes.isPresent() ? "--control-planes" : "--managers";
    Optional<Integer> voters = controlPlanes.or(() -> managers);
    boolean onlyNodes = nodes.isPresent() && voters.isEmpty() && workers.isEmpty();
    int managerCount = onlyNodes ? 0 : voters.orElse(3);
    int workerCount = onlyNodes ? 0 : workers.orElse(2);
    int nodeCount = nodes.orElse(0);
    if (managerCount > ClusterLayout.MAX_MANAGERS) {
      throw error(
          option
              + " must be at most "
              + ClusterLayout.MAX_MANAGERS
              + "; use --workers for the other nodes");
    }
    if (!onlyNodes && managerCount < 1) {
      throw error(option + " must be from 1 to " + ClusterLayout.MAX_MANAGERS);
    }
    check(workerCount, 0, "--workers");
    check(nodeCount, onlyNodes ? 1 : 0, "--nodes");
    check(workerCount + nodeCount, 0, "the sum of --workers and --nodes");
    return ClusterLayout.of(
        NodeGroup.of(managerCount), NodeGroup.of(workerCount), NodeGroup.of(nodeCount));
  }

  private static void check(int count, int least, String what) {
    if (count < least || count > MAX_NODES) {
      throw error("%s must be from %d to %d".formatted(what, least, MAX_NODES));
    }
  }

  private static UserErrorException error(String message) {
    return new UserErrorException(ExitCode.USAGE, message);
  }
}
