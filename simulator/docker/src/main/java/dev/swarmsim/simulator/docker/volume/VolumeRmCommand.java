package dev.swarmsim.simulator.docker.volume;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Removes volumes of this node. */
@Command(
    name = "docker volume rm",
    customSynopsis = "docker volume rm [OPTIONS] VOLUME [VOLUME...]",
    description = "Remove one or more volumes")
final class VolumeRmCommand extends Subcommand {
  @Option(
      names = {"-f", "--force"},
      description = "Ignores missing objects.")
  private boolean force;

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    return Futures.forEach(
        arguments(),
        name -> {
          context.engine().volumes().remove(name, force);
          context.print(name);
          return Futures.done();
        });
  }
}
