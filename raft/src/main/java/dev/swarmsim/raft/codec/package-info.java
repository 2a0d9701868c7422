/**
 * Protobuf encoding of Raft's records, shared by storage and transport. Start at {@link
 * dev.swarmsim.raft.codec.WireTypes}. Framing and checksums are left to those packages.
 */
package dev.swarmsim.raft.codec;
