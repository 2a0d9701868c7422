package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Quantity;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.kubectl.text.JsonPath;
import dev.swarmsim.simulator.kubectl.text.TabbedText;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/** {@code kubectl get}. */
final class KubectlGet {
  private final KubectlRun run;
  private final KubectlLine line;
  private final String format;

  /** The columns of a watch, which keep their widths between its rows. */
  private final WatchColumns watched = new WatchColumns();

  KubectlGet(KubectlRun run) {
    this.run = run;
    this.line = run.line();
    this.format = line.text("output");
  }

  CompletableFuture<Void> start() {
    if (line.arguments().isEmpty() && !line.has("filename")) {
      run.printError(
          "You must specify the type of resource to get. Use \"kubectl api-resources\" for a"
              + " complete list of supported resources.\n");
      throw KubectlException.usage(
          "Required resource not specified.\n"
              + "Use \"kubectl explain <resource>\" for a detailed description of that resource"
              + " (e.g. kubectl explain pods).",
          "get");
    }
    var selection = new ObjectSelection(run, line.arguments(), true);
    if (!line.text("subresource").matches("|status")) {
      throw KubectlException.needsServe("`get --subresource=" + line.text("subresource") + "`");
    } else if (watches()) {
      return watch(selection);
    }
    return selection.fetch().thenAccept(found -> print(selection, sorted(found)));
  }

  private boolean watches() {
    return line.flag("watch") || line.flag("watch-only");
  }

  private CompletableFuture<Void> watch(ObjectSelection selection) {
    if (selection.parts().size() != 1) {
      throw new KubectlException(
          selection.parts().stream().map(ObjectSelection.Part::type).distinct().count() > 1
              ? "you may only specify a single resource type"
              : "watch is only supported on individual resources and resource collections - more"
                  + " than 1 resource was found");
    } else if (line.has("sort-by")) {
      run.warn("--watch or --watch-only requested, --sort-by will be ignored");
    }
    ObjectSelection.Part part = selection.parts().getFirst();
    String fields =
        selection.isSingle() ? "metadata.name=" + part.name() : line.text("field-selector");
    Consumer<List<Tree>> listed =
        objects -> printWatched(line.flag("watch-only") ? List.of() : objects);
    CompletableFuture<?> exists = selection.isSingle() ? selection.fetch(part) : KubectlRun.done();
    return exists.thenCompose(_ ->
        run.watch(
            part.type(),
            part.namespace(),
            fields,
            listed,
            object -> printWatched(List.of(object))));
  }

  private void printWatched(List<Tree> objects) {
    if (!format.matches("(?s)|wide|custom-columns=.*")) {
      for (Tree object : objects) {
        run.write(
            1,
            (watched.next() && format.equals("yaml") ? "---\n" : "")
                + ObjectPrinter.print(line, object));
      }
    } else if (!objects.isEmpty()) {
      run.write(
          1,
          format.startsWith("custom")
              ? customTable(objects)
              : table(objects, line.flag("show-kind")));
    }
  }

  private List<Tree> sorted(List<Tree> objects) {
    String path = line.text("sort-by");
    Function<Tree, Object> key =
        object -> ObjectPrinter.find(object, path).stream().findFirst().orElse("");
    boolean quantities =
        !path.isEmpty()
            && objects.stream()
                .map(key)
                .allMatch(value ->
                    value instanceof String text
                        && text.matches("\\d{1,18}(\\.\\d{1,9})?([KMGTPE]i|[mkMGTPE])?"));
    Comparator<String> order =
        quantities ? Comparator.comparing(Quantity::parse) : NaturalOrder.INSTANCE;
    return path.isEmpty()
        ? objects
        : objects.stream()
            .map(object -> Map.entry(JsonPath.text(key.apply(object)), object))
            .sorted(Map.Entry.comparingByKey(order))
            .map(Map.Entry::getValue)
            .toList();
  }

  private void print(ObjectSelection selection, List<Tree> objects) {
    if (format.isEmpty() || format.equals("wide")) {
      boolean withKind =
          line.flag("show-kind")
              || selection.parts().stream().map(ObjectSelection.Part::type).distinct().count() > 1;
      var tables = new ArrayList<List<Tree>>();
      for (Tree object : objects) {
        if (tables.isEmpty()
            || !tables.getLast().getFirst().text("kind").equals(object.text("kind"))) {
          tables.add(new ArrayList<>());
        }
        tables.getLast().add(object);
      }
      run.write(
          1,
          tables.stream()
              .map(rows -> table(rows, withKind))
              .collect(Collectors.joining(line.flag("no-headers") ? "" : "\n")));
      if (objects.isEmpty()) {
        selection.reportNone();
      }
    } else if (format.startsWith("custom-columns=")) {
      run.write(1, customTable(objects));
    } else if (format.equals("name") || selection.isSingle()) {
      objects.forEach(object -> run.write(1, ObjectPrinter.print(line, object)));
    } else {
      run.write(1, ObjectPrinter.print(line, ObjectPrinter.list(objects)));
    }
  }

  private String table(List<Tree> objects, boolean withKind) {
    ObjectType kind = run.typeOf(objects.getFirst());
    var columns = new LinkedHashMap<String, Function<Tree, Object>>();
    if (line.flag("all-namespaces") && kind.isNamespaced()) {
      columns.put("NAMESPACE", Tree::namespace);
    }
    var cells = new IdentityHashMap<Tree, List<Object>>();
    objects.forEach(object -> cells.put(object, kind.cells(object, run.connection().dateNanos())));
    List<Tree> definitions = kind.columns();
    for (int i = 0; i < definitions.size(); i++) {
      int index = i;
      String prefix =
          withKind && definitions.get(i).text("format").equals("name") ? kind + "/" : "";
      if (format.equals("wide") || definitions.get(i).number("priority") == 0) {
        columns.put(
            definitions.get(i).text("name").toUpperCase(Locale.ROOT),
            object -> prefix + cells.get(object).get(index));
      }
    }
    var all = new ArrayList<>(columns.entrySet());
    for (String label : line.items("label-columns")) {
      all.add(
          Map.entry(
              label.substring(label.lastIndexOf('/') + 1).toUpperCase(Locale.ROOT),
              object -> object.labels().value(label)));
    }
    if (line.flag("show-labels")) {
      all.add(
          Map.entry(
              "LABELS",
              object -> object.labels().isEmpty() ? "<none>" : Selector.ofLabels(object.labels())));
    }
    return rows(all, objects);
  }

  private String customTable(List<Tree> objects) {
    var columns = new ArrayList<Map.Entry<String, Function<Tree, Object>>>();
    for (String column : format.substring("custom-columns=".length()).split(",", -1)) {
      String[] pair = column.split(":", 2);
      if (pair.length != 2) {
        throw new KubectlException(
            "unexpected custom-columns spec: " + column + ", expected <header>:<json-path-expr>");
      }
      columns.add(
          Map.entry(
              pair[0],
              object -> {
                List<Object> values = ObjectPrinter.find(object, pair[1]);
                return values.isEmpty()
                    ? "<none>"
                    : values.stream().map(MergePatch::inGo).collect(Collectors.joining(","));
              }));
    }
    return rows(columns, objects);
  }

  private String rows(List<Map.Entry<String, Function<Tree, Object>>> columns, List<Tree> objects) {
    var text = new TabbedText();
    boolean continues = watches() && watched.next();
    if (!continues && !line.flag("no-headers")) {
      text.line(0, columns.stream().map(Map.Entry::getKey).collect(Collectors.joining("\t")));
    }
    for (Tree object : objects) {
      text.line(
          0,
          columns.stream()
              .map(column ->
                  column.getValue().apply(object).toString().replaceFirst("(?s)\n.*", "..."))
              .collect(Collectors.joining("\t")));
    }
    return watches() ? watched.align(text) : text.asTable();
  }
}
