package dev.swarmsim.server.cases;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.store.StoreView;
import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.client.EngineClient;
import dev.swarmsim.simulator.run.stage.StageCommands;
import dev.swarmsim.simulator.scenario.Dialect;
import dev.swarmsim.simulator.scenario.DiskModel;
import dev.swarmsim.simulator.scenario.Distribution;
import dev.swarmsim.simulator.scenario.HostSetup;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.NodePlan;
import dev.swarmsim.simulator.scenario.OrchestratorProfile;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The simulated twin of the lab in which the cases were recorded: up to nine equal machines. */
final class Lab {
  private static final long SECOND = 1_000_000_000L;
  private static final double CLOSING_SECONDS = 0.05;
  private static final double PULLING_SECONDS = 60;
  private static final long MEMORY = 25_276_502_016L;

  /** Directory of the recordings and the lists of differences. */
  static final Path CASES = Path.of("src/test/resources/dev/swarmsim/server/cases");

  /** Working directory of the commands; the tests of stack files use the same compose files. */
  static final Path FILES = Path.of("../simulator/docker/src/test/resources");

  private final WorldStage stage;
  private final TreeMap<Double, Double> times = new TreeMap<>();
  private final List<String> nodes;
  private final List<String> workerTokens = new ArrayList<>();
  private final List<String> unlockKeys = new ArrayList<>();
  private final List<String> managerTokens = new ArrayList<>();

  Lab(int machines, long seed) {
    this(machines, seed, NetworkModel.standard(), DiskModel.standard());
  }

  /** Returns a lab whose network and disks take no time, so that a read changes nothing. */
  static Lab withoutLatency(int machines) {
    var none = new Distribution.Fixed(0);
    return new Lab(
        machines, 1, new NetworkModel(none, NetworkModel.Wire.DIRECT), new DiskModel(none));
  }

  private Lab(int machines, long seed, NetworkModel network, DiskModel disk) {
    List<NodePlan> plans = new ArrayList<>();
    for (int i = 1; i <= machines; i++) {
      plans.add(
          new NodePlan(
              "node" + i,
              NodePlan.Part.SPARE,
              2 * SECOND,
              MEMORY,
              new TreeMap<>(),
              new TreeMap<>(
                  Map.of("lab.node", Integer.toString(i), "lab.zone", i % 2 == 0 ? "a" : "b")),
              HostSetup.STANDARD.withIp("192.168.99.10" + i)));
    }
    this.nodes = plans.stream().map(NodePlan::name).toList();
    try {
      var scenario =
          ScenarioReader.of(
                  new Dialect(
                      Checks.names(), line -> DockerCli.validate(DockerCommandLine.parse(line))),
                  OrchestratorProfile.SWARM,
                  OrchestratorProfile.KUBERNETES)
              .read(CASES.resolve("lab.yaml"))
              .but()
              .network(network)
              .disk(disk)
              .files(new ScenarioFiles(new TreeMap<>(), Optional.of(FILES)))
              .build();
      this.stage =
          WorldStage.off(
              scenario,
              plans,
              RunOptions.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT),
              0);
      world().boot();
    } catch (IOException | ScenarioException malformed) {
      throw new IllegalStateException(malformed);
    }
    for (String node : nodes) {
      docker(node, List.of("pull", "busybox:local"), PULLING_SECONDS);
      docker(node, List.of("tag", "busybox:local", "busybox:local2"), PULLING_SECONDS);
    }
  }

  WorldStage stage() {
    return stage;
  }

  SimWorld world() {
    return SwarmCluster.of(stage.cluster()).world();
  }

  private WorldStage.Printed run(String node, List<String> args, long interruptNanos) {
    CommandClient.Running command =
        ((EngineClient) stage.commands().client(EngineClient.NAME)).start(node, args);
    long deadline = stage.nowNanos() + interruptNanos;
    if (!stage.await(command.result(), interruptNanos)) {
      stage.runTo(Math.max(deadline, stage.nowNanos()));
      command.interrupt().run();
    }
    return StageCommands.printed(command.result().join());
  }

  double seconds() {
    return (double) stage.nowNanos() / SECOND;
  }

  /** Sets the time that the recording has reached. */
  void recordedTime(double recordedSeconds) {
    times.put(recordedSeconds, seconds());
  }

  /** The simulation's time, in seconds since 1970, when the recording was there. */
  String unixTime(double recordedSeconds) {
    var near = times.ceilingEntry(recordedSeconds);
    double there = near == null ? seconds() : near.getValue();
    return Long.toString(VirtualClock.EPOCH.getEpochSecond() + (long) Math.floor(there));
  }

  void pass(double seconds) {
    stage.runFor((long) (seconds * SECOND));
  }

  /** Types a command; after so many seconds it is interrupted. */
  WorldStage.Printed docker(String node, List<String> args, double interruptSeconds) {
    WorldStage.Printed printed = run(node, args, (long) (interruptSeconds * SECOND));
    rememberTokens();
    return printed;
  }

  /** The swarm's objects as the first machine that knows them has them. */
  Optional<StoreView> objects() {
    return nodes.stream().flatMap(node -> world().objects(node).stream()).findFirst();
  }

  /** The ids of the containers of a service on a machine. */
  List<String> containers(String node, String service) {
    String printed =
        run(
                node,
                DockerCommandLine.parse(
                    "ps -q --no-trunc -f label=com.docker.swarm.service.name=" + service),
                SECOND)
            .stdout();
    return printed.lines().toList();
  }

  private void rememberTokens() {
    for (String node : nodes) {
      Optional<Cluster> cluster = world().objects(node).flatMap(StoreView::cluster);
      if (cluster.isPresent()) {
        remember(workerTokens, cluster.get().getJoinTokens().getWorker());
        remember(unlockKeys, cluster.get().getUnlockKey());
        remember(managerTokens, cluster.get().getJoinTokens().getManager());
      }
    }
  }

  private static void remember(List<String> known, String token) {
    if (!token.isEmpty() && !known.contains(token)) {
      known.add(token);
    }
  }

  /** The tokens that there have been, oldest first. */
  List<String> tokens(String role) {
    rememberTokens();
    return role.equals("manager") ? managerTokens : workerTokens;
  }

  /** The unlock keys that there have been, oldest first. */
  List<String> unlockKeys() {
    rememberTokens();
    return unlockKeys;
  }

  /** Does what the lab's tool did: {@code crash 2 3}, {@code start 1}, {@code split 1,4 2,3}. */
  void fault(String text) {
    List<String> words = List.of(text.split(" "));
    List<String> named = words.stream().skip(1).map(word -> "node" + word).toList();
    switch (words.getFirst()) {
      case "crash" -> {
        // The lab's kernel closed the connections of a machine whose first process was killed.
        stage.view().faults().processes().kill(named, Optional.empty());
        pass(CLOSING_SECONDS);
        stage.view().faults().power().crash(named, NodeFault.Losing.UNSYNCED);
      }
      case "kill", "stop" -> stage.view().faults().processes().kill(named, Optional.empty());
      case "start" -> stage.view().faults().restart(named);
      case "freeze" -> stage.view().faults().processes().pause(named, Optional.empty());
      case "thaw" -> stage.view().faults().resume(named);
      case "heal" -> stage.view().faults().heal(Optional.empty());
      case "partition" -> stage.view().faults().links().isolate("partition", named, true, true);
      case "split" ->
          stage
              .view()
              .faults()
              .links()
              .partition(
                  "split",
                  words.stream()
                      .skip(1)
                      .map(side -> List.of(side.split(",")).stream().map("node"::concat).toList())
                      .toList(),
                  true,
                  true);
      default -> {
        // The network of a machine; nothing that is compared depends on it.
      }
    }
  }
}
