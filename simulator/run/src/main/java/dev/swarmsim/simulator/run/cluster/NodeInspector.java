package dev.swarmsim.simulator.run.cluster;

import dev.swarmsim.raft.Effect;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimMachine;
import dev.swarmsim.simulator.machine.disk.SimDisk;
import dev.swarmsim.simulator.machine.net.LinkId;
import dev.swarmsim.simulator.machine.net.NetCounters;
import dev.swarmsim.simulator.run.inspect.DiskPage;
import dev.swarmsim.simulator.run.inspect.NodePage;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import dev.swarmsim.simulator.run.inspect.PageText;
import dev.swarmsim.simulator.run.inspect.PageTree;
import dev.swarmsim.simulator.run.inspect.RaftPage;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * Builds the parts of a {@link NodePage} that every orchestrator has.
 *
 * @param originNanos the virtual time that is reported as 0
 */
public record NodeInspector(ClusterView view, long originNanos) {

  /** Returns the report of a machine that runs only a Raft member. */
  NodeReport report(String node) {
    NodePage page = page(node, view.member(node), List.of());
    var text = new PageText(page, view.holdsMember(node) ? "member" : "worker");
    text.member("raft");
    return new NodeReport(text.finish(), PageTree.of(page));
  }

  /** Returns the page of a machine without the parts that belong to a swarm. */
  public NodePage page(String node, Optional<RaftNode> member, List<Container> containers) {
    SimMachine machine = infrastructure().machine(node);
    return new NodePage(
        node,
        sinceOrigin(view.nowNanos()),
        NodeStates.word(NodeStates.of(machine)),
        infrastructure().network().clock(node).wallNanos() - view.nowNanos(),
        Optional.empty(),
        member.map(raft -> raft(node, raft)),
        Optional.empty(),
        Optional.empty(),
        disk(machine.disk()),
        links(node),
        containers.stream()
            .map(this::container)
            .sorted(Comparator.comparing(NodePage.ContainerPage::name))
            .toList());
  }

  /**
   * Returns the state of a machine's Raft member, without what an orchestrator adds to a leader.
   */
  public RaftPage raft(String node, RaftNode raft) {
    return raft(
        view.group(node),
        raft,
        raft.role() == Effect.Role.LEADER,
        view.droppedNanos(node),
        List.of());
  }

  private Infrastructure infrastructure() {
    return view.faults().infrastructure();
  }

  /** Makes a time relative to the origin; keeps 0 (not yet) and {@code Long.MAX_VALUE} (never). */
  public long sinceOrigin(long nanos) {
    return nanos == Long.MAX_VALUE ? nanos : Math.max(0, nanos - originNanos);
  }

  /**
   * Returns the state of a Raft member.
   *
   * @param leads see {@link RaftPage#office}
   * @param droppedNanos how far the member's clock is behind that of its machine
   */
  public RaftPage raft(
      String group, RaftNode raft, boolean leads, long droppedNanos, List<String> sessions) {
    var log = raft.log();
    return new RaftPage(
        group,
        NodeStates.word(raft.role()),
        raft.term(),
        raft.votedFor().map(member -> name(raft, member)).orElse(""),
        raft.leader().map(member -> name(raft, member)).orElse(""),
        leads,
        new RaftPage.LogPage(
            log.firstIndex(),
            log.lastIndex(),
            log.last().term(),
            log.durableIndex(),
            log.commitIndex(),
            log.appliedIndex(),
            log.snapshotPosition().index()),
        sinceOrigin(raft.deadlineNanos() + droppedNanos),
        hosts(raft.configuration().voters()),
        hosts(raft.configuration().learners()),
        raft.followers().stream()
            .map(other ->
                new RaftPage.FollowerPage(
                    name(raft, other.id()),
                    NodeStates.word(other.sending()),
                    other.match(),
                    other.next(),
                    other.unanswered(),
                    sinceOrigin(other.heardNanos() + droppedNanos)))
            .toList(),
        sessions);
  }

  private static String name(RaftNode raft, MemberId member) {
    return raft.configuration()
        .member(member)
        .map(NodeInspector::host)
        .orElseGet(() -> Long.toHexString(member.value()));
  }

  private static List<String> hosts(List<Member> members) {
    return members.stream().map(NodeInspector::host).sorted().toList();
  }

  private static String host(Member member) {
    return member.address().substring(0, member.address().lastIndexOf(':'));
  }

  /** Returns the state of a disk. */
  public static DiskPage disk(SimDisk disk) {
    return new DiskPage(
        disk.usedBytes(),
        disk.unsyncedBytes(),
        disk.syncs(),
        disk.paths().stream()
            .map(path -> new DiskPage.FilePage(path, disk.bytes(path), disk.unsyncedBytes(path)))
            .toList());
  }

  /** Returns the links of a machine to all others. */
  public List<NodePage.LinkPage> links(String node) {
    return view.names().stream()
        .filter(other -> !other.equals(node))
        .map(other -> link(node, other))
        .toList();
  }

  private NodePage.LinkPage link(String node, String peer) {
    NetCounters out = infrastructure().network().counters(node, peer);
    NetCounters in = infrastructure().network().counters(peer, node);
    return new NodePage.LinkPage(
        peer,
        linkState(node, peer),
        linkState(peer, node),
        out.delivered(),
        in.delivered(),
        out.stalled() + in.stalled(),
        out.lost() + in.lost());
  }

  private String linkState(String from, String to) {
    if (infrastructure().network().blocked(from, to)) {
      return "cut";
    }
    return view.faults().links().slowLinks().contains(new LinkId(from, to)) ? "slow" : "open";
  }

  /** Returns the state of a container. */
  public NodePage.ContainerPage container(Container container) {
    return new NodePage.ContainerPage(
        container.name(),
        container.imageName(),
        container.state().word(),
        container.health().word(),
        sinceOrigin(container.startedAtNanos()),
        container.exitCode());
  }
}
