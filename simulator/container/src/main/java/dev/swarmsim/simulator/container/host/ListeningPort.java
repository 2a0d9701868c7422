package dev.swarmsim.simulator.container.host;

/**
 * A TCP port on which a process of a machine listens.
 *
 * @param address as {@code ss} shows it; {@code *} for all
 */
public record ListeningPort(String address, int number, String process) {}
