/**
 * Decides whether a member with an empty directory is new, or has lost its disk. Raft is safe only
 * if no member forgets its votes and entries, and an empty member cannot know that by itself.
 *
 * <p>Each directory has a random id, as in Kafka (KIP-853). A {@link
 * dev.swarmsim.raft.admission.Roster} lists the ids that a group has seen, and members exchange it
 * in an {@link dev.swarmsim.raft.admission.Introduction}. Start at {@link
 * dev.swarmsim.raft.admission.PendingAdmission}, which has the rules. Nothing here performs I/O;
 * {@code AdmissionGate} in the package {@code host} does that.
 */
package dev.swarmsim.raft.admission;
