package dev.swarmsim.simulator.docker.service;

import picocli.CommandLine.Option;

/** Flags that control waiting for convergence and its progress output. */
final class WaitOptions {
  @Option(
      names = {"-d", "--detach"},
      description = "Does not wait for the service to converge.")
  private boolean detach;

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints no progress.")
  private boolean quiet;

  boolean detach() {
    return detach;
  }

  boolean quiet() {
    return quiet;
  }
}
