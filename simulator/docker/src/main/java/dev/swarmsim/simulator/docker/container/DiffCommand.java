package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.engine.ChangedFile;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;

/** Lists the changes to a container's files. */
@Command(
    name = "docker diff",
    customSynopsis = "docker diff CONTAINER",
    description = "Inspect changes to files or directories on a container's filesystem")
final class DiffCommand extends Subcommand {

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    for (ChangedFile file : context.engine().lifecycle().changedFiles(arguments().getFirst())) {
      context.print(file.kind().letter() + " " + file.path());
    }
    context.lookedInto(arguments().getFirst());
    return Futures.done();
  }
}
