package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliContext;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Generates the manual's page of commands from picocli's model; {@code -Dgolden.rewrite=true}
 * writes it.
 */
final class CommandReferenceTest {
  private static final String INTRODUCTION =
      """
      # Commands

      <!-- Generated from the commands' help by CommandReferenceTest; -Dgolden.rewrite=true rewrites it. -->

      This page has the same text as `swarmsim help COMMAND`. In a clone of the repository, type `./swarmsim`.
      Every command also takes `--help` and `--color auto|always|never`, and returns one of the
      [exit codes](../reference/exit-codes.md).
      """;

  private final StringBuilder page = new StringBuilder(INTRODUCTION);
  private final CommandLine root =
      new Swarmsim(FakeSimulator.held(), CliContext.none())
          .commandLine(new PrintWriter(new StringWriter()), new PrintWriter(new StringWriter()));

  @Test
  void referencePageMatchesTheHelp() {
    page.append("\n| group | commands |\n| --- | --- |\n");
    CommandTable.namesByHeading()
        .forEach((heading, names) ->
            page.append(
                "| %s | %s |\n"
                    .formatted(
                        heading,
                        names.stream()
                            .map("[%1$s](#%1$s)"::formatted)
                            .collect(Collectors.joining(", ")))));
    root.getSubcommands().forEach(this::command);

    Golden.check(Path.of("../docs/generated/commands.md"), page.toString());
  }

  private void command(String name, CommandLine line) {
    CommandSpec command = line.getCommandSpec();
    page.append("\n## %s\n\n%s\n".formatted(name, prose(command.usageMessage().header())));
    String description =
        String.join("\n", command.usageMessage().description()).replace("%n", "\n");
    for (String paragraph : description.split("\n\n+", -1)) {
      if (paragraph.contains("\n  ")) {
        page.append("\n```text\n" + paragraph.strip() + "\n```\n");
      } else if (!paragraph.isBlank()) {
        page.append("\n" + prose(paragraph.strip()) + "\n");
      }
    }
    String examples =
        line.getUsageMessage()
            .replaceFirst("(?s).*?\nExamples:\n(.*?\nUsage: [^\n]*).*", "Examples:\n$1");
    page.append("\n```text\n" + examples + "\n```\n");
    List<ArgSpec> arguments =
        Stream.<ArgSpec>concat(
                command.positionalParameters().stream(),
                command.options().stream().sorted(Comparator.comparing(OptionSpec::longestName)))
            .filter(argument -> !argument.hidden() && !argument.inherited())
            .toList();
    if (!arguments.isEmpty()) {
      page.append("\n| argument or option | meaning |\n| --- | --- |\n");
      for (ArgSpec argument : arguments) {
        page.append(
            "| `%s` | %s |\n"
                .formatted(
                    label(argument).replace("|", "\\|"),
                    prose(argument.description()).replace("|", "\\|")));
      }
    }
  }

  private static String label(ArgSpec argument) {
    return argument instanceof OptionSpec option
        ? String.join(", ", option.names())
            + (option.arity().max() > 0 ? " " + option.paramLabel() : "")
        : argument.paramLabel();
  }

  /** Converts help text, which is a format string, to Markdown. */
  private static String prose(String... lines) {
    return String.join(" ", lines)
        .replace("%n", " ")
        .replace("%%", "%")
        .replaceAll("[*<$\\[]", "\\\\$0")
        .replaceAll("(?<![\\w-])--[a-z][a-z-]*", "`$0`");
  }
}
