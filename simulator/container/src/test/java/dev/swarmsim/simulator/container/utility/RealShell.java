package dev.swarmsim.simulator.container.utility;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Runs a line in the real BusyBox, or in bash with GNU's tools, on the generator's files. */
final class RealShell {
  private final Path root;
  private final List<String> command;
  private final String searchPath;
  private int runs;

  private RealShell(Path root, List<String> command, String searchPath) {
    this.root = root;
    this.command = command;
    this.searchPath = searchPath;
  }

  static RealShell bash(Path root) {
    return new RealShell(root, List.of("bash", "--norc"), System.getenv("PATH"));
  }

  static RealShell busyBox(Path root) throws IOException, InterruptedException {
    Path programs = Files.createDirectory(root.resolve("bin"));
    if (new ProcessBuilder("busybox", "--install", "-s", programs.toString()).start().waitFor()
        != 0) {
      throw new IOException("busybox cannot install its programs in " + programs);
    }
    return new RealShell(root, List.of("env", "sh"), programs.toString());
  }

  /** Debian builds BusyBox without printenv, which the image has. */
  boolean hasProgramsOf(String line) {
    return command.contains("bash") || !line.contains("printenv");
  }

  LineResult run(String line) {
    try {
      Path directory = Files.createDirectories(root.resolve(++runs + "/lines")).toRealPath();
      furnish(directory);
      Path out = root.resolve("out");
      Path err = root.resolve("err");
      var words = new ArrayList<>(List.of("timeout", "3", "env", "PATH=" + searchPath));
      words.addAll(command);
      words.addAll(List.of("-c", line));
      var process = new ProcessBuilder(words).directory(directory.toFile());
      process.environment().keySet().retainAll(List.of("PATH"));
      process.environment().putAll(Map.of("HOME", directory.toString(), "LANG", "C.UTF-8"));
      process.redirectInput(new File("/dev/null"));
      int status =
          process.redirectOutput(out.toFile()).redirectError(err.toFile()).start().waitFor();
      return LineResult.of(
          status,
          text(out).replace(directory.toString(), LineResult.DIRECTORY),
          text(err).replace(root + "/bin/", ""),
          files(directory));
    } catch (IOException failed) {
      throw new UncheckedIOException(failed);
    } catch (InterruptedException interrupted) {
      throw new IllegalStateException(interrupted);
    }
  }

  private static void furnish(Path directory) throws IOException {
    long seconds = Instant.parse("2020-01-01T00:00:00Z").getEpochSecond();
    Files.setLastModifiedTime(directory.getParent(), FileTime.from(Instant.ofEpochSecond(seconds)));
    for (Map.Entry<String, String> file : LineGenerator.FILES) {
      Path path = directory.resolve(file.getKey());
      if (file.getKey().endsWith("/")) {
        Files.createDirectory(path);
      } else {
        Files.writeString(path, file.getValue());
      }
      FileTime time = FileTime.from(Instant.ofEpochSecond(++seconds));
      Files.setLastModifiedTime(path, time);
      Files.setLastModifiedTime(path.getParent(), time);
    }
  }

  private static Map<String, String> files(Path directory) throws IOException {
    var files = new TreeMap<String, String>();
    try (Stream<Path> all = Files.walk(directory)) {
      for (Path path : all.skip(1).toList()) {
        String name = LineResult.DIRECTORY + "/" + directory.relativize(path);
        boolean isDirectory = Files.isDirectory(path);
        files.put(isDirectory ? name + "/" : name, isDirectory ? "" : text(path));
      }
    }
    return files;
  }

  private static String text(Path file) throws IOException {
    return new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
  }
}
