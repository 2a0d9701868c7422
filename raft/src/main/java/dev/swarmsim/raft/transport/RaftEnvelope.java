package dev.swarmsim.raft.transport;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.Message;

/**
 * A Raft message with its sender and recipient.
 *
 * @param from the sender
 * @param to the recipient; any other member drops the message
 */
public record RaftEnvelope(MemberId from, MemberId to, Message message) {}
