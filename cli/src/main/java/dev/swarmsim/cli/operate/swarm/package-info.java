/** The command {@code import} for a swarm. */
package dev.swarmsim.cli.operate.swarm;
