package dev.swarmsim.simulator.swarm;

import dev.swarmsim.simulator.base.time.RandomStreams;
import dev.swarmsim.simulator.machine.fault.Injectors;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.NetworkModel;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.swarm.world.SimWorld;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.random.RandomGenerator;

/**
 * A swarm with random docker commands and machine failures from one seed. Commands may fail, but
 * all checks must hold throughout.
 */
final class RandomWorkload {
  private static final long SECOND = TimeUnit.SECONDS.toNanos(1);
  private static final List<String> NAMES = List.of("a", "b", "c", "d");

  private static final String SWARM =
      """
      scenario: 1
      name: unrest
      cluster:
        managers: 3
        workers: {count: 3, memory: 4g, zones: [x, y], engine-labels: {disk: ssd}}
      images:
        web:1: {start: 300ms..2s}
        web:2: {start: 300ms..2s, stop: 100ms..5s}
        dies: {start: 300ms, exits: {after: 500ms..20s, code: 1}}
        absent: {missing: true, pull: 500ms}
      steps: []
      """;

  private final RandomGenerator random;
  private final WorldStage stage;
  private final SimWorld world;
  private final Injectors faults;
  private final List<String> machines;
  private final List<String> log = new ArrayList<>();

  RandomWorkload(long seed) {
    this.random = new RandomStreams(seed).stream("unrest");
    try {
      var scenario = SwarmRun.READER.read("unrest", SWARM);
      var options = RunOptions.DEFAULT.withSeed(seed).withWire(NetworkModel.Wire.DIRECT);
      this.stage = SwarmRun.open(scenario, options);
    } catch (ScenarioException malformed) {
      throw new IllegalStateException(malformed.getMessage(), malformed);
    }
    this.world = SwarmCluster.of(stage.cluster()).world();
    this.faults = world.injectors();
    this.machines = world.names();
  }

  WorldStage stage() {
    return stage;
  }

  /** Returns the actions so far, one per line. */
  List<String> log() {
    return List.copyOf(log);
  }

  /** Runs the commands and faults, then heals and restarts everything. */
  void happen() {
    stage.runFor(3 * SECOND);
    int events = random.nextInt(8, 25);
    for (int i = 0; i < events; i++) {
      if (random.nextInt(4) == 0) {
        fault();
      } else {
        type(command());
      }
      stage.runFor(random.nextLong(100_000_000L, 12 * SECOND));
    }
    print("peace");
    faults.heal(Optional.empty());
    faults.resume(machines);
    faults.restart(machines);
  }

  private void print(String line) {
    log.add("%8.3f %s".formatted(stage.nowNanos() / 1e9, line));
  }

  private void type(String line) {
    List<String> managers = world.liveManagers();
    if (managers.isEmpty()) {
      return;
    }
    String manager = managers.get(random.nextInt(managers.size()));
    print(manager + " $ docker " + line);
    WorldStage.Printed printed = stage.docker(manager, line, 30 * SECOND);
    if (printed.exitCode() != 0) {
      print("  " + printed.stderr().strip());
    }
  }

  private void fault() {
    List<String> one = List.of(machines.get(random.nextInt(machines.size())));
    int kind = random.nextInt(6);
    print(List.of("crash", "kill", "pause", "isolate", "heal", "restart").get(kind) + " " + one);
    switch (kind) {
      case 0 -> faults.power().crash(one, NodeFault.Losing.UNSYNCED);
      case 1 -> faults.processes().kill(one, Optional.empty());
      case 2 -> faults.processes().pause(one, Optional.empty());
      case 3 -> faults.links().isolate("cut", one, random.nextInt(3) > 0, random.nextInt(3) > 0);
      case 4 -> {
        faults.heal(Optional.empty());
        faults.resume(machines);
      }
      default -> faults.restart(machines);
    }
  }

  private String command() {
    String service = pick(NAMES);
    return switch (random.nextInt(14)) {
      case 0, 1, 2 -> create(service);
      case 3, 4 -> "service scale --detach %s=%d".formatted(service, random.nextInt(7));
      case 5, 6 -> "service update --detach %s %s".formatted(change(), service);
      case 7 -> "service rollback --detach " + service;
      case 8 -> "service rm " + service;
      case 9 ->
          "node update --availability %s %s"
              .formatted(pick(List.of("drain", "active", "pause")), pick(machines));
      case 10 -> "node %s %s".formatted(pick(List.of("promote", "demote")), pick(machines));
      case 11 ->
          "node update --label-%s %s".formatted(pick(List.of("add k=v", "rm k")), pick(machines));
      case 12 -> pick(List.of("secret create s /etc/hostname", "secret rm s"));
      default -> pick(List.of("network create -d overlay net", "network rm net"));
    };
  }

  private String create(String service) {
    var line = new StringBuilder("service create --detach --name ").append(service);
    if (random.nextInt(5) == 0) {
      line.append(" --mode global");
    } else {
      line.append(" --replicas ").append(random.nextInt(6));
    }
    maybe(line, "--constraint node.labels.zone==x", "--constraint node.labels.k==v");
    maybe(line, "--constraint node.role==worker", "--constraint engine.labels.disk==ssd");
    maybe(line, "--reserve-memory 3g", "--reserve-cpu 2");
    maybe(line, "--network net", "--publish 8080:80");
    maybe(line, "--publish mode=host,target=80,published=9000", "--secret s");
    maybe(line, "--update-failure-action rollback", "--update-failure-action continue");
    maybe(line, "--update-order start-first", "--update-parallelism 0");
    maybe(line, "--restart-condition none", "--restart-max-attempts 2");
    maybe(line, "--replicas-max-per-node 1", "--update-delay 3s");
    return line.append(' ').append(image()).toString();
  }

  private void maybe(StringBuilder line, String one, String other) {
    int kind = random.nextInt(10);
    if (kind < 2) {
      line.append(' ').append(kind == 0 ? one : other);
    }
  }

  private String image() {
    return pick(List.of("web:1", "web:1", "web:1", "web:2", "web:2", "dies", "absent"));
  }

  private String change() {
    return switch (random.nextInt(6)) {
      case 0, 1 -> "--image " + image();
      case 2 -> "--force";
      case 3 -> "--env-add A=" + random.nextInt(9);
      case 4 -> "--constraint-add node.labels.k==v";
      default -> "--limit-memory 1g";
    };
  }

  private <T> T pick(List<T> all) {
    return all.get(random.nextInt(all.size()));
  }
}
