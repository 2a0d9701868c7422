package dev.swarmsim.simulator.run.inspect;

import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.VirtualTimes;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats a {@link NodePage} as text, with a heading per component and a line per value. An
 * orchestrator adds its own components between the first line and {@link #finish}.
 */
public final class PageText {
  private final NodePage page;
  private final List<String> lines = new ArrayList<>();

  /**
   * Starts the text with the node's name, time and state.
   *
   * @param role what the node is in its cluster, such as {@code worker}
   */
  public PageText(NodePage page, String role) {
    this.page = page;
    head(role);
  }

  /** Returns the lines for a node of a swarm. */
  public static List<String> lines(NodePage page) {
    var text =
        new PageText(page, page.swarm().map(NodePage.Membership::role).orElse("not in a swarm"));
    page.raft().ifPresent(text::manager);
    page.store().ifPresent(text::store);
    text.agent();
    return text.finish();
  }

  /** Adds disk, links and containers, and returns all lines. */
  public List<String> finish() {
    disk(page.disk());
    links();
    containers();
    return lines;
  }

  /** Starts a component. */
  public void heading(String name) {
    lines.add(name);
  }

  private void head(String role) {
    lines.add(
        "%s at %s: %s, %s"
            .formatted(page.node(), VirtualTimes.clock(page.timeNanos()), page.machine(), role));
    page.swarm()
        .ifPresent(swarm -> {
          fact("node", swarm.nodeId() + (swarm.locked() ? ", locked" : ""));
          fact("managers", String.join(" ", swarm.managers()));
        });
    long offset = page.clockOffsetNanos();
    if (offset != 0) {
      fact("clock", Durations.format(Math.abs(offset)) + (offset > 0 ? " fast" : " slow"));
    }
  }

  private void manager(RaftPage raft) {
    raft("raft", raft, raft.office() ? ", leads the swarm" : "");
    if (raft.office()) {
      fact("sessions", raft.sessions().size() + ": " + String.join(" ", raft.sessions()));
    }
  }

  /** Adds the node's Raft member under a heading, if one is running. */
  public void member(String heading) {
    page.raft().ifPresent(raft -> raft(heading, raft, ""));
  }

  private void raft(String heading, RaftPage raft, String remark) {
    lines.add(heading);
    fact("role", raft.role() + " in term " + raft.term() + remark);
    fact("leader", named(raft.leader()));
    fact("vote", named(raft.vote()));
    RaftPage.LogPage log = raft.log();
    fact(
        "log",
        "%d..%d, last term %d, durable %d, committed %d, applied %d%s"
            .formatted(
                log.first(),
                log.last(),
                log.lastTerm(),
                log.durable(),
                log.commit(),
                log.applied(),
                log.snapshot() == 0 ? "" : ", snapshot " + log.snapshot()));
    fact("group", raft.group() + ", voters: " + String.join(" ", raft.voters()));
    if (!raft.learners().isEmpty()) {
      fact("learners", String.join(" ", raft.learners()));
    }
    fact(
        "next timer",
        raft.wakesNanos() == Long.MAX_VALUE ? "never" : VirtualTimes.clock(raft.wakesNanos()));
    for (RaftPage.FollowerPage other : raft.followers()) {
      fact(
          "to " + other.member(),
          "%s, match %d, next %d, %d in flight, last contact %s"
              .formatted(
                  other.sending(),
                  other.match(),
                  other.next(),
                  other.unanswered(),
                  VirtualTimes.clock(other.heardNanos())));
    }
  }

  private static String named(String member) {
    return member.isEmpty() ? "none" : member;
  }

  private void store(StorePage store) {
    lines.add("store");
    fact("objects", counts(store.objects()));
    fact("tasks", counts(store.tasks()));
  }

  /** Formats numbers by name, as in {@code 3 nodes, 1 services}. */
  public static String counts(Map<String, Integer> counts) {
    return counts.isEmpty()
        ? "none"
        : counts.entrySet().stream()
            .map(count -> count.getValue() + " " + count.getKey())
            .collect(Collectors.joining(", "));
  }

  private void agent() {
    page.agent()
        .ifPresent(agent -> {
          lines.add("agent");
          fact("session", agent.inSession() ? "yes" : "no");
          fact("tasks", Integer.toString(agent.tasks()));
        });
  }

  private void disk(DiskPage disk) {
    lines.add("disk");
    fact(
        "total",
        String.format(
            Locale.ROOT,
            "%,d bytes, %,d not synced, %,d syncs",
            disk.bytes(),
            disk.unsynced(),
            disk.syncs()));
    for (DiskPage.FilePage file : disk.files()) {
      String unsynced =
          file.unsynced() == 0
              ? ""
              : String.format(Locale.ROOT, ", %,d not synced", file.unsynced());
      fact(file.path(), String.format(Locale.ROOT, "%,d bytes", file.bytes()) + unsynced);
    }
  }

  private void links() {
    lines.add("links");
    for (NodePage.LinkPage link : page.links()) {
      fact(
          link.peer(),
          "out %s, in %s; %d sent, %d received%s%s"
              .formatted(
                  link.out(),
                  link.in(),
                  link.sent(),
                  link.received(),
                  link.stalled() == 0 ? "" : ", " + link.stalled() + " stalled",
                  link.lost() == 0 ? "" : ", " + link.lost() + " lost"));
    }
  }

  private void containers() {
    lines.add("containers");
    for (NodePage.ContainerPage container : page.containers()) {
      String health = container.health().equals("none") ? "" : ", " + container.health();
      String end = container.state().equals("exited") ? " with " + container.exitCode() : "";
      String since =
          container.startedNanos() == 0
              ? ""
              : ", started " + VirtualTimes.clock(container.startedNanos());
      fact(container.name(), container.image() + ", " + container.state() + end + health + since);
    }
    if (page.containers().isEmpty()) {
      lines.add("  none");
    }
  }

  /** Adds a value to the current component. */
  public void fact(String name, String value) {
    lines.add("  " + name + " ".repeat(Math.max(0, 10 - name.length())) + "  " + value);
  }
}
