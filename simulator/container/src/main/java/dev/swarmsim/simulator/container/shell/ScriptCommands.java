package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Lists the commands of a script without running it. */
public final class ScriptCommands {
  private ScriptCommands() {}

  /**
   * Returns the words of each simple command. A part that needs expansion is shown as {@code $},
   * and a background job as {@code &}.
   */
  public static Stream<List<String>> of(Script script) {
    return parts(script).flatMap(ScriptCommands::words);
  }

  private static Stream<List<String>> words(ShellCommand command) {
    if (command instanceof ShellCommand.Simple simple && !simple.words().isEmpty()) {
      return Stream.of(simple.words().stream().map(ScriptCommands::text).toList());
    }
    return command instanceof ShellCommand.Background ? Stream.of(List.of("&")) : Stream.empty();
  }

  /** Returns the simple commands, background jobs and {@code for} loops of a script. */
  private static Stream<ShellCommand> parts(Script script) {
    return script.steps().stream().flatMap(step -> parts(step.command()));
  }

  private static Stream<ShellCommand> parts(ShellCommand command) {
    return switch (command) {
      case ShellCommand.Simple simple -> Stream.of(command);
      case ShellCommand.Loop loop -> Stream.concat(parts(loop.condition()), parts(loop.body()));
      case ShellCommand.Redirected redirected -> parts(redirected.command());
      case ShellCommand.Pipe pipe -> Stream.concat(parts(pipe.writer()), parts(pipe.reader()));
      case ShellCommand.Background background -> Stream.of(command);
      case ShellCommand.Each each -> Stream.concat(Stream.of(command), parts(each.body()));
      case ShellCommand.Group group -> parts(group.script());
      case ShellCommand.Choice choice ->
          Stream.concat(
                  choice.branches().stream()
                      .flatMap(branch -> Stream.of(branch.condition(), branch.then())),
                  choice.otherwise().stream())
              .flatMap(ScriptCommands::parts);
    };
  }

  /** Returns whether a script is one command whose words need no expansion. */
  public static boolean isPlain(Script script) {
    return script.steps().size() == 1
        && !script.steps().getFirst().negated()
        && script.steps().getFirst().command() instanceof ShellCommand.Simple simple
        && simple.assignments().isEmpty()
        && simple.words().stream()
            .flatMap(word -> word.parts().stream())
            .allMatch(Word.Literal.class::isInstance);
  }

  private static String text(Word word) {
    return word.parts().stream()
        .map(part -> part instanceof Word.Literal literal ? literal.text() : "$")
        .collect(Collectors.joining());
  }
}
