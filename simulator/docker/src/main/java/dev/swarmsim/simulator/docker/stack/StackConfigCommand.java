package dev.swarmsim.simulator.docker.stack;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the merged and normalized compose files, without contacting the Engine. */
@Command(
    name = "docker stack config",
    customSynopsis = "docker stack config [OPTIONS]",
    description = "Outputs the final config file, after doing merges and interpolations")
final class StackConfigCommand extends Subcommand {
  @Mixin private ComposeOptions compose;

  @Option(names = "--skip-interpolation", description = "Does not substitute variables.")
  private boolean skipInterpolation;

  @Override
  public void check() {
    compose.check();
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    context.printText(compose.load(context, !skipInterpolation).print());
    return Futures.done();
  }
}
