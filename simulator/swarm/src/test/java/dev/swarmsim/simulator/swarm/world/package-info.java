/** Tests of whole swarms against the recorded behaviour of a real one. */
package dev.swarmsim.simulator.swarm.world;
