package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.LogFilter;
import dev.swarmsim.simulator.engine.Lookup;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints what a container of this node has printed. */
@Command(
    name = "docker logs",
    customSynopsis = "docker logs [OPTIONS] CONTAINER",
    description = "Fetch the logs of a container")
final class LogsCommand extends DockerCommand {
  @Mixin private LogOptions options;

  @Option(names = "--until", paramLabel = "TIME", description = "Shows only lines up to this time.")
  private String until = "";

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    String id = session.daemon().containers().find(arguments().getFirst()).id();
    var engine = session.engine();
    LogFilter filter = options.filter(session, until);
    options.printMatching(session, engine.logs(id), "", filter);
    if (!options.follow()) {
      return Futures.done();
    }
    return new LogWatch(
            session,
            from ->
                options.printSince(
                    session, engine.logs(id).stream().filter(filter::matches).toList(), "", from),
            () ->
                filter.endsBefore(session.clock().nowNanos())
                    || Lookup.CONTAINERS
                        .search(engine.containers(), id)
                        .filter(container -> container.state().alive())
                        .isEmpty())
        .end();
  }
}
