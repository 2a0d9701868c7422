/**
 * Simulated TCP network with partitions, delays and resets, on virtual time.
 *
 * <p>Start at {@link SimNetwork}. A partition is applied by {@link SimNetwork#block}, which marks a
 * {@link Link} as blocked. {@link TcpFlow} then stalls the data of each {@link SimConnection} on
 * that link until it heals.
 *
 * <p>Each process runs on a {@link NodeGate}, and opens transports through {@link ProcessWires}:
 *
 * <ul>
 *   <li>{@link NettyWires} runs the production pipelines on {@link SimChannel} and {@link
 *       SimEventLoop}.
 *   <li>{@link DirectWires} passes objects, which is faster and produces the same trace.
 *   <li>{@link DatagramWires} wraps either to lose, duplicate and reorder Raft messages.
 * </ul>
 *
 * <p>Stream faults are limited to those that TCP can show, so that a failure found here can happen
 * in a real swarm. A blocked link stalls data, a crashed machine is silent, and a killed process
 * resets its connections. A one-way partition ends connections in both directions after the reply
 * timeout.
 *
 * <p>This package opens no sockets and does not choose which links fail; the scenario's faults do.
 */
package dev.swarmsim.simulator.machine.net;
