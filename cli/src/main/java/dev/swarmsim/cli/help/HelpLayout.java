package dev.swarmsim.cli.help;

import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Lays out the help overview and the help of each command, for a terminal of 80 columns. */
public final class HelpLayout {
  static final int WIDTH = 80;

  private static final String EXAMPLES = "examples";

  /** The examples come before the options. */
  private static final List<String> COMMAND_SECTIONS =
      List.of(
          UsageMessageSpec.SECTION_KEY_HEADER,
          UsageMessageSpec.SECTION_KEY_DESCRIPTION_HEADING,
          UsageMessageSpec.SECTION_KEY_DESCRIPTION,
          EXAMPLES,
          UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
          UsageMessageSpec.SECTION_KEY_SYNOPSIS,
          UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
          UsageMessageSpec.SECTION_KEY_OPTION_LIST);

  private HelpLayout() {}

  /**
   * Applies the layout to the top-level command and its subcommands.
   *
   * @param program the command that starts swarmsim; examples use it so that they can be pasted
   */
  public static void apply(CommandLine root, String program) {
    root.setUsageHelpWidth(WIDTH);
    root.setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF));
    UsageMessageSpec overview = root.getCommandSpec().usageMessage();
    overview
        .sectionKeys(List.of(EXAMPLES))
        .sectionMap()
        .put(EXAMPLES, _ -> Examples.layOut(program, overview.header()));
    for (CommandLine command : root.getSubcommands().values()) {
      UsageMessageSpec usage = command.getCommandSpec().usageMessage();
      usage
          .sectionKeys(COMMAND_SECTIONS)
          .descriptionHeading(usage.description().length == 0 ? "" : "%n")
          .synopsisHeading("%nUsage: ")
          .abbreviateSynopsis(true)
          .sectionMap()
          .put(EXAMPLES, _ -> "\nExamples:\n" + Examples.layOut(program, usage.footer()));
    }
  }
}
