package dev.swarmsim.cli;

import dev.swarmsim.cli.text.ShellQuoting;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out the help overview and the help of each command. */
final class HelpLayout {
  private static final int WIDTH = 100;

  private static final List<String> OVERVIEW_SECTIONS =
      List.of(
          UsageMessageSpec.SECTION_KEY_HEADER,
          UsageMessageSpec.SECTION_KEY_COMMAND_LIST,
          UsageMessageSpec.SECTION_KEY_FOOTER);

  /** The footer holds the examples, which come before the options. */
  private static final List<String> COMMAND_SECTIONS =
      List.of(
          UsageMessageSpec.SECTION_KEY_HEADER,
          UsageMessageSpec.SECTION_KEY_DESCRIPTION_HEADING,
          UsageMessageSpec.SECTION_KEY_DESCRIPTION,
          UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
          UsageMessageSpec.SECTION_KEY_FOOTER,
          UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
          UsageMessageSpec.SECTION_KEY_SYNOPSIS,
          UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
          UsageMessageSpec.SECTION_KEY_OPTION_LIST);

  /** Matches the program name at the start of an example or after a pipe. */
  private static final Pattern PROGRAM = Pattern.compile("(?<= {2}|\\| )swarmsim(?= )");

  private HelpLayout() {}

  /**
   * Applies the layout to the top-level command and its subcommands.
   *
   * @param program the command that starts swarmsim; examples use it so that they can be pasted
   */
  static void apply(CommandLine root, String program) {
    root.setUsageHelpWidth(WIDTH);
    root.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
    UsageMessageSpec overview = root.getCommandSpec().usageMessage();
    overview
        .sectionKeys(OVERVIEW_SECTIONS)
        .header(withProgram(program, overview.header()))
        .footer(withProgram(program, overview.footer()));
    overview.sectionMap().put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commandList(root));
    for (CommandLine command : root.getSubcommands().values()) {
      UsageMessageSpec usage = command.getCommandSpec().usageMessage();
      usage
          .sectionKeys(COMMAND_SECTIONS)
          .descriptionHeading(usage.description().length == 0 ? "" : "%n")
          .footerHeading("%nExamples:%n")
          .footer(withProgram(program, usage.footer()))
          .synopsisHeading("%nUsage: ")
          .abbreviateSynopsis(true);
    }
  }

  private static String commandList(CommandLine root) {
    var text = new StringBuilder();
    for (CommandTable.Group group : CommandTable.GROUPS) {
      text.append(group.heading()).append(":\n");
      for (CommandTable.Row row : group.rows()) {
        CommandLine command = root.getSubcommands().get(row.name());
        String summary = String.join(" ", command.getCommandSpec().usageMessage().header());
        text.append("  %-12s %s\n".formatted(row.name(), summary));
      }
    }
    return text.toString();
  }

  private static String[] withProgram(String program, String... lines) {
    // picocli treats help text as a format string, so a percent sign in the path must be escaped.
    String replacement = Matcher.quoteReplacement(ShellQuoting.quote(program).replace("%", "%%"));
    return Arrays.stream(lines)
        .map(line -> PROGRAM.matcher(line).replaceAll(replacement))
        .toArray(String[]::new);
  }
}
