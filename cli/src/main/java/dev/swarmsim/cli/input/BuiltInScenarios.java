package dev.swarmsim.cli.input;

import dev.swarmsim.simulator.campaign.DefaultCampaign;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.JarURLConnection;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.stream.Stream;

/** Scenarios inside the program: the two campaigns, and the build's copy of {@code scenarios/}. */
public final class BuiltInScenarios {
  private static final String DIRECTORY = "/dev/swarmsim/cli/shipped/";
  private static final String SUFFIX = ".yaml";

  private BuiltInScenarios() {}

  /** Returns the YAML source of the scenario with this name, if there is one. */
  public static Optional<String> text(String name) {
    if (DefaultCampaign.NAMES.contains(name)) {
      return DefaultCampaign.named(name);
    }
    if (!name.matches("[a-z0-9-]+")) {
      return Optional.empty();
    }
    try (InputStream in = BuiltInScenarios.class.getResourceAsStream(DIRECTORY + name + SUFFIX)) {
      return in == null
          ? Optional.empty()
          : Optional.of(new String(in.readAllBytes(), StandardCharsets.UTF_8));
    } catch (IOException unreadable) {
      throw new UncheckedIOException(unreadable);
    }
  }

  /** Returns all names, sorted. */
  public static List<String> names() {
    try {
      Stream<String> shipped =
          fileNames().stream()
              .filter(file -> file.endsWith(SUFFIX))
              .map(file -> file.substring(0, file.length() - SUFFIX.length()));
      return Stream.concat(shipped, DefaultCampaign.NAMES.stream()).sorted().toList();
    } catch (IOException | URISyntaxException unreadable) {
      throw new IllegalStateException("cannot list the built-in scenarios", unreadable);
    }
  }

  private static List<String> fileNames() throws IOException, URISyntaxException {
    URL directory = BuiltInScenarios.class.getResource(DIRECTORY);
    if (directory == null) {
      // An IDE may compile without Maven's copy step.
      return List.of();
    }
    if (directory.openConnection() instanceof JarURLConnection connection) {
      connection.setUseCaches(false);
      String prefix = connection.getEntryName();
      try (JarFile jar = connection.getJarFile()) {
        return jar.stream()
            .map(JarEntry::getName)
            .filter(entry -> entry.startsWith(prefix))
            .map(entry -> entry.substring(prefix.length()))
            .toList();
      }
    }
    try (Stream<Path> files = Files.list(Path.of(directory.toURI()))) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}
