package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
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
final class ImageHistoryCommand extends Subcommand {
  private static final int SIZE_DIGITS = 3;

  private record Layer(String id, long ageNanos, long sizeBytes) {}

  private static final ListFormatter<Layer> LISTING =
      new ListFormatter<>(
          "image.historyContext",
          List.of(
              ListFormatter.Column.of("IMAGE", "ID", Layer::id),
              ListFormatter.Column.of(
                  "CREATED", "CreatedSince", layer -> HumanDuration.of(layer.ageNanos()) + " ago"),
              ListFormatter.Column.of("CREATED BY", "CreatedBy", layer -> ""),
              ListFormatter.Column.of(
                  "SIZE", "Size", layer -> HumanSize.decimal(layer.sizeBytes(), SIZE_DIGITS)),
              ListFormatter.Column.of("COMMENT", "Comment", layer -> "")),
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
  public ArgumentCount argumentCount() {
    return ArgumentCount.exactly(1);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    ImageInfo image = context.daemon().images().find(arguments().getFirst());
    String id = noTrunc ? image.id() : DisplayText.shortId(image.id().replace("sha256:", ""));
    var layer = new Layer(id, context.age(image.createdAtNanos()), image.sizeBytes());
    context.printText(LISTING.print(List.of(layer), quiet ? "{{.ID}}" : format));
    return Futures.done();
  }

  @Override
  public void check() {
    LISTING.check(format);
  }
}
