package dev.swarmsim.simulator.advice.swarm.outage;

import static dev.swarmsim.simulator.advice.swarm.outage.DockerEventLines.attribute;
import static dev.swarmsim.simulator.advice.swarm.outage.DockerEventLines.evidence;
import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.simulator.advice.outage.OutageTimeline;
import dev.swarmsim.simulator.advice.outage.RealEvent;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.scenario.NodePlan;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Finds the failures, returns and changes of a swarm's nodes.
 *
 * <p>A silent node goes from ready to down. A new leader first sets every node that is not down to
 * unknown (SwarmKit's {@code markNodesUnknown}), which is the only sign of an election.
 */
final class SwarmNodeCauses {
  /** A node is down three heartbeats of 5 s after its last one. An election takes about as long. */
  private static final long DETECTION_NANOS = 13 * SECOND_NANOS;

  /** From the start of dockerd, or the end of a partition, until its agent has registered. */
  private static final long RECONNECT_NANOS = 6 * SECOND_NANOS;

  /** How long a new leader waits for a node to register. */
  private static final long REGISTRATION_NANOS = 30 * SECOND_NANOS;

  /** The longest that a running agent waits before it registers again. */
  private static final long BACKOFF_NANOS = 8 * SECOND_NANOS;

  private static final long GUESSED_LOSS_NANOS = 50 * SECOND_NANOS;

  private final SwarmFile file;
  private final List<RealEvent> events;
  private final OutageTimeline outage;
  private final Set<String> managers = new TreeSet<>();
  private final Set<String> off = new TreeSet<>();

  /** The latest event of each node that had a change. */
  private final Map<String, List<String>> latest = new TreeMap<>();

  /** The node whose own containers are in the events, if there is just one. It has kept running. */
  private final Optional<String> observer;

  /** Empty after an election, because no event names its winner. */
  private Optional<String> leader;

  private long electionNanos;

  SwarmNodeCauses(SwarmFile file, List<RealEvent> all, OutageTimeline outage) {
    this.file = file;
    this.outage = outage;
    this.events = all.stream().filter(event -> !event.kind().startsWith("container ")).toList();
    this.leader = file.leader();
    var hosts = new TreeSet<String>();
    all.forEach(event -> hosts.add(file.machine(attribute(event, DockerEventLines.NODE_ID))));
    hosts.remove("");
    this.observer = hosts.size() == 1 ? Optional.of(hosts.first()) : Optional.empty();
    file.machines(NodePlan.Part.MANAGER).forEach(plan -> managers.add(plan.name()));
    for (Node node : file.objects().getNodesList()) {
      if (!file.isUp(node)) {
        off.add(file.machine(node.getId()));
      }
    }
  }

  void addAll() {
    for (int i = 0; i < events.size(); i++) {
      RealEvent event = events.get(i);
      String node = file.machine(event.object());
      if (!event.kind().startsWith("node ")) {
        continue;
      }
      if (file.node(node).isEmpty()) {
        outage.omit("nodes that are not in the import", event.object());
      } else if (event.kind().equals("node remove")) {
        outage.command(
            event.nanos(),
            List.of("node", "rm", "--force", reference(node)),
            event,
            evidence(event));
      } else if (event.values().size() > 1
          && !event.values().equals(latest.put(node, event.values()))) {
        // Each manager reports the same change, so a repetition is none.
        addState(i, node);
        addUpdate(event, node, "availability", "active|pause|drain");
        addUpdate(event, node, "role", "manager|worker");
      }
    }
  }

  /** Returns what docker calls a machine. Several nodes can have one host name. */
  private String reference(String machine) {
    long named =
        file.objects().getNodesList().stream()
            .filter(node -> node.getDescription().getHostname().equals(machine))
            .count();
    return named == 1 ? machine : file.node(machine).orElseThrow().getId();
  }

  private void addUpdate(RealEvent event, String node, String field, String allowed) {
    String value = attribute(event, field + ".new");
    if (!value.matches(allowed)) {
      return;
    }
    outage.command(
        event.nanos(),
        List.of("node", "update", "--" + field, value, reference(node)),
        event,
        evidence(event));
    switch (value) {
      case "manager" -> managers.add(node);
      case "worker" -> managers.remove(node);
      default -> {}
    }
  }

  private void addState(int index, String node) {
    RealEvent event = events.get(index);
    String state = attribute(event, "state.new");
    if (state.equals("unknown")) {
      if (event.nanos() - electionNanos > RECONNECT_NANOS) {
        electionNanos = event.nanos();
        addElection(index);
      }
    } else if (state.equals("down")) {
      if (off.add(node)) {
        outage.crash(
            event.nanos() - DETECTION_NANOS,
            node,
            event,
            evidence(event),
            "A swarm notices a silent node after about 13s.");
      }
      outage.effect(event, "node(" + node + ") == down");
    } else if (state.equals("ready")) {
      if (off.remove(node)) {
        outage.restart(event.nanos() - RECONNECT_NANOS, node, event, evidence(event));
      }
      if (attribute(event, "state.old").equals("down")) {
        outage.effect(event, "node(" + node + ") == ready");
      }
    }
  }

  /** Explains an election by the nodes that register with the new leader, and those that do not. */
  private void addElection(int index) {
    RealEvent election = events.get(index);
    // There is no event while no leader commits.
    long silentNanos = index == 0 ? 0 : events.get(index - 1).nanos() + SECOND_NANOS;
    long failedNanos = Math.max(silentNanos, electionNanos - DETECTION_NANOS);
    long lostNanos = Math.max(silentNanos, electionNanos - GUESSED_LOSS_NANOS);

    var returned = new ArrayList<String>();
    var registered = new ArrayList<String>();
    var failed = new ArrayList<String>();
    Map<String, RealEvent> next = nextStates(index);
    next.forEach((node, event) -> {
      if (attribute(event, "state.new").equals("down")) {
        failed.add(node);
      } else if (managers.contains(node) && !observer.equals(Optional.of(node))) {
        (off.contains(node) ? returned : registered).add(node);
      }
    });
    failed.removeAll(off);
    if (!returned.isEmpty()
        && failed.isEmpty()
        && registered.stream()
            .allMatch(node -> next.get(node).nanos() - electionNanos < BACKOFF_NANOS)) {
      // Without pre-vote, a manager that was cut off comes back with a higher term.
      outage.note(
          "guess: the return of %s caused the election at %s. If another manager had failed too, the quorum was lost and events are missing."
              .formatted(Prose.list(returned), RealEvent.date(electionNanos)));
      leader = Optional.empty();
      return;
    }

    int spare = (managers.size() - 1) / 2 - (int) managers.stream().filter(off::contains).count();
    boolean leaderSurvived = leader.isPresent() && leader.equals(observer);
    boolean quorumLost = managers.size() > 1 && (spare <= 0 || leaderSurvived);

    int unexplained = quorumLost ? spare + 1 : 1;
    for (String node : failed) {
      off.add(node);
      unexplained -= managers.contains(node) ? 1 : 0;
      outage.crash(
          quorumLost ? lostNanos : failedNanos,
          node,
          next.get(node),
          evidence(next.get(node)),
          "It has not registered with the leader that was elected at "
              + RealEvent.date(electionNanos)
              + (quorumLost
                  ? ". guess: the time, because there are no events without a quorum"
                  : ", so it had failed by then."));
    }
    for (String node : quorumLost ? returned : List.<String>of()) {
      off.remove(node);
      outage.restart(
          Math.min(electionNanos, next.get(node).nanos()) - RECONNECT_NANOS,
          node,
          next.get(node),
          evidence(next.get(node)),
          "Its return has restored the quorum.");
    }

    // The suspects are the managers that registered last. With a quorum, it was the old leader.
    if (!quorumLost) {
      leader.filter(registered::remove).ifPresent(registered::add);
    }
    for (String node :
        registered.reversed().subList(0, Math.clamp(unexplained, 0, registered.size()))) {
      RealEvent ready = next.get(node);
      outage.doubt(
          "no event shows the cause of the election at "
              + RealEvent.date(electionNanos)
              + ". Other managers may have failed, and the quorum may have been lost for much"
              + " longer.");
      outage.crash(
          quorumLost ? lostNanos : failedNanos,
          node,
          election,
          "a new leader has set the nodes to unknown",
          "guess: this manager and the time. No event says why there was an election, and there are"
              + " none without a quorum.");
      boolean needed = managers.size() == 1 || (quorumLost && returned.isEmpty());
      outage.restart(
          (needed ? electionNanos : ready.nanos()) - RECONNECT_NANOS, node, ready, evidence(ready));
    }
    if (unexplained > registered.size()) {
      outage.doubt("no step explains the election at " + RealEvent.date(electionNanos));
    }
    leader = Optional.empty();
  }

  /** Returns for each node whether it was ready or down after an election, in order of time. */
  private Map<String, RealEvent> nextStates(int index) {
    var next = new LinkedHashMap<String, RealEvent>();
    for (RealEvent event : events.subList(index, events.size())) {
      if (event.nanos() > electionNanos + REGISTRATION_NANOS + RECONNECT_NANOS) {
        break;
      }
      String node = file.machine(event.object());
      if (attribute(event, "state.new").matches("ready|down") && file.node(node).isPresent()) {
        next.putIfAbsent(node, event);
      }
    }
    return next;
  }
}
