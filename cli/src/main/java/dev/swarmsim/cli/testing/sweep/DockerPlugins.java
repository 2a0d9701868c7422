package dev.swarmsim.cli.testing.sweep;

import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonException;
import dev.swarmsim.simulator.text.json.JsonView;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Docker configuration with the user's plug-ins, but without credentials or contexts. */
final class DockerPlugins {
  private static final String FILE = "config.json";
  private static final String EXTRA_DIRECTORIES = "cliPluginsExtraDirs";

  private DockerPlugins() {}

  /** Writes the configuration into a directory, given the user's variables. */
  static void configure(Path directory, Map<String, String> user) throws IOException {
    String home = user.getOrDefault("HOME", System.getProperty("user.home"));
    String configured = user.getOrDefault("DOCKER_CONFIG", "");
    Path original = configured.isEmpty() ? Path.of(home, ".docker") : Path.of(configured);
    var searched = new ArrayList<>(extraDirectories(original.resolve(FILE)));
    searched.add(original.resolve("cli-plugins").toAbsolutePath().toString());
    Files.createDirectories(directory);
    Files.writeString(directory.resolve(FILE), Json.compact(Map.of(EXTRA_DIRECTORIES, searched)));
  }

  private static List<String> extraDirectories(Path file) {
    try {
      return JsonView.of(Json.parse(Files.readString(file))).texts(EXTRA_DIRECTORIES);
    } catch (IOException | JsonException missingOrInvalid) {
      return List.of();
    }
  }
}
