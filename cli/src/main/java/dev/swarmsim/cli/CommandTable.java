package dev.swarmsim.cli;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.debug.CauseCommand;
import dev.swarmsim.cli.debug.ExplainCommand;
import dev.swarmsim.cli.debug.InspectCommand;
import dev.swarmsim.cli.debug.ReplayCommand;
import dev.swarmsim.cli.debug.ReportCommand;
import dev.swarmsim.cli.debug.ShrinkCommand;
import dev.swarmsim.cli.debug.StepCommand;
import dev.swarmsim.cli.help.CompletionCommand;
import dev.swarmsim.cli.help.HelpCommand;
import dev.swarmsim.cli.help.ListCommand;
import dev.swarmsim.cli.help.VersionCommand;
import dev.swarmsim.cli.learn.CompareCommand;
import dev.swarmsim.cli.learn.DemoCommand;
import dev.swarmsim.cli.learn.LessonCommand;
import dev.swarmsim.cli.learn.QuorumCommand;
import dev.swarmsim.cli.live.DockerCommand;
import dev.swarmsim.cli.live.FaultCommand;
import dev.swarmsim.cli.live.KubectlCommand;
import dev.swarmsim.cli.live.LiveCommand;
import dev.swarmsim.cli.live.ServeCommand;
import dev.swarmsim.cli.operate.CheckCommand;
import dev.swarmsim.cli.operate.ImportCommand;
import dev.swarmsim.cli.operate.PlanCommand;
import dev.swarmsim.cli.operate.RebalanceCommand;
import dev.swarmsim.cli.operate.RebootsCommand;
import dev.swarmsim.cli.operate.RecoverCommand;
import dev.swarmsim.cli.operate.SafeCommand;
import dev.swarmsim.cli.operate.SurviveCommand;
import dev.swarmsim.cli.operate.SwarmDiffCommand;
import dev.swarmsim.cli.raft.RaftClientCommand;
import dev.swarmsim.cli.raft.RaftNodeCommand;
import dev.swarmsim.cli.raft.WalCommand;
import dev.swarmsim.cli.testing.RunCommand;
import dev.swarmsim.cli.testing.ValidateCommand;
import dev.swarmsim.cli.testing.fuzz.FuzzCommand;
import dev.swarmsim.cli.testing.sweep.SweepCommand;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * All {@code swarmsim} commands. Parsing, {@code help all}, the reference and suggestions follow
 * from the rows.
 */
final class CommandTable {
  private static final String HELP = "help";
  private static final String COMPLETION = "completion";

  /** The commands, in the order of {@code help all}. */
  static final List<Group> GROUPS =
      List.of(
          group(
              "Learn and teach",
              new Row("demo", DemoCommand::new),
              new Row("lesson", LessonCommand::new),
              new Row("compare", CompareCommand::new),
              new Row("quorum", QuorumCommand::new)),
          group(
              "Live swarm or cluster",
              new Row("serve", ServeCommand::new),
              new Row("docker", (_, context) -> new DockerCommand(context)),
              new Row("kubectl", (_, context) -> new KubectlCommand(context)),
              new Row("fault", (_, context) -> new FaultCommand(context)),
              new Row("live", (_, context) -> new LiveCommand(context))),
          group(
              "Replay and debug",
              new Row("explain", ExplainCommand::new),
              new Row("replay", ReplayCommand::new),
              new Row("shrink", ShrinkCommand::new),
              new Row("cause", CauseCommand::new),
              new Row("inspect", InspectCommand::new),
              new Row("step", StepCommand::new),
              new Row("report", ReportCommand::new)),
          group(
              "Test",
              new Row("run", RunCommand::new),
              new Row("fuzz", FuzzCommand::new),
              new Row("sweep", SweepCommand::new),
              new Row("validate", ValidateCommand::new)),
          group(
              "Your own swarm or cluster",
              new Row("import", (_, context) -> new ImportCommand(context)),
              new Row("check", CheckCommand::new),
              new Row("plan", PlanCommand::new),
              new Row("diff", (_, context) -> new SwarmDiffCommand(context)),
              new Row("survive", SurviveCommand::new),
              new Row("safe", SafeCommand::new),
              new Row("reboots", RebootsCommand::new),
              new Row("rebalance", RebalanceCommand::new),
              new Row("recover", RecoverCommand::new)),
          group(
              "Real Raft (not simulated)",
              new Row("raft-node", (_, context) -> new RaftNodeCommand(context)),
              new Row("raft-client", (_, _) -> new RaftClientCommand()),
              new Row("wal", (_, context) -> new WalCommand(context))),
          group(
              "Other",
              new Row("list", ListCommand::new),
              new Row(COMPLETION, (_, _) -> new CompletionCommand()),
              new Row("version", (_, _) -> new VersionCommand()),
              new Row(HELP, (_, _) -> new HelpCommand(namesByHeading()))));

  /** Commands that share a heading in {@code help all}, and a package. */
  record Group(String heading, List<Row> rows) {}

  /** The name of a command and its constructor. */
  record Row(String name, BiFunction<Simulator, CliContext, CliCommand> factory) {}

  private CommandTable() {}

  /**
   * Returns the commands that are needed to execute a command line.
   *
   * <p>picocli reflects on every command it is given, which slows down the start. A command line
   * that starts with a command name therefore gets only that command; help, completion and
   * suggestions need all.
   */
  static List<Row> neededFor(String... arguments) {
    List<Row> all = GROUPS.stream().flatMap(group -> group.rows().stream()).toList();
    if (arguments.length == 0 || arguments[0].equals(HELP) || arguments[0].equals(COMPLETION)) {
      return all;
    }
    return all.stream()
        .filter(row -> row.name().equals(arguments[0]))
        .findFirst()
        .map(List::of)
        .orElse(all);
  }

  /** Returns the names of the commands under each heading, in order. */
  static Map<String, List<String>> namesByHeading() {
    var names = new LinkedHashMap<String, List<String>>();
    GROUPS.forEach(
        group -> names.put(group.heading(), group.rows().stream().map(Row::name).toList()));
    return names;
  }

  private static Group group(String heading, Row... rows) {
    return new Group(heading, List.of(rows));
  }
}
