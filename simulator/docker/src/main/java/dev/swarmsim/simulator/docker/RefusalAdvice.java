package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;

/** Suggests the command or flag that was meant. Docker does not; errors in scenario files do. */
final class RefusalAdvice {
  private RefusalAdvice() {}

  /** Returns the nearest known command or flag, if the refusal is about an unknown one. */
  static Optional<String> suggest(List<String> args, String refusal) {
    String unknownCommand = "docker: unknown command: docker ";
    if (refusal.startsWith(unknownCommand)) {
      return Suggestions.nearest(refusal.substring(unknownCommand.length()), Commands.names())
          .map(name -> "docker " + name);
    }
    String unknownFlag = "unknown flag: ";
    if (refusal.startsWith(unknownFlag)) {
      return Suggestions.nearest(refusal.substring(unknownFlag.length()), flagsOf(args));
    }
    return Optional.empty();
  }

  private static List<String> flagsOf(List<String> args) {
    List<String> flags = new ArrayList<>();
    for (int depth = 1; depth <= Math.min(2, args.size()); depth++) {
      CommandLine command = Commands.find(String.join(" ", args.subList(0, depth)));
      if (command != null) {
        command.getCommandSpec().options().forEach(option -> flags.addAll(List.of(option.names())));
      }
    }
    return flags;
  }
}
