package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.ArgumentCount;
import dev.swarmsim.simulator.docker.command.CommandContext;
import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Futures;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Prints help for a command, a group or docker itself, in docker's layout. Also handles {@code
 * --help}.
 */
@Command(
    name = "docker help",
    customSynopsis = "docker help [COMMAND]",
    description = "Help about the command")
final class DockerHelpCommand extends Subcommand {
  static final String FLAG = "--help";

  @Override
  public ArgumentCount argumentCount() {
    return ArgumentCount.atLeast(0);
  }

  @Override
  public CompletableFuture<Void> run(CommandContext context) {
    String topic = String.join(" ", arguments());
    CommandLine command = Commands.find(topic);
    context.printText(command == null ? group(topic) : of(command));
    return Futures.done();
  }

  private static String of(CommandLine line) {
    Subcommand command = line.getCommand();
    String text = "Usage:  " + command.usage() + "\n\n" + command.summary() + "\n";
    List<List<String>> options =
        line.getCommandSpec().options().stream()
            .sorted(Comparator.comparing(OptionSpec::longestName))
            .map(option -> List.of(names(option), option.description()[0]))
            .toList();
    return options.isEmpty() ? text : text + "\nOptions:\n" + columns(options);
  }

  private static String names(OptionSpec option) {
    String shortest = option.shortestName();
    String begins = shortest.length() == 2 ? shortest + ", " : "    ";
    return begins
        + option.longestName()
        + (option.arity().max() == 0 ? "" : " " + option.paramLabel());
  }

  /** Help for a command group; the empty name means docker itself. */
  private static String group(String group) {
    String begin = group.isEmpty() ? "" : group + " ";
    SortedMap<String, String> commands = new TreeMap<>();
    for (String name : Commands.names()) {
      Subcommand command = Commands.find(name).getCommand();
      // Skip aliases.
      if (name.startsWith(begin) && command.name().equals("docker " + name)) {
        commands.put(name.substring(begin.length()), command.summary());
      }
    }
    if (commands.isEmpty()) {
      throw DockerException.refusal("docker: unknown help topic: " + group);
    }
    List<List<String>> rows = new ArrayList<>();
    commands.forEach((name, summary) -> rows.add(List.of(name, summary)));
    return "Usage:  docker %sCOMMAND\n\nCommands:\n".formatted(begin)
        + columns(rows)
        + "\nRun 'docker %sCOMMAND --help' for more information on a command.\n".formatted(begin);
  }

  private static String columns(List<List<String>> rows) {
    int width = rows.stream().mapToInt(row -> row.getFirst().length()).max().orElse(0) + 3;
    var text = new StringBuilder();
    for (List<String> row : rows) {
      text.append("  ").append(row.getFirst());
      text.append(" ".repeat(width - row.getFirst().length())).append(row.getLast()).append('\n');
    }
    return text.toString();
  }
}
