/** Raft's messages and log records, generated from the files in {@code src/main/proto}. */
package dev.swarmsim.raft.wire;
