package dev.swarmsim.simulator.container.shell;

import java.util.List;

/** A list of commands. */
public record Script(List<Step> steps) {
  public Script {
    steps = List.copyOf(steps);
  }

  /** Operator before a command: {@code ;}, {@code &&} or {@code ||}. */
  enum Joint {
    ALWAYS,
    IF_TRUE,
    IF_FALSE
  }

  /**
   * A command in a list.
   *
   * @param negated whether {@code !} precedes it
   * @param endsLine whether no further command follows in its line of text
   */
  record Step(Joint joint, boolean negated, ShellCommand command, boolean endsLine) {}

  /** Creates a script of one command with literal arguments. */
  public static Script ofWords(List<String> words) {
    return new Script(
        List.of(
            new Step(
                Joint.ALWAYS,
                false,
                new ShellCommand.Simple(List.of(), words.stream().map(Word::literal).toList()),
                true)));
  }
}
