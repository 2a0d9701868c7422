package dev.swarmsim.simulator.docker.image;

import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.HumanSize;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.ImageInfo;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.LocalImage;
import dev.swarmsim.simulator.engine.dockerd.Filters;
import dev.swarmsim.simulator.engine.dockerd.ImageFilter;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lists the images of this node, a line for each name. */
@Command(
    name = "docker images",
    customSynopsis = "docker images [OPTIONS] [REPOSITORY[:TAG]]",
    description = "List images")
final class ImagesCommand extends Subcommand {
  private static final int SIZE_DIGITS = 3;

  private record Row(ImageInfo image, String name, long ageNanos, boolean noTrunc) {
    /** Finds the colon before the tag: the last one, unless a path follows it. */
    private int colon() {
      int colon = name.lastIndexOf(':');
      return colon > name.lastIndexOf('/') ? colon : -1;
    }

    String repository() {
      return colon() < 0 ? name : name.substring(0, colon());
    }

    String tag() {
      return colon() < 0 ? "<none>" : name.substring(colon() + 1);
    }

    String id() {
      return noTrunc ? image.id() : DisplayText.shortId(image.id().replace("sha256:", ""));
    }

    String created() {
      return HumanDuration.of(ageNanos) + " ago";
    }
  }

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
          "formatter.imageContext",
          List.of(
              ListFormatter.Column.of("REPOSITORY", "Repository", Row::repository),
              ListFormatter.Column.of("TAG", "Tag", Row::tag),
              ListFormatter.Column.of("IMAGE ID", "ID", Row::id),
              ListFormatter.Column.of("CREATED", "CreatedSince", Row::created),
              ListFormatter.Column.of(
                  "SIZE", "Size", row -> HumanSize.decimal(row.image().sizeBytes(), SIZE_DIGITS))),
          List.of());

  @Mixin private ListOptions options;

  @Option(
      names = {"-a", "--all"},
      description = "Includes intermediate images.")
  private boolean all;

  @Option(names = "--no-trunc", description = "Does not truncate ids.")
  private boolean noTrunc;

  @Override
  public void check() {
    filter();
    LISTING.check(options.format());
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {

    List<Row> rows = new ArrayList<>();
    for (LocalImage local : context.daemon().images().list(filter(), all)) {
      ImageInfo image = local.info();
      String repository =
          image.digests().stream()
              .map(digest -> ImageName.of(digest).repository())
              .findFirst()
              .orElse("<none>");
      for (String tag : image.tags().isEmpty() ? List.of(repository) : image.tags()) {
        rows.add(new Row(image, tag, context.age(image.createdAtNanos()), noTrunc));
      }
    }
    if (options.quiet()) {
      rows.forEach(row -> context.print(row.id()));
    } else {
      context.printText(LISTING.print(rows, options.format()));
    }
    return Futures.done();
  }

  private ImageFilter filter() {
    Filters filters = options.filters();
    return new ImageFilter(
        arguments().isEmpty() ? filters : filters.with("reference", arguments().getFirst()));
  }
}
