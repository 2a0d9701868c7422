package dev.swarmsim.cli.help;

import dev.swarmsim.cli.command.CliCommand;
import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.Simulator;
import dev.swarmsim.cli.input.BuiltInScenarios;
import dev.swarmsim.cli.input.LessonLoader;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue.Entry;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code swarmsim list}: lists lessons, scenarios and the vocabulary of scenario files. */
@picocli.CommandLine.Command(
    header = "Lists lessons, scenarios, or the faults and checks they can use.",
    footer = {
      "  swarmsim list lessons",
      "  swarmsim list faults",
      "  swarmsim list scenarios --in my-scenarios"
    })
public final class ListCommand extends CliCommand {
  @Parameters(
      arity = "0..1",
      paramLabel = "WHAT",
      description = "lessons, scenarios, faults, targets, checks, marks or facts (default: all).")
  private Optional<Topic> topic = Optional.empty();

  @Option(
      names = "--in",
      paramLabel = "DIR",
      description =
          "Directory of the scenarios (default: scenarios if it exists, otherwise the built-in"
              + " ones).")
  private Optional<Path> directory = Optional.empty();

  private final Simulator simulator;
  private final CliContext context;

  public ListCommand(Simulator simulator, CliContext context) {
    this.simulator = simulator;
    this.context = context;
  }

  /** The topics that can be listed. */
  enum Topic {
    LESSONS,
    SCENARIOS,
    FAULTS,
    TARGETS,
    CHECKS,
    MARKS,
    FACTS;

    @Override
    public String toString() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  @Override
  public Integer call() {
    List<Topic> topics = topic.map(List::of).orElse(List.of(Topic.values()));
    for (int i = 0; i < topics.size(); i++) {
      if (topics.size() > 1) {
        print((i == 0 ? "" : "\n") + paint(context).strong(topics.get(i).toString()));
      }
      print(entries(topics.get(i)), topics.size() > 1 ? "  " : "");
    }
    return ExitCode.SUCCESS;
  }

  private List<Entry> entries(Topic topic) {
    return switch (topic) {
      case LESSONS -> LessonLoader.entries(simulator.reader());
      case SCENARIOS ->
          new ScenarioLoader(simulator.reader()).entries(scenarios(), context.command());
      case FAULTS ->
          Stream.concat(
                  ScenarioCatalogue.actions().stream()
                      .map(action -> new Entry(action.name(), action.description())),
                  Stream.of(ClientFault.values())
                      .map(fault ->
                          new Entry(fault.toString(), "for a client of serve: " + fault.effect())))
              .toList();
      case TARGETS -> ScenarioCatalogue.targets();
      case CHECKS -> simulator.checks();
      case MARKS -> ScenarioCatalogue.marks();
      case FACTS -> ScenarioCatalogue.facts();
    };
  }

  private List<Path> scenarios() {
    return directory
        .or(() -> Optional.of(Path.of("scenarios")).filter(Files::isDirectory))
        .map(List::of)
        .orElseGet(() ->
            BuiltInScenarios.names().stream()
                .map(Path::of)
                .filter(ScenarioLoader::isBuiltIn)
                .toList());
  }

  private void print(List<Entry> entries, String indent) {
    int width = entries.stream().mapToInt(entry -> entry.name().length()).max().orElse(0);
    for (Entry entry : entries) {
      String gap = " ".repeat(width - entry.name().length() + 2);
      print((indent + entry.name() + gap + entry.description()).stripTrailing());
    }
  }
}
