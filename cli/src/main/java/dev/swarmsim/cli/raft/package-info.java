/**
 * The commands under "Real Raft" in the help: {@code raft-node}, {@code raft-client} and {@code
 * wal}. They use real sockets and files.
 */
package dev.swarmsim.cli.raft;
