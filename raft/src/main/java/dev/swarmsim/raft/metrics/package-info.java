/**
 * The binding of a member's metrics to Micrometer. Only this package uses {@code
 * io.micrometer:micrometer-core}, an optional dependency that its users add.
 */
package dev.swarmsim.raft.metrics;
