package dev.swarmsim.simulator.container.shell;

import java.util.List;
import java.util.Optional;

/** Syntax tree node for one shell command. */
sealed interface ShellCommand {
  /** Assignments, a command's words, or both. */
  record Simple(List<Assignment> assignments, List<Word> words) implements ShellCommand {
    public Simple {
      assignments = List.copyOf(assignments);
      words = List.copyOf(words);
    }
  }

  /** A command with redirections, which apply from left to right. */
  record Redirected(ShellCommand command, List<Redirection> redirections) implements ShellCommand {}

  /** {@code WRITER | READER}. The reader starts when the writer has finished. */
  record Pipe(ShellCommand writer, ShellCommand reader) implements ShellCommand {}

  /**
   * {@code COMMAND &}. Only {@code sleep} and the daemons of a machine can run in the background.
   */
  record Background(ShellCommand command) implements ShellCommand {}

  /** {@code NAME=VALUE}. */
  record Assignment(String name, Word value) {}

  /**
   * A {@code while} or {@code until} loop.
   *
   * @param until whether a true condition ends the loop
   */
  record Loop(Script condition, boolean until, Script body) implements ShellCommand {}

  /** {@code for NAME in WORDS}. */
  record Each(String name, List<Word> words, Script body) implements ShellCommand {
    public Each {
      words = List.copyOf(words);
    }
  }

  /** {@code if}, with its {@code elif}s, and {@code else} if there is one. */
  record Choice(List<Branch> branches, Optional<Script> otherwise) implements ShellCommand {
    public Choice {
      branches = List.copyOf(branches);
    }
  }

  /** A condition and the commands that run if it is true. */
  record Branch(Script condition, Script then) {}

  /**
   * Commands in braces or parentheses.
   *
   * @param subshell whether this is a subshell, in which {@code exit} ends only the group
   */
  record Group(Script script, boolean subshell) implements ShellCommand {}
}
