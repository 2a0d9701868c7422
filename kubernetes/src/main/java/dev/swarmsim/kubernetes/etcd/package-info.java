/**
 * The state machine of etcd: an ordered map with revisions.
 *
 * <p>Start with {@link RevisionStore}. A {@link StoreTransaction} changes it, and {@link
 * StoreCodec} writes both for Raft's log. {@link StoreSpace} counts the bytes that it uses, and
 * each member has a {@link DatabaseFile} with a quota. The {@link MemberTable} has the members, and
 * the rules for each {@link MemberChange}.
 *
 * <p>Replication is the Raft library's, in the simulator's {@code kube} module.
 */
package dev.swarmsim.kubernetes.etcd;
