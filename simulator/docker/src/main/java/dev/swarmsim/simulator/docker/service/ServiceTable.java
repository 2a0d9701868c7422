package dev.swarmsim.simulator.docker.service;

import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.flag.ListOptions;
import dev.swarmsim.simulator.docker.output.DisplayText;
import dev.swarmsim.simulator.docker.output.ListFormatter;
import dev.swarmsim.simulator.docker.output.Ports;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.dockerd.ServiceBackend;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/**
 * The table of services that {@code service ls} and {@code stack services} print, sorted by name.
 */
public final class ServiceTable {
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
        // The desired count is the number of tasks still to complete.
        long total = desired + completed;
        return String.format(
            Locale.ROOT, "%d/%d (%d/%d completed)", running, desired, completed, total);
      }
      long max = service.getSpec().getTask().getPlacement().getMaxReplicas();
      String limit = max > 0 && !service.getSpec().hasGlobal() ? " (max " + max + " per node)" : "";
      return running + "/" + desired + limit;
    }
  }

  private static final ListFormatter<Row> LISTING =
      new ListFormatter<>(
          "service.serviceContext",
          List.of(
              ListFormatter.Column.of(
                  "ID", "ID", row -> DisplayText.shortId(row.service().getId())),
              ListFormatter.Column.of("NAME", "Name", Row::name),
              ListFormatter.Column.of("MODE", "Mode", row -> DisplayText.mode(row.service())),
              ListFormatter.Column.of("REPLICAS", "Replicas", Row::replicas),
              ListFormatter.Column.of(
                  "IMAGE",
                  "Image",
                  row ->
                      ImageName.inTable(
                          row.service().getSpec().getTask().getContainer().getImage())),
              ListFormatter.Column.of("PORTS", "Ports", row -> Ports.ingress(row.service()))),
          List.of());

  private ServiceTable() {}

  /** Checks a format for the table of services. */
  public static void checkFormat(String format) {
    LISTING.check(format);
  }

  public static void print(
      CommandContext context, List<ServiceBackend.Listed> services, ListOptions options) {
    List<Row> rows =
        services.stream()
            .map(listed -> new Row(listed.service(), listed.count()))
            .sorted(Comparator.comparing(Row::name, NaturalOrder.INSTANCE))
            .toList();
    if (options.quiet()) {
      rows.forEach(row -> context.print(DisplayText.shortId(row.service().getId())));
      return;
    }
    context.printText(LISTING.print(rows, options.format()));
  }
}
