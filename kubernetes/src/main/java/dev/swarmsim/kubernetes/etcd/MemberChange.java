package dev.swarmsim.kubernetes.etcd;

import dev.swarmsim.kubernetes.object.Tree;

/**
 * An entry of etcd's log that changes the {@link MemberTable}.
 *
 * @param request identifies it to the member that waits for its result
 * @param peer the member as it should be; each kind reads only its id and what it changes
 */
public record MemberChange(String request, Kind kind, EtcdPeer peer) {

  /** What it does. The codec stores the name. */
  public enum Kind {
    ADD,
    REMOVE,
    PROMOTE,
    /** Sets the peer URL. */
    UPDATE,
    /** Sets the name and the client URL, which a member does when it starts. */
    PUBLISH
  }

  /** Returns whether a command that begins with this byte is a change, and no transaction. */
  public static boolean beginsWith(byte first) {
    return StoreCodec.isTree(first);
  }

  public byte[] encode() {
    return StoreCodec.encode(
        Tree.of("request", request, "kind", kind.name(), "peer", peer.toTree()));
  }

  public static MemberChange decode(byte[] bytes) {
    Tree tree = StoreCodec.tree(bytes);
    return new MemberChange(
        tree.text("request"), Kind.valueOf(tree.text("kind")), EtcdPeer.of(tree.tree("peer")));
  }
}
