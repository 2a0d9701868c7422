package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.Version;
import java.util.Arrays;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Formats the help of all commands as one man page. picocli's generator writes AsciiDoc, which
 * would add Asciidoctor to the build.
 */
final class ManPage {
  private final StringBuilder roff = new StringBuilder();

  private ManPage() {}

  /** Returns the page in roff. */
  static String of(CommandSpec root) {
    var page = new ManPage();
    page.macro(".TH SWARMSIM 1 \"\" \"swarmsim " + Version.ofBuild() + "\"");
    String[] header = root.usageMessage().header();
    page.paragraph(".SH NAME", header[0]);
    page.paragraph(".SH SYNOPSIS", "swarmsim COMMAND [OPTIONS]");
    page.macro(".SH DESCRIPTION");
    page.verbatim(Examples.layOut("swarmsim", Arrays.copyOfRange(header, 1, header.length)));
    page.verbatim(HelpCommand.GENERAL);
    page.macro(".SH COMMANDS");
    root.subcommands().forEach((name, command) -> page.command(name, command.getCommandSpec()));
    page.macro(".SH ENVIRONMENT");
    page.item("SWARMSIM_JVM", "More options for the JVM, such as -Xmx8g.");
    page.item("SWARMSIM_CLASSPATH", "Jars and directories with custom checks.");
    return page.roff.toString();
  }

  private void command(String name, CommandSpec command) {
    paragraph(".SS swarmsim " + name, command.usageMessage().header());
    paragraph(".PP", command.usageMessage().description());
    verbatim(Examples.layOut("swarmsim", command.usageMessage().footer()));
    for (ArgSpec argument : command.args()) {
      if (!argument.hidden() && !argument.inherited()) {
        item(label(argument), argument.description());
      }
    }
  }

  private static String label(ArgSpec argument) {
    if (argument instanceof OptionSpec option) {
      String value = option.arity().max() > 0 ? " " + option.paramLabel() : "";
      return String.join(", ", option.names()) + value;
    }
    return argument.paramLabel();
  }

  private void item(String label, String... description) {
    paragraph(".TP\n.B", label);
    text(description);
  }

  private void verbatim(String... lines) {
    paragraph(".PP\n.nf", lines);
    macro(".fi");
  }

  private void paragraph(String macro, String... lines) {
    macro(macro);
    text(lines);
  }

  private void macro(String line) {
    roff.append(line).append('\n');
  }

  /** Appends help text, which is a format string, so that roff prints it literally. */
  private void text(String... lines) {
    String.join("\n", lines)
        .replace("%n", "\n")
        .replace("%%", "%")
        .lines()
        .map(line -> line.replace("\\", "\\e").replace("-", "\\-").replace("'", "\\(aq"))
        .forEach(line -> roff.append(line.startsWith(".") ? "\\&" : "").append(line).append('\n'));
  }
}
