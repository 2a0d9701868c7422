package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.dockerd.ImageBackend;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Searches the simulated registry. */
@Command(
    name = "docker search",
    customSynopsis = "docker search [OPTIONS] TERM",
    description = "Search Docker Hub for images")
final class SearchCommand extends DockerCommand {
  private static final Listing<ImageBackend.SearchResult> LISTING =
      new Listing<>(
          "registry.searchContext",
          List.of(
              Listing.Column.of("NAME", "Name", ImageBackend.SearchResult::name),
              Listing.Column.of("DESCRIPTION", "Description", result -> ""),
              Listing.Column.of("STARS", "StarCount", result -> "0"),
              Listing.Column.of(
                  "OFFICIAL", "IsOfficial", result -> result.official() ? "[OK]" : "")),
          List.of());

  @Option(names = "--format", paramLabel = "FORMAT", description = "table, json or a template.")
  private String format = "";

  @Option(
      names = {"-f", "--filter"},
      paramLabel = "KEY=VALUE",
      description = "Lists only what matches.")
  private List<String> filters = new ArrayList<>();

  @Option(
      names = "--limit",
      paramLabel = "N",
      converter = Converters.Uint.class,
      description = "No effect: there is at most one result.")
  long limit;

  @Option(names = "--no-trunc", description = "No effect: images have no description.")
  boolean noTrunc;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    return session
        .daemon()
        .images()
        .search(arguments().getFirst(), FilterFlags.parse(filters))
        .thenAccept(results -> session.printText(LISTING.print(results, format)));
  }

  @Override
  void check() {
    LISTING.check(format);
  }
}
