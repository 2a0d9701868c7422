package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.scenario.FileText;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Reads the manifests that {@code check -f} names. */
final class ManifestInput {
  static final String STANDARD_INPUT = "standard input";

  private static final FileLimit LIMIT = FileLimit.DOCKER_OUTPUT;

  private ManifestInput() {}

  /**
   * Returns the texts of files, directories and standard input, by name.
   *
   * @param opened receives each file before it is read
   */
  static Map<String, String> read(
      List<Path> paths, boolean recursive, CliContext context, Consumer<Path> opened) {
    var texts = new LinkedHashMap<String, String>();
    long size = 0;
    for (Path path : paths) {
      Path reading = path;
      try {
        if (path.toString().equals("-")) {
          texts.putIfAbsent(STANDARD_INPUT, FileText.of(LIMIT.readAll(context.input())));
          continue;
        }
        for (Path file : files(path, recursive)) {
          reading = file;
          opened.accept(file);
          String text = LIMIT.readText(file);
          texts.put(file.toString(), text);
          size += text.length();
          if (size > LIMIT.maxBytes()) {
            throw LIMIT.exceeded();
          }
        }
      } catch (IOException unreadable) {
        throw new UserErrorException(
            ExitCode.USAGE, "cannot read \"" + reading + "\": " + IoErrorText.of(unreadable));
      }
    }
    return texts;
  }

  private static List<Path> files(Path path, boolean recursive) throws IOException {
    if (!Files.isDirectory(path)) {
      return List.of(path);
    }
    AdviceCommand.require(
        !Files.exists(path.resolve("Chart.yaml")),
        "\""
            + path
            + "\" is a chart; use: helm template "
            + DockerCommandLine.quote(path.toString())
            + " | swarmsim check -f -");
    AdviceCommand.require(
        !Files.exists(path.resolve("kustomization.yaml")),
        "\""
            + path
            + "\" has a kustomization; use: kubectl kustomize "
            + DockerCommandLine.quote(path.toString())
            + " | swarmsim check -f -");
    try (Stream<Path> tree = Files.walk(path.resolve("."), recursive ? Integer.MAX_VALUE : 1)) {
      List<Path> files =
          tree.filter(
                  file -> Files.isRegularFile(file) && file.toString().matches(".*\\.(json|ya?ml)"))
              .map(Path::normalize)
              .sorted()
              .toList();
      AdviceCommand.require(
          !files.isEmpty(),
          "\""
              + path
              + "\" has no .yaml, .yml or .json file"
              + (recursive ? "" : "; -R reads its directories too"));
      return files;
    } catch (UncheckedIOException unreadable) {
      throw unreadable.getCause();
    }
  }
}
