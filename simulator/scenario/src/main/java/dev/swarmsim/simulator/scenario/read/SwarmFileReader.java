package dev.swarmsim.simulator.scenario.read;

import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.ImportedCluster;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.yaml.input.Problems;
import dev.swarmsim.simulator.scenario.yaml.input.Scalars;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;
import org.snakeyaml.engine.v2.nodes.Node;
import org.snakeyaml.engine.v2.nodes.ScalarNode;

/**
 * Reads the swarm file that {@code cluster: {from: FILE}} names or that {@code imported:} holds.
 */
record SwarmFileReader(
    ImportedCluster.Parser parser,
    Optional<Path> directory,
    Optional<Node> embedded,
    Problems problems) {

  private static final Pattern FORMAT = Pattern.compile("\"format\"\\s*:\\s*\"swarmsim \\w+ ");
  private static final Pattern JSON = Pattern.compile("\\s*+\\{");
  private static final int MAX_NAME_LENGTH = 63;

  /** Returns whether a text is a swarm file rather than a scenario. */
  static boolean isSwarmFile(String file, String text) {
    return FileLimit.isImported(file)
        || (JSON.matcher(text).lookingAt() && FORMAT.matcher(text).find());
  }

  /** Reads a swarm file as a scenario without steps, named after the file. */
  static ScenarioSpec scenario(ImportedCluster.Parser parser, String file, String text)
      throws ScenarioException {
    String name =
        file.replaceFirst(".*[/\\\\]", "")
            .replaceFirst("\\.\\w+$", "")
            .toLowerCase(Locale.ROOT)
            .replaceAll("[^a-z0-9]+", "-")
            .replaceAll("^-|-$", "");
    try {
      return parser
          .parse(text)
          .spec(name.isEmpty() || name.length() > MAX_NAME_LENGTH ? EmbeddedSwarm.KEY : name);
    } catch (IllegalArgumentException invalid) {
      var problems = new Problems(file, text);
      problems.add(1, 1, 1, invalid.getMessage(), Optional.empty());
      throw problems.exception();
    }
  }

  Optional<ImportedCluster> read(Node from) {
    var scalars = new Scalars(problems);
    Optional<String> path = scalars.text(from, "from");
    if (path.isEmpty()) {
      return Optional.empty();
    }
    try {
      return Optional.of(parser.parse(text(path.get())));
    } catch (NoSuchFileException missing) {
      problems.add(
          from, "no such file \"%s\"; swarmsim import writes one".formatted(missing.getFile()));
    } catch (IOException | IllegalArgumentException invalid) {
      problems.add(from, "cannot read \"%s\": %s".formatted(path.get(), invalid.getMessage()));
    }
    return Optional.empty();
  }

  private String text(String path) throws IOException {
    if (path.equals(EmbeddedSwarm.KEY) && embedded.orElse(null) instanceof ScalarNode scalar) {
      return EmbeddedSwarm.unpack(scalar.getValue());
    }
    Path base =
        directory.orElseThrow(
            () -> new IOException("only a scenario that is read from a file can name other files"));
    Path file = base.resolve(path);
    String text = FileLimit.ofImported(file).readText(file);
    if (!EmbeddedSwarm.fits(text)) {
      throw new IOException(EmbeddedSwarm.TOO_LARGE);
    }
    return text;
  }
}
