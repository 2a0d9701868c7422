package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.dockerd.ImageBackend;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Lists the instructions that made an image, with the sizes of their layers. */
@Command(
    name = "docker history",
    customSynopsis = "docker history [OPTIONS] IMAGE",
    description = "Show the history of an image")
final class ImageHistoryCommand extends Subcommand {
  private static final int SIZE_DIGITS = 3;

  private static final int CREATED_BY_LENGTH = 45;

  private record Row(String id, long ageNanos, String createdBy, long sizeBytes, String comment) {}

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
          "image.historyContext",
          List.of(
              ListFormatter.Column.of("IMAGE", "ID", Row::id),
              ListFormatter.Column.of(
                  "CREATED", "CreatedSince", layer -> HumanDuration.of(layer.ageNanos()) + " ago"),
              ListFormatter.Column.of("CREATED BY", "CreatedBy", Row::createdBy),
              ListFormatter.Column.of(
                  "SIZE", "Size", layer -> HumanSize.decimal(layer.sizeBytes(), SIZE_DIGITS)),
              ListFormatter.Column.of("COMMENT", "Comment", Row::comment)),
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
  public CompletableFuture<Void> run(CommandContext context) {
    List<Row> rows =
        context.daemon().images().history(arguments().getFirst()).stream()
            .map(line -> row(context, line))
            .toList();
    context.printText(LISTING.print(rows, quiet ? "{{.ID}}" : format));
    return Futures.done();
  }

  @Override
  public void check() {
    LISTING.check(format);
  }

  private Row row(CommandContext context, ImageBackend.HistoryRow line) {
    String createdBy = line.entry().createdBy().replace('\t', ' ');
    return new Row(
        noTrunc ? line.id() : Image.shortId(line.id()),
        context.age(line.entry().createdAtNanos()),
        noTrunc ? createdBy : DisplayText.ellipsis(createdBy, CREATED_BY_LENGTH),
        line.sizeBytes(),
        line.entry().comment());
  }
}
