package dev.swarmsim.cli.learn;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.command.Version;
import dev.swarmsim.cli.input.BuiltInScenarios;
import dev.swarmsim.cli.output.ReportSink;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.lessons.page.LiveSite;
import dev.swarmsim.simulator.lessons.page.SiteContents;
import dev.swarmsim.simulator.lessons.page.SiteHeader;
import dev.swarmsim.simulator.lessons.page.SiteVersion;
import dev.swarmsim.simulator.report.WebFiles;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Writes a course's website: its pages and, given the compiled simulator, the live page. */
final class SiteWriter {
  private static final String MANUAL = "manual";

  private final Optional<Path> compiled;
  private final SortedMap<String, String> files = new TreeMap<>();

  /**
   * Reads the compiled simulator, so that a wrong directory is reported before the lessons are
   * played.
   *
   * @throws UserErrorException if a file cannot be read
   */
  SiteWriter(Optional<Path> compiled) {
    this.compiled = compiled;
    if (compiled.isPresent()) {
      files.put("simulator.js", read(compiled.get().resolve("simulator.js")));
      files.put(
          "NOTICES.txt",
          read(compiled.get().resolve("NOTICES.txt")) + "\n" + WebFiles.libraryLicence());
    }
  }

  boolean hasManual() {
    return compiled.filter(directory -> Files.isDirectory(directory.resolve(MANUAL))).isPresent();
  }

  void addPage(String name, String html) {
    files.put(name + ".html", html);
  }

  /** Writes all files. Only this method writes, so a lesson's error leaves an old site intact. */
  void write(Path directory, SiteContents contents) throws ScenarioException {
    if (contents.live()) {
      var scenarios = new TreeMap<String, String>();
      for (String name : BuiltInScenarios.names()) {
        scenarios.put(name, BuiltInScenarios.text(name).orElseThrow());
      }
      files.putAll(LiveSite.files(contents, scenarios, Version.build()));
    }
    if (contents.manual()) {
      addManual(directory, contents);
    }
    (contents.live() ? SiteVersion.stamped(files) : files)
        .forEach((path, text) -> ReportSink.write(directory.resolve(path), out -> out.print(text)));
  }

  /** Adds the manual's HTML, scripts and styles to the offline files, and copies the rest. */
  private void addManual(Path directory, SiteContents contents) {
    Path from = compiled.orElseThrow();
    try (Stream<Path> found = Files.walk(from.resolve(MANUAL))) {
      for (Path file : found.filter(Files::isRegularFile).toList()) {
        String path = from.relativize(file).toString().replace('\\', '/');
        if (path.endsWith(".html")) {
          files.put(path, SiteHeader.insert(read(file), path, contents));
        } else if (path.endsWith(".js") || path.endsWith(".css")) {
          files.put(path, read(file));
        } else {
          Files.createDirectories(directory.resolve(path).getParent());
          Files.copy(file, directory.resolve(path), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    } catch (IOException failed) {
      throw ReportSink.error(directory.resolve(MANUAL), IoErrorText.of(failed));
    }
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.USAGE,
          "cannot read \"%s\": %s; scripts/lessons builds the whole site"
              .formatted(file, IoErrorText.of(unreadable)));
    }
  }
}
