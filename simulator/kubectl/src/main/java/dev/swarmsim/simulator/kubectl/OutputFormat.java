package dev.swarmsim.simulator.kubectl;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Reads {@code --output} and {@code --template}. */
final class OutputFormat {
  private static final String OF_ALL = "name|yaml|json|(jsonpath|go-template)=.+";

  private OutputFormat() {}

  /** Returns the format with its template, as in {@code go-template-file=a.tmpl}. */
  private static String given(KubectlLine line) {
    String format = line.text("output", line.has("template") ? "go-template" : "name");
    return (line.has("template") ? format + "=" + line.text("template") : format)
        .replaceFirst("^templatefile=", "go-template-file=")
        .replaceFirst("^template=", "go-template=");
  }

  /** Returns the path of the file that has the template, if there is one. */
  static Optional<String> file(KubectlLine line) {
    String[] pair = given(line).split("=", 2);
    return pair.length == 2 && pair[0].matches("(go-template|jsonpath|custom-columns)-file")
        ? Optional.of(pair[1])
        : Optional.empty();
  }

  /**
   * Puts the text of the template into the line's {@code --output}. Rejects an unknown format
   * before the command changes anything.
   */
  static void normalize(KubectlLine line, ManifestFiles files) {
    if (!line.has("output") && !line.has("template")) {
      return;
    }
    String format = given(line);
    Optional<String> path = file(line);
    if (path.isPresent()) {
      String text =
          files
              .read(path.get())
              .orElseThrow(() ->
                  new KubectlException(
                      "error reading template " + path.get() + ": no such file or directory"));
      String kind = format.substring(0, format.indexOf("-file="));
      format = kind + "=" + (kind.equals("custom-columns") ? columns(text) : text);
    }
    String known =
        switch (line.command().name()) {
          case "get" -> OF_ALL + "|wide|custom-columns=.+";
          case "api-resources" -> "name|wide";
          case "config get-contexts" -> "name";
          case "config view" -> OF_ALL.replace("name|", "");
          case "version" -> "yaml|json";
          default -> OF_ALL;
        };
    if (format.matches("(go-template|jsonpath)(-file)?=?")) {
      throw new KubectlException("template format specified but no template given");
    } else if (!format.matches("(?s)" + known) && !format.matches(RealKubectl.FORMATS)) {
      throw new KubectlException(
          "unable to match a printer suitable for the output format \"%s\", allowed formats are: %s"
              .formatted(format, RealKubectl.formatsOf(line.command().name())));
    } else if (!format.matches("(?s)" + known)) {
      throw KubectlException.needsServe("the output format \"" + format + "\"");
    } else if (format.startsWith("go-template=")) {
      var _ = ObjectPrinter.template(format);
    }
    line.normalize("output", format);
  }

  /** Turns a line of headings and a line of paths into {@code HEADING:PATH,...}. */
  private static String columns(String text) {
    List<String[]> rows = text.lines().map(row -> row.strip().split("\\s+", -1)).toList();
    if (rows.size() < 2 || rows.get(0).length != rows.get(1).length) {
      throw new KubectlException(
          "invalid template: expected one line of headers, and one line with a column spec for"
              + " each");
    }
    var columns = new ArrayList<String>();
    for (int i = 0; i < rows.get(0).length; i++) {
      columns.add(rows.get(0)[i] + ":" + rows.get(1)[i]);
    }
    return String.join(",", columns);
  }
}
