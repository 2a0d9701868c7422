/**
 * Swarm's part of {@code explain quorum}. {@code SwarmGuide} says why a manager is absent, and how
 * a copy becomes a swarm again. {@code SwarmRebuild} changes the nodes of a swarm that works.
 */
package dev.swarmsim.simulator.swarm.repair;
