package dev.swarmsim.simulator.stack;

import dev.swarmsim.simulator.opts.EnvFile;
import dev.swarmsim.simulator.stack.ComposeValue.Mapping;
import dev.swarmsim.simulator.stack.ComposeValue.Scalar;
import dev.swarmsim.simulator.stack.ComposeValue.Sequence;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Combines a service's {@code env_file} and {@code environment} (docker/cli, loader).
 *
 * @param directory the directory that file names are relative to
 * @param variables the user's environment, which fills in missing and empty values
 */
record ServiceEnvironment(
    Function<String, Optional<String>> files,
    String directory,
    Function<String, Optional<String>> variables) {
  /** Returns the variables of a normalized service; one without any value is null. */
  Mapping resolve(Mapping service) throws ComposeException {
    Map<String, ComposeValue> all = new LinkedHashMap<>();
    for (ComposeValue file : service.items("env_file")) {
      all.putAll(Canonical.pairs(Sequence.ofStrings(read(file), file.place()), "=").entries());
    }
    all.putAll(service.mapping("environment").entries());
    all.replaceAll(this::fill);
    return new Mapping(all, service.place());
  }

  private ComposeValue fill(String name, ComposeValue value) {
    return ComposeValue.text(value).isEmpty()
        ? variables
            .apply(name)
            .<ComposeValue>map(text -> Scalar.string(text, value.place()))
            .orElse(value)
        : value;
  }

  private List<String> read(ComposeValue file) throws ComposeException {
    String path = Paths.resolve(directory, ComposeValue.text(file));
    String absolute = Paths.resolve(Paths.HOME, path);
    String text =
        files
            .apply(path)
            .orElseThrow(
                () ->
                    new ComposeException(
                        file.place(), "open " + absolute + ": no such file or directory"));
    try {
      return EnvFile.parse(absolute, text, variables);
    } catch (IllegalArgumentException invalid) {
      throw new ComposeException(file.place(), invalid.getMessage());
    }
  }
}
