/** The parts of {@code WorldStage}: its commands, and the violations of its checks. */
package dev.swarmsim.simulator.run.stage;
