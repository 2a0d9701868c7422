/**
 * Protobuf encoding of Raft's records, shared by storage and transport. Start at {@link
 * dev.swarmsim.raft.codec.WireTypes}. {@link dev.swarmsim.raft.codec.LogFields} handles entries
 * without protobuf objects. Framing and checksums are left to those packages.
 */
package dev.swarmsim.raft.codec;
