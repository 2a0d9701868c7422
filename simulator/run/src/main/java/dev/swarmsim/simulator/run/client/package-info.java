/** The docker command as a client of a stage, and the files of a scenario as its workspace. */
package dev.swarmsim.simulator.run.client;
