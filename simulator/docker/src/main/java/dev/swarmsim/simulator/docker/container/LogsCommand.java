package dev.swarmsim.simulator.docker.container;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.log.LogOptions;
import dev.swarmsim.simulator.docker.log.LogWatch;
import dev.swarmsim.simulator.engine.Lookup;
import dev.swarmsim.simulator.engine.dockerd.LogFilter;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the log of a container on this node. */
@Command(
    name = "docker logs",
    customSynopsis = "docker logs [OPTIONS] CONTAINER",
    description = "Fetch the logs of a container")
final class LogsCommand extends Subcommand {
  @Mixin private LogOptions options;

  @Option(names = "--until", paramLabel = "TIME", description = "Shows only lines up to this time.")
  private String until = "";

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String id = context.daemon().containers().findLogged(arguments().getFirst()).id();
    var engine = context.engine();
    LogFilter filter = options.filter(context, until);
    options.printMatching(context, engine.logs(id), "", filter);
    engine.gapOfLog(id).ifPresent(context.streams()::lacks);
    if (!options.follow()) {
      return Futures.done();
    }
    return new LogWatch(
            context,
            from ->
                options.printSince(
                    context, engine.logs(id).stream().filter(filter::matches).toList(), "", from),
            () ->
                filter.endsBefore(context.clock().nowNanos())
                    || Lookup.CONTAINERS
                        .search(engine.containers(), id)
                        .filter(container -> container.state().alive())
                        .isEmpty())
        .end();
  }
}
