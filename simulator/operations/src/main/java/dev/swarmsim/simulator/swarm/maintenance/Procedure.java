package dev.swarmsim.simulator.swarm.maintenance;

import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.cluster.CommandEnd;
import dev.swarmsim.simulator.maintenance.Assessment;
import dev.swarmsim.simulator.maintenance.Attempt;
import dev.swarmsim.simulator.rehearsal.Finding;
import dev.swarmsim.simulator.rehearsal.StepWords;
import dev.swarmsim.simulator.rehearsal.SteppedRun;
import dev.swarmsim.simulator.scenario.NodeFault;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.swarm.rehearsal.Shortfalls;
import dev.swarmsim.simulator.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.swarm.rehearsal.Unknowns;
import dev.swarmsim.simulator.text.NaturalOrder;
import dev.swarmsim.simulator.text.Prose;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Runs an operator's steps in a rehearsal, waits for the effect of each, and notes the harm. */
final class Procedure {
  private final Rehearsal rehearsal;
  private final SwarmState before;
  private final Unknowns unknowns;
  private final ImpactWatch watch;
  private final long startNanos;
  private final List<Block.Command> commands = new ArrayList<>();
  private final Set<Finding> findings = new LinkedHashSet<>();

  /** Why each service was first short of tasks, by service id. */
  private final Map<String, String> shortfalls = new HashMap<>();

  private final Set<String> turnedOff = new HashSet<>();
  private SwarmState state;
  private boolean rejected;

  Procedure(Rehearsal rehearsal) {
    this.rehearsal = rehearsal;
    this.before = rehearsal.state();
    this.state = before;
    this.unknowns = Unknowns.of(rehearsal.scenario());
    this.watch = rehearsal.watch();
    this.startNanos = rehearsal.nowNanos();
  }

  /** Returns the swarm after the last step. */
  SwarmState state() {
    return state;
  }

  /** Runs a command on a manager. Once docker has rejected one, further steps are skipped. */
  void docker(String comment, String... words) {
    if (rejected) {
      return;
    }
    var line = new ArrayList<>(List.of(words));
    commands.add(new Block.Command("docker " + StepWords.join(line), comment));
    if (line.getFirst().equals("service")) {
      line.add(2, "--detach");
    }
    CommandEnd end = rehearsal.docker(rehearsal.manager(), line);
    rejected = end.exitCode() != 0;
    if (rejected) {
      find(Tone.BAD, "docker rejects it: " + end.output().strip().replace('\n', ' '));
    }
    settle();
  }

  void availability(Node node, String availability, String comment) {
    docker(comment, "node", "update", "--availability", availability, before.reference(node));
  }

  /** Shuts a machine down for good. */
  void shutDown(Node node) {
    if (!rejected) {
      commands.add(
          new Block.Command("", "shut down " + before.name(node) + "; wait until it is Down"));
      turnedOff.add(node.getId());
      rehearsal.shutDown(before.name(node));
      settle();
    }
  }

  /** Reboots a machine, which stays off for the given time once its containers have stopped. */
  void reboot(Node node, long downNanos) {
    if (rejected) {
      return;
    }
    String name = before.name(node);
    boolean manager = SwarmState.isManager(node);
    commands.add(
        new Block.Command(
            "",
            "reboot "
                + name
                + "; wait until it is Ready"
                + (manager ? " and Reachable" : "")
                + (manager && unknowns.mayAutolock()
                    ? "; if docker info says locked, run docker swarm unlock"
                    : "")));
    turnedOff.add(node.getId());
    rehearsal.shutDown(name);
    rehearsal.pass(downNanos);
    observe();
    if (state.spareManagers() < 0 && before.hasQuorum()) {
      find(Tone.BAD, "the swarm has no quorum while " + name + " is down");
    }
    rehearsal.inject(new NodeFault.Restart(new Target.Node(name)));
    before
        .store()
        .cluster()
        .filter(cluster -> manager && cluster.getSpec().getAutoLockManagers())
        .ifPresent(cluster -> unlock(name, cluster));
    settle();
  }

  private void unlock(String name, Cluster cluster) {
    find(Tone.WARNING, "autolock is on: have the unlock key ready");
    commands.set(
        commands.size() - 1,
        new Block.Command(
            "",
            "reboot "
                + name
                + ", run docker swarm unlock there; wait until it is Ready and Reachable"));
    rehearsal.pass(TimeUnit.SECONDS.toNanos(1));
    rehearsal.docker(name, List.of("swarm", "unlock", "<<<", cluster.getUnlockKey()));
  }

  void find(Tone tone, String text) {
    findings.add(Finding.of(tone, text));
  }

  private void find(Service service, long weight, String kind, Tone tone, String text) {
    findings.add(new Finding(kind + " " + service.getId(), tone, text, weight));
  }

  private void settle() {
    if (!rehearsal.settle()) {
      find(
          Tone.WARNING,
          "the swarm is still changing after " + Prose.duration(SteppedRun.MAX_SETTLE_NANOS));
    }
    observe();
  }

  private void observe() {
    state = rehearsal.state();
    for (Service service : state.services()) {
      if (state.running(service).size() < before.running(service).size()
          && !Shortfalls.pending(state, service).isEmpty()) {
        shortfalls.computeIfAbsent(service.getId(), id -> whyShort(service));
      }
    }
  }

  private String whyShort(Service service) {
    List<String> unavailable =
        before.nodes().stream()
            .filter(
                node ->
                    !state.isUp(node)
                        || state
                            .store()
                            .get(ObjectKind.NODE, node.getId())
                            .filter(now -> now.getSpec().equals(node.getSpec()))
                            .isEmpty())
            .map(before::name)
            .toList();
    return Shortfalls.confinement(before, service, unavailable)
        .orElseGet(() -> Shortfalls.reason(state, service));
  }

  /** Returns the impact so far on the services that are steady otherwise. */
  List<Impact> impacts() {
    return watch.impacts().stream().filter(impact -> before.isSteady(impact.service())).toList();
  }

  /** Ends the procedure and judges it. */
  Attempt finish() {
    watch.close();
    if (!state.hasQuorum()) {
      find(Tone.BAD, before.hasQuorum() ? "the swarm loses its quorum" : "the swarm has no quorum");
    } else if (state.spareManagers() < before.spareManagers()) {
      find(
          Tone.WARNING,
          "leaves %s, of which %s may fail"
              .formatted(
                  Prose.count(state.managers().size(), "manager"),
                  state.spareManagers() == 0 ? "none" : Integer.toString(state.spareManagers())));
    }
    List<Impact> impacts = impacts();
    impacts.forEach(this::judge);
    noteLateNodes();
    var assessment =
        new Assessment(
            List.copyOf(commands),
            findings.stream()
                .map(finding -> new Block.Paragraph(finding.tone(), finding.text()))
                .sorted(Comparator.comparing(Block.Paragraph::tone).reversed())
                .toList(),
            List.copyOf(impacts),
            rehearsal.nowNanos() - startNanos,
            List.of());
    return new Attempt(
        assessment,
        List.copyOf(findings),
        () -> SwarmState.picture(before, state),
        rehearsal.scenario());
  }

  /** Names the cause of harm on nodes that no step has touched. */
  private void noteLateNodes() {
    List<String> late =
        watch.markedDown().keySet().stream()
            .filter(id -> !turnedOff.contains(id))
            .map(before::name)
            .sorted(NaturalOrder.INSTANCE)
            .toList();
    if (!late.isEmpty()) {
      findings.add(
          new Finding(
              "late nodes",
              Tone.WARNING,
              "nodes find the new leader too late, are marked down and lose their tasks: "
                  + Prose.list(late),
              late.size()));
    }
  }

  private void judge(Impact impact) {
    Service service = impact.service();
    Optional<String> reason = Optional.ofNullable(shortfalls.get(service.getId()));
    if (impact.after() < impact.before()
        && (service.getSpec().hasReplicated() || impact.after() == 0)) {
      find(
          service,
          -impact.after(),
          "short",
          Tone.BAD,
          "%s stays at %s/%s: %s"
              .formatted(
                  impact.name(),
                  impact.after(),
                  before.desired(service),
                  reason.orElseGet(() -> whyShort(service))));
    } else if (impact.hasGap()) {
      find(
          service,
          impact.gapNanos(),
          "gap",
          Tone.BAD,
          impact.name()
              + ": "
              + impact.lowPoint()
              + " "
              + unknowns.startTime(service)
              + reason.map(text -> "; " + text).orElse(""));
    } else {
      reason.ifPresent(
          text ->
              find(
                  service,
                  -impact.fewest(),
                  "drop",
                  Tone.WARNING,
                  "%s drops to %s/%s meanwhile: %s"
                      .formatted(impact.name(), impact.fewest(), impact.before(), text)));
    }
    impact.dataLeftBehind(before).ifPresent(text -> find(service, 0, "volume", Tone.BAD, text));
  }
}
