/** Swarm's answers to the operators' questions. */
package dev.swarmsim.simulator.advice.swarm.advisor;
