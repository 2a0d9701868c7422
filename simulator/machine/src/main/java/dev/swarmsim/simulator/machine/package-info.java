/**
 * Simulated machines, and the interface of what runs on them.
 *
 * <pre>
 * Infrastructure        event queue, random streams, network, TraceHash
 *   SimMachine          power, disk, clock
 *     SimProcess        one program; can be killed and paused by itself
 *   MachineSoftware     Swarm, or another system
 *     NodeSoftware      its programs and containers on one machine
 * </pre>
 *
 * <p>Start with {@link Infrastructure}. To run other software, implement {@link MachineSoftware}
 * and {@link NodeSoftware}. The sub-packages inject faults, whose result is an {@link Injection},
 * host a Raft member, and check Raft groups.
 *
 * <p>Nothing here knows Swarm, starts a thread or reads the real clock.
 */
package dev.swarmsim.simulator.machine;
