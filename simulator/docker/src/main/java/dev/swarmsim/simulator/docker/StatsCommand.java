package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.ContainerFilter;
import dev.swarmsim.simulator.dockerd.Filters;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.phrase.Phrase;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * Shows what containers use at the moment. Simulated processes do no work: all figures are 0 but
 * the limit of memory and the number of processes.
 */
@Command(
    name = "docker stats",
    customSynopsis = "docker stats [OPTIONS] [CONTAINER...]",
    description = "Display a live stream of container(s) resource usage statistics")
final class StatsCommand extends DockerCommand {
  private record Row(Container container, long limitBytes, int processes, boolean noTrunc) {
    String id() {
      return noTrunc ? container.id() : Words.shortId(container.id());
    }
  }

  private static final Listing<Row> LISTING =
      new Listing<>(
          "container.statsContext",
          List.of(
              Listing.Column.of("CONTAINER ID", "ID", Row::id),
              Listing.Column.of("NAME", "Name", row -> row.container().name()),
              Listing.Column.of("CPU %", "CPUPerc", row -> "0.00%"),
              Listing.Column.of(
                  "MEM USAGE / LIMIT",
                  "MemUsage",
                  row -> "0B / " + (row.limitBytes() == 0 ? "0B" : Sizes.binary(row.limitBytes()))),
              Listing.Column.of("MEM %", "MemPerc", row -> "0.00%"),
              Listing.Column.of("NET I/O", "NetIO", row -> "0B / 0B"),
              Listing.Column.of("BLOCK I/O", "BlockIO", row -> "0B / 0B"),
              Listing.Column.of("PIDS", "PIDs", row -> Integer.toString(row.processes()))),
          List.of(Listing.Column.of("CONTAINER", "Container", Row::id)));

  @Option(
      names = {"-a", "--all"},
      description = "Shows containers that do not run, too.")
  private boolean all;

  @Option(names = "--no-stream", description = "Shows the present figures only.")
  private boolean once;

  @Option(names = "--no-trunc", description = "Does not cut ids.")
  private boolean noTrunc;

  @Option(names = "--format", description = "Prints each by a Go template, or as json.")
  private String format = "";

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.ANY;
  }

  @Override
  void check() {
    if (!once) {
      throw DockerException.notSimulated(Phrase.STREAMED_STATS.with());
    }
    LISTING.check(format);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    List<Row> rows = new ArrayList<>();
    if (arguments().isEmpty()) {
      session
          .daemon()
          .containers()
          .list(new ContainerFilter(Filters.NONE), all, 0)
          .forEach(container -> rows.add(row(session, container)));
    } else {
      arguments().forEach(name -> rows.add(row(session, session.engine().life().find(name))));
    }
    session.printText(LISTING.print(rows, format));
    return Futures.done();
  }

  private Row row(Session session, Container container) {
    var stats = session.daemon().containers().stats(container);
    return new Row(container, stats.memoryLimitBytes(), stats.processes(), noTrunc);
  }
}
