package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.json.HumanDuration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the layers of an image. A simulated image has one. */
@Command(
    name = "docker history",
    customSynopsis = "docker history [OPTIONS] IMAGE",
    description = "Show the history of an image")
final class ImageHistoryCommand extends DockerCommand {
  private static final int SIZE_DIGITS = 3;

  private record Layer(String id, long ageNanos, long sizeBytes) {}

  private static final Listing<Layer> LISTING =
      new Listing<>(
          "image.historyContext",
          List.of(
              Listing.Column.of("IMAGE", "ID", Layer::id),
              Listing.Column.of(
                  "CREATED", "CreatedSince", layer -> HumanDuration.of(layer.ageNanos()) + " ago"),
              Listing.Column.of("CREATED BY", "CreatedBy", layer -> ""),
              Listing.Column.of(
                  "SIZE", "Size", layer -> Sizes.decimal(layer.sizeBytes(), SIZE_DIGITS)),
              Listing.Column.of("COMMENT", "Comment", layer -> "")),
          List.of());

  @Option(names = "--format", paramLabel = "FORMAT", description = "table, json or a template.")
  private String format = "";

  @Option(
      names = {"-q", "--quiet"},
      description = "Prints ids only.")
  private boolean quiet;

  @Option(names = "--no-trunc", description = "Does not truncate ids.")
  private boolean noTrunc;

  @Override
  ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  CompletableFuture<Void> run(Session session) {
    ImageInfo image = session.daemon().images().find(arguments().getFirst());
    String id = noTrunc ? image.id() : Words.shortId(image.id().replace("sha256:", ""));
    var layer = new Layer(id, session.age(image.createdAtNanos()), image.sizeBytes());
    session.printText(LISTING.print(List.of(layer), quiet ? "{{.ID}}" : format));
    return Futures.done();
  }

  @Override
  void check() {
    LISTING.check(format);
  }
}
