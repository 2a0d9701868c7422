package dev.swarmsim.cli.debug;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.RerunNotice;
import dev.swarmsim.cli.input.RunSelection;
import dev.swarmsim.cli.recording.Session;
import dev.swarmsim.cli.text.DurationConverter;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.simulator.base.text.Suggestions;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.record.RunStepper;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.inspect.NodeReport;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a scenario to a virtual time and prints the state of its nodes. */
@picocli.CommandLine.Command(
    header = "Shows the internal state of the nodes at any time in a run.",
    description = {
      "Prints each node's Raft state, store, agent, disk, links and containers after all events up"
          + " to that time. To move through a run interactively, use swarmsim step."
    },
    footer = {
      "  swarmsim inspect quorum-loss --at 75s  all nodes",
      "  swarmsim inspect quorum-loss --at 75s --node m2  one node",
      "  swarmsim inspect run1 --at 75s --format json  a recorded run",
      "  swarmsim inspect session1 --at 75s  a recorded session",
      "  swarmsim inspect default-campaign --seed 2096 --at 23s  a run found by fuzz"
    })
public final class InspectCommand extends CliCommand {
  /** Output format. */
  public enum OutputFormat {
    /** Human-readable text. */
    TEXT,
    /** Machine-readable JSON. */
    JSON;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Mixin private RunSelection selection;

  @Option(
      names = "--at",
      paramLabel = "TIME",
      converter = DurationConverter.class,
      description = "Virtual time to show, such as 1m30s (default: the end).")
  private Optional<Long> at = Optional.empty();

  @Option(
      names = "--node",
      paramLabel = "NODE",
      description = "Node to show; can be repeated (default: all nodes).")
  private List<String> nodes = List.of();

  @Option(
      names = "--format",
      paramLabel = "FORMAT",
      defaultValue = "text",
      description = "Output format: text or json (default: text).")
  private OutputFormat format;

  private final Simulator simulator;
  private final CliContext context;

  public InspectCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  @Override
  public Integer call() throws ScenarioException {
    Optional<Session> session = selection.session(simulator, at);
    List<NodeReport> pages = session.isPresent() ? ofSession(session.get()) : ofRun();
    switch (format) {
      case TEXT -> text(pages);
      case JSON ->
          Json.pretty(pages.stream().map(NodeReport::tree).toList()).lines().forEach(this::print);
    }
    return ExitCode.SUCCESS;
  }

  private List<NodeReport> ofRun() throws ScenarioException {
    ScenarioSpec scenario = selection.scenario(simulator, this::printError);

    var walk = new RunStepper(scenario, selection.options(), _ -> {});
    List<String> selectedNodes = selectedNodes(walk.nodes());
    RerunNotice notice = selection.notice();
    notice.printOrigin(this::printError);
    walk.toTime(at.orElse(Long.MAX_VALUE));
    walk.endHash().ifPresent(hash -> notice.printComparison(hash, this::printError));
    return selectedNodes.stream().map(walk::report).toList();
  }

  private List<NodeReport> ofSession(Session session) {
    List<String> selectedNodes = selectedNodes(session.scenario().cluster().names());
    WorldStage stage =
        session
            .replay(
                RunOptions.DEFAULT,
                Journal.NONE,
                simulator.reader(),
                context.interrupted(),
                this::printError)
            .cluster();
    return selectedNodes.stream()
        .map(node -> stage.view().report(node, stage.beganNanos()))
        .toList();
  }

  private List<String> selectedNodes(List<String> known) {
    nodes.forEach(node -> requireNode(node, known));
    return nodes.isEmpty() ? known : nodes;
  }

  /**
   * Checks that a node exists.
   *
   * @throws UserErrorException if it does not
   */
  static void requireNode(String node, List<String> known) {
    if (!known.contains(node)) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "unknown node \"%s\"%s; available: %s"
              .formatted(
                  node,
                  Suggestions.nearest(node, known)
                      .map(near -> " (did you mean \"" + near + "\"?)")
                      .orElse(""),
                  String.join(" ", known)));
    }
  }

  private void text(List<NodeReport> pages) {
    var lines = new ArrayList<String>();
    for (NodeReport page : pages) {
      if (!lines.isEmpty()) {
        lines.add("");
      }
      lines.addAll(page.lines());
    }
    lines.forEach(this::print);
  }
}
