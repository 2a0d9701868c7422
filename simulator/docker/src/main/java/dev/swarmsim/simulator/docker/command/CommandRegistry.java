package dev.swarmsim.simulator.docker.command;

import java.util.function.Supplier;

/** Receives the commands of a group. */
@FunctionalInterface
public interface CommandRegistry {
  /**
   * Registers a command under its name and aliases, such as {@code service ls} and {@code service
   * list}.
   */
  void add(Supplier<Subcommand> command, String... names);
}
