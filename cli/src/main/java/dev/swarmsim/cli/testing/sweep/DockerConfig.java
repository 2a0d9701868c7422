package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Docker's configuration for one run. It has the user's plug-ins, no credentials, and one context,
 * which leads to the simulation.
 */
final class DockerConfig {
  private static final String FILE = "config.json";
  private static final String EXTRA_DIRECTORIES = "cliPluginsExtraDirs";
  private static final String CONTEXT = "swarmsim";

  private DockerConfig() {}

  /** Writes the configuration into a directory, given the directory of the user's own. */
  static void write(Path directory, Path original) throws IOException {
    var searched = new ArrayList<>(extraDirectories(original.resolve(FILE)));
    searched.add(original.resolve("cli-plugins").toAbsolutePath().toString());
    Files.createDirectories(directory);
    Files.writeString(
        directory.resolve(FILE),
        Json.compact(Map.of(EXTRA_DIRECTORIES, searched, "currentContext", CONTEXT)));
  }

  /** Lets the context lead to a host. Each start of the program has another. */
  static void writeContext(Path directory, String host) throws IOException {
    // Docker names the directory of a context by the SHA-256 of its name.
    String digest = FileContent.digest(CONTEXT).replace("sha256:", "");
    Files.writeString(
        Files.createDirectories(directory.resolve("contexts", "meta", digest)).resolve("meta.json"),
        Json.compact(
            Map.of(
                "Name", CONTEXT,
                "Metadata", Map.of(),
                "Endpoints", Map.of("docker", Map.of("Host", host)))));
  }

  private static List<String> extraDirectories(Path file) {
    try {
      return JsonView.of(Json.parse(Files.readString(file))).texts(EXTRA_DIRECTORIES);
    } catch (IOException | JsonException missingOrInvalid) {
      return List.of();
    }
  }
}
