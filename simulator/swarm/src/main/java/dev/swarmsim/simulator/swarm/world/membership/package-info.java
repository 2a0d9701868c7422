/**
 * How a node creates, joins and leaves a swarm, and how it changes its role.
 *
 * <p>{@link SwarmMembership} is the entry point. {@link SwarmBootstrap} is {@code docker swarm
 * init}, {@link JoinClient} is {@code docker swarm join}. A manager joins in two steps: it presents
 * a token and receives a certificate, then {@link RaftJoin} asks the leader to add it to the Raft
 * group. Each step is a call to a {@link JoinTarget}, which {@link JoinProxy} serves. {@link
 * CertificateAuthority} dates the certificate. {@link SwarmSupervisor} restarts the manager and the
 * agent after a fatal error.
 *
 * <p>The leader's decision about a join is in {@code scheduler.leader}.
 */
package dev.swarmsim.simulator.swarm.world.membership;
