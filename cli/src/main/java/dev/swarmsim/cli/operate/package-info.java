/**
 * The commands under "Your own swarm" in the help: {@code import}, and the questions that extend
 * {@code AdviceCommand}, such as {@code plan} and {@code survive}.
 */
package dev.swarmsim.cli.operate;
