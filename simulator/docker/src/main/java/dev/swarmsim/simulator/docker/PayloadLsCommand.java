package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.Annotations;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.simulator.dockerd.Dockerd;
import dev.swarmsim.simulator.dockerd.PayloadFilter;
import dev.swarmsim.simulator.json.HumanDuration;
import dev.swarmsim.simulator.scenario.text.NaturalOrder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Mixin;

/** Lists secrets or configs, by name: docker shows both alike, but for a secret's driver. */
abstract class PayloadLsCommand extends DockerCommand {
  /** What a list shows of one. */
  record Payload(String id, Annotations annotations, Meta meta, String driver) {}

  private record Row(Payload payload, long nowNanos) {
    String name() {
      return payload.annotations().getName();
    }

    String labels() {
      return Words.labels(payload.annotations().getLabelsMap());
    }

    String ago(long momentNanos) {
      return HumanDuration.of(nowNanos - momentNanos) + " ago";
    }
  }

  private final Listing<Row> listing;

  @Mixin private ListOptions options;

  /**
   * @param type what docker calls a row in complaints about a template
   * @param driven whether they have drivers
   */
  PayloadLsCommand(String type, boolean driven) {
    List<Listing.Column<Row>> columns = new ArrayList<>();
    columns.add(Listing.Column.of("ID", "ID", row -> row.payload().id()));
    columns.add(Listing.Column.of("NAME", "Name", Row::name));
    if (driven) {
      columns.add(Listing.Column.of("DRIVER", "Driver", row -> row.payload().driver()));
    }
    columns.add(
        Listing.Column.of(
            "CREATED", "CreatedAt", row -> row.ago(row.payload().meta().getCreatedAt())));
    columns.add(
        Listing.Column.of(
            "UPDATED", "UpdatedAt", row -> row.ago(row.payload().meta().getUpdatedAt())));
    listing =
        new Listing<Row>(type, columns, List.of(Listing.Column.of("LABELS", "Labels", Row::labels)))
            .withLabels(row -> row.payload().annotations().getLabelsMap());
  }

  abstract CompletableFuture<List<Payload>> list(Dockerd daemon, PayloadFilter filter);

  @Override
  final ArgumentCount argumentCount() {
    return ArgumentCount.NONE;
  }

  @Override
  final void check() {
    filter();
    listing.check(options.format());
  }

  private PayloadFilter filter() {
    return new PayloadFilter(options.filters());
  }

  @Override
  final CompletableFuture<Void> run(Session session) {
    return list(session.daemon(), filter()).thenAccept(all -> print(session, all));
  }

  private void print(Session session, List<Payload> all) {

    List<Row> rows =
        all.stream()
            .map(payload -> new Row(payload, session.clock().nowNanos()))
            .sorted(Comparator.comparing(Row::name, NaturalOrder.INSTANCE))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> session.print(row.payload().id()));
    } else {
      session.printText(listing.print(rows, options.format()));
    }
  }
}
