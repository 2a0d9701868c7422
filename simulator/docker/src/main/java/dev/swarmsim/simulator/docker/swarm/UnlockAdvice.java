package dev.swarmsim.simulator.docker.swarm;

import dev.swarmsim.simulator.docker.command.CommandContext;

/** Prints the unlock key with instructions. */
final class UnlockAdvice {
  private UnlockAdvice() {}

  static void print(CommandContext context, String key) {
    context.printText(
        """
        To unlock a swarm manager after it restarts, run the `docker swarm unlock`
        command and provide the following key:

            %s

        Remember to store this key in a password manager, since without it you
        will not be able to restart the manager.
        """
            .formatted(key));
  }
}
