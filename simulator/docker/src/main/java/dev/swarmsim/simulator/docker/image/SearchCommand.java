package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.Converters;
import dev.swarmsim.simulator.docker.flag.FilterFlags;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.dockerd.ImageBackend;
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
final class SearchCommand extends Subcommand {
  private static final ListFormatter<ImageBackend.SearchResult> LISTING =
      new ListFormatter<>(
          "registry.searchContext",
          List.of(
              ListFormatter.Column.of("NAME", "Name", ImageBackend.SearchResult::name),
              ListFormatter.Column.of("DESCRIPTION", "Description", _ -> ""),
              ListFormatter.Column.of("STARS", "StarCount", _ -> "0"),
              ListFormatter.Column.of(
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
  public CompletableFuture<Void> run(CommandContext context) {
    return context
        .daemon()
        .images()
        .search(arguments().getFirst(), FilterFlags.parse(filters))
        .thenAccept(results -> context.printText(LISTING.print(results, format)));
  }

  @Override
  public void check() {
    LISTING.check(format);
  }
}
