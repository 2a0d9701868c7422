package dev.swarmsim.advice;

import dev.swarmsim.cli.report.StatusLog;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.simulator.check.StoreCommit;
import dev.swarmsim.simulator.check.SwarmObserver;
import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.cluster.StoredState;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Step;
import dev.swarmsim.simulator.swarm.SwarmCluster;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** A cluster after the damage of one seed. The same seed gives the same cluster. */
final class BrokenCluster {
  static final long SECOND = 1_000_000_000L;
  static final long MINUTE = 60 * SECOND;
  static final String WEB = "web";
  static final int REPLICAS = 3;
  static final String BACKUP = "/root/backup.file";

  private static final int WRITES = 8;
  private static final Pattern MAY_LAST =
      Pattern.compile("(crash|kill|stop|pause|partition|isolate|firewall) .*");

  final WorldStage stage;

  /** The workloads whose creation has succeeded. */
  final Set<String> acknowledged = new TreeSet<>();

  /** The machines that can only be replaced. */
  final Set<String> gone = new TreeSet<>();

  /** Each unlock key that the swarm has had. */
  final Set<String> unlockKeys = new LinkedHashSet<>();

  /** What has happened, for the message of a failure. */
  final List<String> transcript = new ArrayList<>();

  /** Whether the backup comes from the first cluster, and not from one that began empty. */
  boolean isBackupUseful;

  /** How often a built-in check has failed. */
  int violations;

  private final Damage damage;
  private final SplittableRandom random;
  private final StatusLog log = new StatusLog((_, line) -> logged(line.text()));
  private boolean logHasQuorum = true;
  private boolean logIsBlocked;

  BrokenCluster(Damage damage, long seed) {
    this.damage = damage;
    this.random = new SplittableRandom(seed);
    ScenarioSpec scenario = damage.scenario(seed);
    stage = WorldStage.open(scenario, RunOptions.DEFAULT.withSeed(seed).watchedBy(log), 0);
    stage
        .violations()
        .listen(violation -> {
          violations++;
          transcript.add("violation: " + violation);
        });
    if (isSwarm()) {
      SwarmCluster.of(stage.cluster()).watchedBy(new KeyKeeper());
    } else if (damage == Damage.STATIC_PODS) {
      MildRepair.prepare(this);
    }
    List<Step> steps = scenario.steps().stream().map(this::perhapsWithoutEnd).toList();
    steps.forEach(step -> transcript.add(step.toString()));
    stage.schedule(steps);
    create(stage.names().getFirst(), WEB, REPLICAS);
    int backupAt = random.nextInt(-3, 4);
    for (int i = 0; i < WRITES; i++) {
      stage.runTo(Math.max(stage.nowNanos(), (15 + 18 * i) * SECOND));
      List<String> live = stage.view().liveMembers();
      if (!live.isEmpty()) {
        create(any(live), "kept-" + i, 0);
        if (i == backupAt) {
          backUp(any(live));
        }
      }
    }
    stage.runTo(Math.max(stage.nowNanos(), 150 * SECOND));
    loseMachines();
    pass(random.nextInt(1, 7) * MINUTE);
  }

  private final class KeyKeeper implements SwarmObserver {
    @Override
    public void committed(StoreCommit commit) {
      commit
          .store()
          .cluster()
          .map(Cluster::getUnlockKey)
          .filter(key -> !key.isEmpty())
          .ifPresent(unlockKeys::add);
    }
  }

  /** A student does not end each fault. */
  private Step perhapsWithoutEnd(Step step) {
    return MAY_LAST.matcher(step.action().toString()).matches() && random.nextInt(3) == 0
        ? new Step(step.id(), step.atNanos(), step.action(), Optional.empty(), 0, true)
        : step;
  }

  private String any(List<String> names) {
    return names.get(random.nextInt(names.size()));
  }

  boolean isSwarm() {
    return damage == Damage.SWARM;
  }

  private void create(String machine, String name, int replicas) {
    String command =
        isSwarm()
            ? "docker service create -d --name %s --replicas %d nginx"
            : "kubectl create deployment %s --replicas %d --image nginx";
    var result = start(machine, command.formatted(name, replicas));
    var _ =
        result
            .result()
            .thenAccept(end -> {
              if (end.exitCode() == 0) {
                acknowledged.add(name);
                transcript.add("%s has created %s".formatted(machine, name));
              }
            });
  }

  private void backUp(String machine) {
    String save =
        isSwarm()
            ? "tar -czf %s -C /var/lib/docker swarm"
            : "etcdctl --cacert P/ca.crt --cert P/server.crt --key P/server.key snapshot save %s"
                .replace("P/", "/etc/kubernetes/pki/etcd/");
    String target = random.nextBoolean() ? machine : "w1";
    String line =
        save.formatted(BACKUP)
            + (target.equals(machine) || damage == Damage.KUBERNETES
                ? ""
                : " && scp %1$s w1:%1$s && rm %1$s".formatted(BACKUP));
    transcript.add(machine + "$ " + line);
    isBackupUseful = storedOn(machine).contains(WEB);
    var _ = start(machine, line);
  }

  private void loseMachines() {
    if (random.nextInt(5) < 3) {
      List<String> managers = stage.names().stream().filter(stage.view()::holdsMember).toList();
      List<String> lost = managers.stream().filter(_ -> random.nextInt(5) < 3).toList();
      transcript.add("crash " + lost);
      stage.crash(lost);
    }
    boolean forGood = random.nextBoolean();
    for (String name : stage.names()) {
      if (forGood && !isOn(name) && random.nextInt(4) > 0) {
        gone.add(name);
      }
    }
    transcript.add("gone for good: " + gone);
  }

  boolean isOn(String machine) {
    return stage.cluster().infrastructure().machine(machine).powered();
  }

  void pass(long nanos) {
    stage.runTo(stage.nowNanos() + nanos);
  }

  TerminalLine start(String machine, String line) {
    return stage.commands().type(machine, line, TerminalLine.Listener.NONE);
  }

  /** Runs a line, and interrupts it after a time. */
  Result type(String machine, String line, long patienceNanos) {
    TerminalLine typed = start(machine, line);
    if (!stage.await(typed.result(), patienceNanos)) {
      typed.interrupt();
      stage.await(typed.result(), MINUTE);
    }
    return typed.result().join();
  }

  /** Returns the acknowledged workloads that the running member on a machine has. */
  Set<String> storedOn(String machine) {
    var names = new LinkedHashSet<String>();
    stage
        .cluster()
        .stored(machine)
        .map(StoredState::workloads)
        .ifPresent(all -> all.forEach(workload -> names.add(workload.name())));
    names.retainAll(acknowledged);
    return names;
  }

  /** Returns the machines that have the file of the backup. */
  List<String> backupHolders() {
    return stage.names().stream()
        .filter(name -> !gone.contains(name))
        .filter(name -> stage.cluster().access(name).orElseThrow().files().store().isFile(BACKUP))
        .toList();
  }

  /** Returns whether a reader of the log would expect a write to succeed. */
  boolean logPromisesWrites() {
    log.end();
    return logHasQuorum && !logIsBlocked;
  }

  private void logged(String text) {
    if (text.matches("the quorum is (lost|back).*|a new cluster has a quorum.*")) {
      logHasQuorum = !text.contains("is lost");
    } else if (text.matches("not writable.*|writable again")) {
      logIsBlocked = text.startsWith("not");
    }
  }
}
