/**
 * The swarm's objects and messages, generated from the files in {@code src/main/proto}. Start at
 * {@code objects.proto}.
 */
package dev.swarmsim.scheduler.model;
