package dev.swarmsim.simulator.run;

import dev.swarmsim.raft.RaftNode;
import dev.swarmsim.simulator.cluster.ClusterView;
import dev.swarmsim.simulator.world.DirectedLink;
import dev.swarmsim.simulator.world.LinkList;
import dev.swarmsim.simulator.world.traffic.Visit;
import java.util.List;
import java.util.Optional;

/** A {@link ClusterView} under its released names. */
class ReleasedLook implements ClusterLook {
  private final ClusterView view;

  ReleasedLook(ClusterView view) {
    this.view = view;
  }

  @Override
  public long nowNanos() {
    return view.nowNanos();
  }

  @Override
  public long events() {
    return view.faults().infrastructure().queue().executed();
  }

  @Override
  public List<String> names() {
    return view.names();
  }

  @Override
  public WorldChange machines() {
    return view.machines();
  }

  @Override
  public List<DirectedLink> slowLinks() {
    return new LinkList(view.faults().links().slowLinks());
  }

  @Override
  public boolean connected(String one, String other) {
    return view.connected(one, other);
  }

  @Override
  public boolean isManager(String node) {
    return view.holdsMember(node);
  }

  @Override
  public List<String> liveManagers() {
    return view.liveMembers();
  }

  @Override
  public Optional<RaftNode> member(String node) {
    return view.member(node);
  }

  @Override
  public boolean hasMember(String node) {
    return view.hasMember(node);
  }

  @Override
  public String group(String node) {
    return view.group(node);
  }

  @Override
  public int quorum(int voters) {
    return view.quorum(voters);
  }

  @Override
  public List<String> runningTasks(String node) {
    return view.runningUnits(node);
  }

  @Override
  public List<Visit> preview(String node, int port, int cursor, int max) {
    return view.preview(node, port, cursor, max).stream()
        .map(path -> new Visit(node, path.node(), path.unit(), path.failure()))
        .toList();
  }
}
