package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.kubectl.describe.Describers;
import dev.swarmsim.simulator.kubectl.text.TabbedText;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code kubectl events}: the events in the order of their last occurrence. */
final class KubectlEvents {
  private final KubectlRun run;
  private final KubectlLine line;
  private final WatchColumns columns = new WatchColumns();

  KubectlEvents(KubectlRun run) {
    this.run = run;
    this.line = run.line();
  }

  CompletableFuture<Void> start() {
    line.requireArguments(0);
    if (!line.items("types").stream().allMatch(type -> type.matches("(?i)Normal|Warning"))) {
      throw new KubectlException("valid --types are Normal or Warning");
    }
    String namespace = line.flag("all-namespaces") ? "" : run.namespace();
    if (line.flag("watch")) {
      return run.watch(
          ObjectType.of(ApiKind.EVENT),
          namespace,
          fields(),
          this::print,
          event -> print(List.of(event)));
    }
    return run.list(ApiKind.EVENT, namespace, "", fields())
        .thenAccept(events -> {
          if (events.stream().noneMatch(this::hasType)) {
            run.printError(
                "No events found"
                    + (namespace.isEmpty() ? "." : " in " + namespace + " namespace."));
          }
          print(events);
        });
  }

  private String fields() {
    if (!line.has("for")) {
      return "";
    }
    String[] pair = line.text("for").split("/", -1);
    if (pair.length != 2) {
      throw new KubectlException("--for must be in resource/name form");
    }
    return "involvedObject.kind=%s,involvedObject.name=%s"
        .formatted(ObjectSelection.kind(run, pair[0]).resource().kind(), pair[1]);
  }

  private boolean hasType(Tree event) {
    return !line.has("types")
        || line.items("types").stream().anyMatch(event.text("type")::equalsIgnoreCase);
  }

  private static String lastTime(Tree event) {
    return event.text(
        "series.lastObservedTime", event.text("lastTimestamp", event.text("eventTime")));
  }

  private void print(List<Tree> all) {
    List<Tree> events =
        all.stream()
            .filter(this::hasType)
            .sorted(Comparator.comparing(KubectlEvents::lastTime))
            .toList();
    if (events.isEmpty()) {
      return;
    } else if (line.text("output").equals("name") || (line.has("output") && line.flag("watch"))) {
      events.forEach(event -> run.write(1, ObjectPrinter.print(line, event)));
      return;
    } else if (line.has("output")) {
      run.write(
          1,
          ObjectPrinter.print(
              line,
              ObjectPrinter.list(events).put("kind", "EventList").put("metadata", Tree.EMPTY)));
      return;
    }
    boolean everywhere = line.flag("all-namespaces");
    var table = new TabbedText();
    if (!columns.next() && !line.flag("no-headers")) {
      table.line(0, (everywhere ? "NAMESPACE\t" : "") + "LAST SEEN\tTYPE\tREASON\tOBJECT\tMESSAGE");
    }
    for (Tree event : events) {
      table.line(
          0,
          String.join(
              "\t",
              (everywhere ? event.namespace() + "\t" : "")
                  + Describers.lastSeen(event, run.connection().dateNanos()),
              event.text("type"),
              event.text("reason"),
              event.text("involvedObject.kind") + "/" + event.text("involvedObject.name"),
              event.text("message").strip().replaceAll("\\s", " ")));
    }
    run.write(1, columns.align(table));
  }
}
