/**
 * The terminal: runs a typed line or a step {@code shell} on a machine, with the same shell that
 * containers use.
 *
 * <p>Start at {@code ClusterTerminal}. A {@code TerminalMachine} gives that shell the {@code
 * MachineFiles}, the network and the table {@code Programs}. A program contains no cluster logic:
 * it calls a client, a fault or {@code explain}. Nothing here reaches the real computer.
 */
package dev.swarmsim.simulator.run.terminal;
