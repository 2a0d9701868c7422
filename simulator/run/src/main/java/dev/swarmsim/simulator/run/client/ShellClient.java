package dev.swarmsim.simulator.run.client;

import dev.swarmsim.simulator.machine.CommandClient;
import java.util.Map;

/** The client that runs the {@code shell} steps of a scenario. */
public interface ShellClient extends CommandClient {
  /** Defines the saved outputs of earlier steps as variables in a machine's shell. */
  void define(String machine, Map<String, String> saved);
}
