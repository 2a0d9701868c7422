package dev.swarmsim.simulator.docker.payload;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.Subcommand;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.engine.dockerd.Dockerd;
import dev.swarmsim.simulator.engine.dockerd.PayloadFilter;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Mixin;

/** Lists secrets or configs by name. The tables differ only in the driver column. */
abstract class PayloadLsCommand extends Subcommand {
  /** One row of the list. */
  record Payload(String id, Annotations annotations, Meta meta, String driver) {}

  private record Row(Payload payload, long nowNanos) {
    String name() {
      return payload.annotations().getName();
    }

    String labels() {
      return DisplayText.labels(payload.annotations().getLabelsMap());
    }

    String ago(long timeNanos) {
      return HumanDuration.of(nowNanos - timeNanos) + " ago";
    }
  }

  private final ListFormatter<Row> listing;

  @Mixin private ListOptions options;

  /**
   * @param type what docker calls a row in errors about a template
   * @param driven whether they have drivers
   */
  PayloadLsCommand(String type, boolean driven) {
    List<ListFormatter.Column<Row>> columns = new ArrayList<>();
    columns.add(ListFormatter.Column.of("ID", "ID", row -> row.payload().id()));
    columns.add(ListFormatter.Column.of("NAME", "Name", Row::name));
    if (driven) {
      columns.add(ListFormatter.Column.of("DRIVER", "Driver", row -> row.payload().driver()));
    }
    columns.add(
        ListFormatter.Column.of(
            "CREATED", "CreatedAt", row -> row.ago(row.payload().meta().getCreatedAt())));
    columns.add(
        ListFormatter.Column.of(
            "UPDATED", "UpdatedAt", row -> row.ago(row.payload().meta().getUpdatedAt())));
    listing =
        new ListFormatter<Row>(
                type, columns, List.of(ListFormatter.Column.of("LABELS", "Labels", Row::labels)))
            .withLabels(row -> row.payload().annotations().getLabelsMap());
  }

  abstract CompletableFuture<List<Payload>> list(Dockerd daemon, PayloadFilter filter);

  @Override
  public final void check() {
    filter();
    listing.check(options.format());
  }

  private PayloadFilter filter() {
    return new PayloadFilter(options.filters());
  }

  @Override
  public final CompletableFuture<Void> run(CommandContext context) {
    return list(context.daemon(), filter()).thenAccept(all -> print(context, all));
  }

  private void print(CommandContext context, List<Payload> all) {

    List<Row> rows =
        all.stream()
            .map(payload -> new Row(payload, context.clock().nowNanos()))
            .sorted(Comparator.comparing(Row::name, NaturalOrder.INSTANCE))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> context.print(row.payload().id()));
    } else {
      context.printText(listing.print(rows, options.format()));
    }
  }
}
