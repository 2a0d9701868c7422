package dev.swarmsim.simulator.docker;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.dockerd.ServiceBackend;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.scenario.text.NaturalOrder;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The table of services that {@code service ls} and {@code stack services} print, sorted by name.
 */
final class ServiceTable {
  private record Row(Service service, ControlReply.ServiceCount count) {
    String name() {
      return service.getSpec().getAnnotations().getName();
    }

    String replicas() {
      long running = count.getRunning();
      long desired = count.getDesired();
      long completed = count.getCompleted();
      if (service.getSpec().hasReplicatedJob()) {
        long total = service.getSpec().getReplicatedJob().getTotalCompletions();
        return String.format(
            Locale.ROOT, "%d/%d (%d/%d completed)", running, desired, completed, total);
      }
      if (service.getSpec().hasGlobalJob()) {
        // Desired are those still to complete.
        long total = desired + completed;
        return String.format(
            Locale.ROOT, "%d/%d (%d/%d completed)", running, desired, completed, total);
      }
      long max = service.getSpec().getTask().getPlacement().getMaxReplicas();
      String limit = max > 0 && !service.getSpec().hasGlobal() ? " (max " + max + " per node)" : "";
      return running + "/" + desired + limit;
    }
  }

  private static final Listing<Row> LISTING =
      new Listing<>(
          "service.serviceContext",
          List.of(
              Listing.Column.of("ID", "ID", row -> Words.shortId(row.service().getId())),
              Listing.Column.of("NAME", "Name", Row::name),
              Listing.Column.of("MODE", "Mode", row -> Words.mode(row.service())),
              Listing.Column.of("REPLICAS", "Replicas", Row::replicas),
              Listing.Column.of(
                  "IMAGE",
                  "Image",
                  row ->
                      ImageName.inTable(
                          row.service().getSpec().getTask().getContainer().getImage())),
              Listing.Column.of("PORTS", "Ports", row -> Ports.ingress(row.service()))),
          List.of());

  private ServiceTable() {}

  /** Checks a format for the table of services. */
  static void checkFormat(String format) {
    LISTING.check(format);
  }

  static void print(Session session, List<ServiceBackend.Listed> services, ListOptions options) {
    List<Row> rows =
        services.stream()
            .map(listed -> new Row(listed.service(), listed.count()))
            .sorted(Comparator.comparing(Row::name, NaturalOrder.INSTANCE))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> session.print(Words.shortId(row.service().getId())));
      return;
    }
    session.printText(LISTING.print(rows, options.format()));
  }
}
