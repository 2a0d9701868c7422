/**
 * SwarmKit's logic: store, control API, orchestrators, allocator, scheduler, dispatcher and agent.
 * This package holds their shared defaults, ids and tokens.
 *
 * <p>Start at {@link dev.swarmsim.scheduler.leader.Leader} for the manager side and {@link
 * dev.swarmsim.scheduler.agent.Agent} for the node side.
 *
 * <p>All components are pure state machines: they take input and time as arguments and return
 * effects. They use no thread, clock, file, socket, logger or unseeded randomness, and iterate in a
 * defined order. Replay, planted bugs and runs without serialization depend on this, so a test
 * forbids the imports. The module does not depend on Raft; the host connects the two.
 *
 * <p>The protobuf classes generated into the {@code model} package are the only object model, so
 * there is no second set of classes to keep in sync. JSON is a translation at the edge.
 *
 * <p>Behavior follows SwarmKit's source and recordings of a real swarm (dockerd 20.10.24). A class
 * that deliberately differs says so.
 */
package dev.swarmsim.scheduler;
