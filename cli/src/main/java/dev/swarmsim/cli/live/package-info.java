/**
 * The commands under "Live swarm" in the help: {@code serve}, and {@code docker}, {@code fault} and
 * {@code live}, which reach it through {@code ControlPortClient}.
 */
package dev.swarmsim.cli.live;
