package dev.swarmsim.raft.host;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;
import dev.swarmsim.raft.admission.Introduction;
import dev.swarmsim.raft.transport.RaftEnvelope;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * A Raft message, with what its host says about the sender.
 *
 * @param version the sender's {@link HostedState#supportedVersion}, 0 to 127
 * @param rosterDigest of the sender's roster; a release before 0.7.0 sends none
 * @param introduction present while the receiver's roster may differ
 */
record PeerMessage(
    RaftEnvelope envelope,
    int version,
    OptionalLong rosterDigest,
    Optional<Introduction> introduction) {
  MemberId from() {
    return envelope.from();
  }

  Message message() {
    return envelope.message();
  }
}
