package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.opts.EnvFile;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Sequence;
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
 * @param unset is asked for an entry without a value whose variable is not set
 */
record ServiceEnvironment(
    Function<String, Optional<String>> files,
    String directory,
    Function<String, Optional<String>> variables,
    Function<String, Optional<String>> unset) {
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
    if (!ComposeValue.text(value).isEmpty()) {
      return value;
    }
    Optional<String> found = ComposeValue.isNull(value) ? valueOfBare(name) : variables.apply(name);
    return found.isPresent() ? Scalar.string(found.get(), value.place()) : value;
  }

  private Optional<String> valueOfBare(String name) {
    return variables.apply(name).or(() -> unset.apply(name));
  }

  private List<String> read(ComposeValue file) throws ComposeException {
    String path = Paths.resolve(directory, ComposeValue.text(file));
    String absolute = Paths.resolve(Paths.HOME, path);
    String text =
        files
            .apply(path)
            .orElseThrow(() ->
                new ComposeException(
                    file.place(), "open " + absolute + ": no such file or directory"));
    try {
      return EnvFile.parse(absolute, text, this::valueOfBare);
    } catch (IllegalArgumentException invalid) {
      throw new ComposeException(file.place(), invalid.getMessage());
    }
  }
}
