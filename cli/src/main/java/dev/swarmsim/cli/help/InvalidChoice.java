package dev.swarmsim.cli.help;

import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;

/**
 * An invalid value for an option or argument that takes an enum constant.
 *
 * @param place the option name and a colon; empty for a positional argument
 * @param word the given value
 * @param words the valid values
 */
record InvalidChoice(String place, String word, List<String> words) {
  InvalidChoice {
    words = List.copyOf(words);
  }

  /** Returns the invalid choice behind a parse error; empty for other kinds of error. */
  static Optional<InvalidChoice> of(ParameterException error) {
    ArgSpec spec = error.getArgSpec();
    if (spec == null || error.getValue() == null) {
      return Optional.empty();
    }
    List<String> words =
        Stream.concat(Stream.of(spec.type()), Arrays.stream(spec.auxiliaryTypes()))
            .filter(Class::isEnum)
            .flatMap(type -> Arrays.stream(type.getEnumConstants()))
            .map(Object::toString)
            .distinct()
            .toList();
    return words.isEmpty()
        ? Optional.empty()
        : Optional.of(new InvalidChoice(place(spec), error.getValue(), words));
  }

  String message() {
    return place + "invalid value \"" + word + "\"; expected one of: " + String.join(", ", words);
  }

  Optional<String> suggestion() {
    return Suggestions.nearest(word, words);
  }

  private static String place(ArgSpec spec) {
    return spec instanceof OptionSpec option ? option.names()[0] + ": " : "";
  }
}
