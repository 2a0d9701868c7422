package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.JUnitXml;
import dev.swarmsim.cli.ci.SarifLog;
import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.operate.advice.AdviceMarkdown;
import dev.swarmsim.cli.operate.advice.AdvicePage;
import dev.swarmsim.cli.operate.advice.AdviceText;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.cli.text.JsonOutput;
import dev.swarmsim.cli.text.Paint;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import picocli.CommandLine.Option;

/** The options for the format and the file of a piece of advice. */
final class AdviceOutput {
  enum Format {
    TEXT,
    JSON,
    MARKDOWN,
    HTML,
    SARIF,
    JUNIT
  }

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      description =
          "text, json, markdown or html; for check also sarif or junit (default: by the extension"
              + " of -o, else text).")
  private Optional<Format> format = Optional.empty();

  @Option(
      names = {"-o", "--output"},
      paramLabel = "FILE",
      description = "Write to FILE instead of standard output.")
  private Optional<Path> output = Optional.empty();

  private boolean hasFindings;

  /** Returns whether standard output gets a document, to which no line may be added. */
  boolean printsDocument() {
    return output.isEmpty() && !isText();
  }

  /** Returns the document for a build server, if one is requested. */
  Optional<String> forBuildServer(CiResult result, Checkout checkout) {
    return switch (format()) {
      case SARIF -> Optional.of(SarifLog.text(result, Version.build(), checkout));
      case JUNIT -> Optional.of(JUnitXml.text(result, Version.build(), checkout));
      default -> Optional.empty();
    };
  }

  boolean isText() {
    return format() == Format.TEXT;
  }

  boolean isSarif() {
    return format() == Format.SARIF;
  }

  boolean isPage() {
    return format() == Format.HTML;
  }

  /** Validates the options of a command, which may have findings for a build server. */
  void requireWritable(boolean withFindings) {
    hasFindings = withFindings;
    AdviceCommand.require(
        hasFindings || (format() != Format.SARIF && format() != Format.JUNIT),
        "only check writes sarif and junit; use text, json, markdown or html");
    output.ifPresent(ReportSink::requireWritable);
  }

  /** Rejects an output file that would replace this input. */
  void protect(Path input) {
    output.ifPresent(file -> protect(input, file));
  }

  static void protect(Path input, Path written) {
    try {
      AdviceCommand.require(
          !Files.exists(written) || !Files.isSameFile(written, input),
          "\"" + written + "\" is an input of this command; write to another file");
    } catch (IOException unreadable) {
      throw ReportSink.error(written, IoErrorText.of(unreadable));
    }
  }

  /** Writes to the file or to standard output; for a file, returns the line to print instead. */
  Optional<String> write(
      CliCommand command,
      CliContext context,
      Advice advice,
      BiConsumer<ReportSink, Paint> content) {
    try (ReportSink sink = ReportSink.open(output, command)) {
      content.accept(sink, sink.paint(context));
      sink.commit();
    }
    return output.map(file -> file + ": " + advice.verdict());
  }

  /**
   * Returns the lines of advice in the requested format.
   *
   * @param origin the line below the title of a page
   * @param json the JSON fields that precede those of the advice
   */
  List<String> render(
      Advice advice, String origin, List<Block> footer, JsonObject json, Paint paint) {
    return switch (format()) {
      case TEXT -> AdviceText.lines(advice, footer, paint);
      case MARKDOWN -> AdviceMarkdown.lines(advice, footer);
      case HTML -> List.of(AdvicePage.html(advice, origin, footer));
      case SARIF, JUNIT -> throw new IllegalStateException("only findings have this format");
      case JSON -> {
        advice.data().forEach(json::put);
        yield List.of(JsonOutput.text(json));
      }
    };
  }

  private Format format() {
    String extension =
        output
            .map(file -> file.toString().replaceFirst(".*\\.", "").toLowerCase(Locale.ROOT))
            .orElse("");
    return format.orElse(
        switch (extension) {
          case "json" -> Format.JSON;
          case "md", "markdown" -> Format.MARKDOWN;
          case "html", "htm" -> Format.HTML;
          case "sarif" -> hasFindings ? Format.SARIF : Format.TEXT;
          case "xml" -> hasFindings ? Format.JUNIT : Format.TEXT;
          default -> Format.TEXT;
        });
  }
}
