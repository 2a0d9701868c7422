package dev.swarmsim.kubernetes.etcd;

import dev.swarmsim.kubernetes.object.Tree;

/**
 * One row of a {@link MemberTable}.
 *
 * @param number its id in Raft, from 1; no other member of any group has it
 * @param id its id in etcd, unsigned; a restore or a new start can produce the same one again
 * @param name empty until the member has started and published it
 * @param clientUrl empty until then
 */
public record EtcdPeer(
    long number, long id, String peerUrl, String name, String clientUrl, boolean learner) {

  /** Returns a member that has been added, and has never run. */
  public static EtcdPeer unstarted(long number, long id, String peerUrl, boolean learner) {
    return new EtcdPeer(number, id, peerUrl, "", "", learner);
  }

  /** Returns whether it has ever run. It may be dead now. */
  public boolean isStarted() {
    return !name.isEmpty();
  }

  /** Returns its id as etcdctl prints it. */
  public String hexId() {
    return Long.toHexString(id);
  }

  public EtcdPeer published(String ownName, String ownClientUrl) {
    return new EtcdPeer(number, id, peerUrl, ownName, ownClientUrl, learner);
  }

  public EtcdPeer numbered(long other) {
    return new EtcdPeer(other, id, peerUrl, name, clientUrl, learner);
  }

  public EtcdPeer at(String otherPeerUrl) {
    return new EtcdPeer(number, id, otherPeerUrl, name, clientUrl, learner);
  }

  EtcdPeer promoted() {
    return new EtcdPeer(number, id, peerUrl, name, clientUrl, false);
  }

  Tree toTree() {
    return Tree.of(
        "number", number, "id", id, "peer", peerUrl, "name", name, "client", clientUrl, "learner",
        learner);
  }

  static EtcdPeer of(Tree tree) {
    return new EtcdPeer(
        tree.number("number"),
        tree.number("id"),
        tree.text("peer"),
        tree.text("name"),
        tree.text("client"),
        tree.flag("learner"));
  }
}
