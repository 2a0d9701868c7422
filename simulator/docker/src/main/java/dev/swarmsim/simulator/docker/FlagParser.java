package dev.swarmsim.simulator.docker;

import dev.swarmsim.simulator.docker.command.DockerException;
import dev.swarmsim.simulator.docker.command.Subcommand;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Parses flags with picocli, using docker's rules and error messages. */
final class FlagParser {
  /** Docker's exit code for flags it cannot read. */
  private static final int BAD_FLAGS = 125;

  private FlagParser() {}

  /**
   * @throws DockerException if a flag is unknown, lacks its value or has one that cannot be read
   */
  static void parse(CommandLine line, Subcommand command, List<String> words) {
    line.setStopAtPositional(command.flagsEndAtFirstArgument())
        .setExpandAtFiles(false)
        .setInterpolateVariables(false)
        .setOverwrittenOptionsAllowed(true)
        .setAllowOptionsAsOptionParameters(true)
        .setTrimQuotes(false);
    try {
      List<OptionSpec> given = line.parseArgs(words.toArray(String[]::new)).matchedOptions();
      command.given(given.stream().map(OptionSpec::longestName).toList());
    } catch (UnmatchedArgumentException unmatched) {
      throw unknown(command, unmatched.getUnmatched().getFirst());
    } catch (MissingParameterException valueMissing) {
      throw bad(command, "flag needs an argument: " + lastFlag(words));
    } catch (ParameterException invalid) {
      throw bad(command, complaint(invalid))
          .because(Optional.ofNullable(invalid.getCause()).stream().toList());
    }
  }

  private static DockerException unknown(Subcommand command, String word) {
    String flag = word.startsWith("--") ? word.split("=", 2)[0] : word.substring(0, 2);
    if (UnsimulatedFlags.has(command.name(), flag)) {
      return DockerException.notSimulated(flag);
    }
    return flag.startsWith("--")
        ? bad(command, "unknown flag: " + flag)
        : bad(command, "unknown shorthand flag: '" + flag.substring(1, 2) + "' in " + word);
  }

  /** Only the last word can lack its value: any word after a flag would have been taken for it. */
  private static String lastFlag(List<String> words) {
    String word = words.getLast();
    return word.startsWith("--") ? word : "'" + word.substring(word.length() - 1) + "' in " + word;
  }

  private static String complaint(ParameterException invalid) {
    Throwable cause = invalid.getCause();
    String reason = cause == null ? invalid.getMessage() : cause.getMessage();
    return "invalid argument \"%s\" for \"%s\" flag: %s"
        .formatted(invalid.getValue(), flag(invalid), reason);
  }

  private static String flag(ParameterException failure) {
    if (failure.getArgSpec() instanceof OptionSpec option) {
      return String.join(", ", option.names());
    }
    return "";
  }

  private static DockerException bad(Subcommand command, String complaint) {
    if (command.name().startsWith("docker compose")) {
      return DockerException.refusal(complaint);
    }
    return new DockerException(
        BAD_FLAGS,
        "%s\n\nUsage:  %s\n\nRun '%s --help' for more information"
            .formatted(complaint, command.usage(), command.name()));
  }
}
