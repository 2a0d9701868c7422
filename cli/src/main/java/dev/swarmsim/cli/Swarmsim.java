package dev.swarmsim.cli;

import java.io.PrintWriter;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine;
import picocli.CommandLine.Model.UsageMessageSpec;

/** Parses a command line and executes the matching command from {@link CommandTable}. */
public final class Swarmsim {
  private static final int HELP_WIDTH = 100;

  /** In the order of help: what it is, how it is called, examples, then the details. */
  private static final List<String> HELP_SECTIONS =
      List.of(
          UsageMessageSpec.SECTION_KEY_HEADER,
          UsageMessageSpec.SECTION_KEY_FOOTER_HEADING,
          UsageMessageSpec.SECTION_KEY_FOOTER,
          UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING,
          UsageMessageSpec.SECTION_KEY_SYNOPSIS,
          UsageMessageSpec.SECTION_KEY_DESCRIPTION_HEADING,
          UsageMessageSpec.SECTION_KEY_DESCRIPTION,
          UsageMessageSpec.SECTION_KEY_PARAMETER_LIST,
          UsageMessageSpec.SECTION_KEY_OPTION_LIST);

  /** The program's name where somebody is to type it: in an example, and behind a pipe. */
  private static final Pattern TYPED = Pattern.compile("(?<= {2}|\\| )swarmsim(?= )");

  private final Simulator simulator;
  private final Surroundings surroundings;

  /**
   * @param simulator runs the scenarios
   * @param surroundings the terminal and environment of the process
   */
  public Swarmsim(Simulator simulator, Surroundings surroundings) {
    this.simulator = simulator;
    this.surroundings = surroundings;
  }

  /**
   * Executes a command line.
   *
   * @param out receives results
   * @param err receives progress and problems
   * @return one of {@link ExitCode}
   */
  public int execute(PrintWriter out, PrintWriter err, String... arguments) {
    CommandLine line = commandLine();
    line.setOut(out);
    line.setErr(err);
    int exitCode;
    try {
      exitCode = line.execute(arguments);
    } catch (Error failure) {
      // picocli handles only exceptions. An uncaught Error would exit with 1, "check failed".
      exitCode = Failures.ours(failure, err, List.of(arguments));
    }
    out.flush();
    err.flush();
    return exitCode;
  }

  private CommandLine commandLine() {
    var line = new CommandLine(new RootCommand());
    line.addSubcommand(new DemoCommand(simulator, surroundings));
    line.addSubcommand(new RunCommand(simulator, surroundings));
    line.addSubcommand(new FuzzCommand(simulator, surroundings));
    line.addSubcommand(new ReplayCommand(simulator, surroundings));
    line.addSubcommand(new InspectCommand(simulator, surroundings));
    line.addSubcommand(new StepCommand(simulator, surroundings));
    line.addSubcommand(new ExplainCommand(simulator, surroundings));
    line.addSubcommand(new ShrinkCommand(simulator, surroundings));
    line.addSubcommand(new CauseCommand(simulator, surroundings));
    line.addSubcommand(new ReportCommand(simulator, surroundings));
    line.addSubcommand(new QuorumCommand(simulator, surroundings));
    line.addSubcommand(new ValidateCommand(simulator, surroundings));
    line.addSubcommand(new ListCommand(simulator, surroundings));
    line.addSubcommand(new ServeCommand(simulator, surroundings));
    line.addSubcommand(new DockerCommand(surroundings));
    line.addSubcommand(new FaultCommand(surroundings));
    line.addSubcommand(new LiveCommand(surroundings));
    line.addSubcommand(new RaftNodeCommand(surroundings));
    line.addSubcommand(new RaftClientCommand());
    line.addSubcommand(new WalCommand(surroundings));
    line.addSubcommand(new VersionCommand());
    line.addSubcommand(new HelpCommand());
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.setAbbreviatedOptionsAllowed(false);
    // What follows a docker command's first word is docker's, options too.
    line.getSubcommands().get("docker").setStopAtPositional(true);
    line.setUsageHelpWidth(HELP_WIDTH);
    line.setColorScheme(CommandLine.Help.defaultColorScheme(CommandLine.Help.Ansi.OFF));
    line.setParameterExceptionHandler(new UsageMistakes(surroundings.command()));
    line.setExecutionExceptionHandler(new Failures());
    line.setHelpSectionKeys(List.of(UsageMessageSpec.SECTION_KEY_HEADER));
    sayHowToType(line);
    for (CommandLine command : line.getSubcommands().values()) {
      command.setHelpSectionKeys(HELP_SECTIONS);
      UsageMessageSpec usage = command.getCommandSpec().usageMessage();
      usage.footerHeading("%n");
      usage.synopsisHeading("%nUsage: ");
      usage.parameterListHeading("%n");
      sayHowToType(command);
    }
    return line;
  }

  /** Examples begin with what starts the program here, so that they can be copied. */
  private void sayHowToType(CommandLine command) {
    UsageMessageSpec usage = command.getCommandSpec().usageMessage();
    usage.header(typed(usage.header()));
    usage.footer(typed(usage.footer()));
  }

  private String[] typed(String... lines) {
    // The help is a format: a per cent sign in a path stands for itself.
    String command = ShellWords.quote(surroundings.command()).replace("%", "%%");
    return Arrays.stream(lines)
        .map(line -> TYPED.matcher(line).replaceAll(Matcher.quoteReplacement(command)))
        .toArray(String[]::new);
  }
}
