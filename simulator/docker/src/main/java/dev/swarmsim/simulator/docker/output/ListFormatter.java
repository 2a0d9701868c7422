package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.base.template.Struct;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Formats the rows of a list as a table, as JSON lines or with a template.
 *
 * @param type docker's name for the row type in template errors
 * @param columns table columns, in order
 * @param fields additional fields for templates and JSON
 * @param labels source of {@code .Label "key"}; null if rows have no labels
 */
public record ListFormatter<R>(
    String type,
    List<Column<R>> columns,
    List<Column<R>> fields,
    Function<R, Map<String, String>> labels) {
  public ListFormatter(String type, List<Column<R>> columns, List<Column<R>> fields) {
    this(type, columns, fields, null);
  }

  public ListFormatter<R> withLabels(Function<R, Map<String, String>> labelsOfRow) {
    return new ListFormatter<>(type, columns, fields, labelsOfRow);
  }

  /**
   * A field of a row.
   *
   * @param header the table's heading
   * @param field the name in templates
   * @param inTable its text in a table
   * @param value its text elsewhere
   */
  public record Column<R>(
      String header, String field, Function<R, String> inTable, Function<R, String> value) {
    public static <R> Column<R> of(String header, String field, Function<R, String> value) {
      return new Column<>(header, field, value, value);
    }
  }

  /**
   * Validates a format.
   *
   * @throws DockerException if the format is invalid
   */
  public void check(String format) {
    if (!isPlainTable(format) && !isJson(format)) {
      FormatTemplate.ofRows(withoutTable(format)).check(headings());
    }
  }

  /** Formats the rows; an empty format means the default table. */
  public String print(List<R> rows, String format) {
    if (isJson(format)) {
      return lines(rows, row -> Json.escaped(tree(row)));
    }
    if (isPlainTable(format)) {
      return table(rows);
    }
    FormatTemplate template = FormatTemplate.ofRows(withoutTable(format));
    if (!isTable(format)) {
      return lines(rows, row -> template.fill(struct(row, Column::value)));
    }
    var table = new TabWriter();
    table.addLine(template.headings(headings()));
    rows.forEach(row -> table.addLine(template.fill(struct(row, Column::inTable))));
    return table.render();
  }

  private static boolean isPlainTable(String format) {
    return format.isEmpty() || format.equals("table");
  }

  private static String withoutTable(String format) {
    return format.startsWith("table ") ? format.substring("table ".length()) : format;
  }

  static boolean isTable(String format) {
    return format.isEmpty() || format.equals("table") || format.startsWith("table ");
  }

  private static boolean isJson(String format) {
    return format.equals("json");
  }

  private String table(List<R> rows) {
    var table = new TabWriter();
    table.add(columns.stream().map(Column::header).toList());
    for (R row : rows) {
      table.add(columns.stream().map(column -> column.inTable().apply(row)).toList());
    }
    return table.render();
  }

  private Map<String, Object> tree(R row) {
    Map<String, Object> tree = new TreeMap<>();
    columns.forEach(column -> tree.put(column.field(), column.value().apply(row)));
    fields.forEach(column -> tree.put(column.field(), column.value().apply(row)));
    return tree;
  }

  private Struct struct(R row, Function<Column<R>, Function<R, String>> text) {
    Map<String, Object> known = tree(row);
    columns.forEach(column -> known.put(column.field(), text.apply(column).apply(row)));
    if (labels != null) {
      known.put("Label", label(key -> labels.apply(row).getOrDefault(key, "")));
    }
    return new Struct(type, known);
  }

  private Struct headings() {
    Map<String, Object> known = new TreeMap<>();
    columns.forEach(column -> known.put(column.field(), column.header()));
    fields.forEach(column -> known.put(column.field(), column.header()));
    if (labels != null) {
      known.put("Label", label(key -> key));
    }
    return new Struct(type, known);
  }

  private static Struct.Method label(UnaryOperator<String> value) {
    return arguments ->
        arguments.size() == 1 && arguments.getFirst() instanceof String key ? value.apply(key) : "";
  }

  private static <R> String lines(List<R> rows, Function<R, String> line) {
    var text = new StringBuilder();
    rows.forEach(row -> text.append(line.apply(row)).append('\n'));
    return text.toString();
  }
}
