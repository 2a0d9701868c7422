package dev.swarmsim.cli.testing.answers;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.cli.command.UserErrorException;
import dev.swarmsim.cli.input.ScenarioLink;
import dev.swarmsim.cli.input.ScenarioLoader;
import dev.swarmsim.cli.text.IoErrorText;
import dev.swarmsim.simulator.scenario.FileLimit;
import dev.swarmsim.simulator.text.Prose;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the answers in a list, in a table that a spreadsheet has saved, or in a directory. */
final class AnswerFiles {
  /**
   * Something that a student has handed in.
   *
   * @param place its file and line
   * @param label the text beside the link, which is usually a name; may be empty
   * @param link reads it, or throws {@link IllegalArgumentException} with the reason
   */
  record HandedIn(String place, String label, Supplier<ScenarioLink> link) {}

  /** A link with its address, which ends at a separator of a table or at a quote. */
  private static final Pattern LINK =
      Pattern.compile(
          "(?i)(?<![^\\s,;\"'<>()\\[\\]|])[^\\s,;\"'<>()\\[\\]|]*?(?:"
              + ScenarioLink.START.pattern().replace("^", "(?<![\\w&?-])")
              + ")"
              + ScenarioLink.REST.pattern());

  /** A line in which a mail program has continued a link, perhaps in a quoted reply. */
  private static final Pattern CONTINUED =
      Pattern.compile("[>\\s]*+(" + ScenarioLink.REST.pattern() + ")\\W*");

  private static final int MAX_WRAPPED_LINES = 2_000;

  private AnswerFiles() {}

  /**
   * @throws UserErrorException if the path cannot be read, or has no answer
   */
  static List<HandedIn> read(Path path) {
    try {
      List<HandedIn> found = Files.isDirectory(path) ? inDirectory(path) : inFile(path, true);
      if (found.isEmpty()) {
        throw new UserErrorException(
            ExitCode.USAGE,
            "\"%s\" has no link; give a text or CSV file with a link in each line, or a directory"
                .formatted(path));
      }
      return found;
    } catch (IOException unreadable) {
      throw new UserErrorException(
          ExitCode.USAGE, "cannot read \"%s\": %s".formatted(path, IoErrorText.of(unreadable)));
    }
  }

  /** A learning platform exports a file or a directory for each student. */
  private static List<HandedIn> inDirectory(Path directory) throws IOException {
    var found = new ArrayList<HandedIn>();
    try (Stream<Path> files = Files.walk(directory, 2)) {
      for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
        String name = directory.relativize(file).toString();
        if (file.getFileName().toString().startsWith(".")) {
          continue;
        }
        try {
          List<HandedIn> own = inFile(file, false);
          own.forEach(one -> found.add(new HandedIn(one.place(), name, one.link())));
          if (own.isEmpty()) {
            found.add(unreadable(file.toString(), name, "this file has no link as plain text"));
          }
        } catch (IOException broken) {
          found.add(unreadable(file.toString(), name, IoErrorText.of(broken)));
        }
      }
    }
    return found;
  }

  /**
   * @param isList whether a line without a link stands for a student, except a title in the first
   */
  private static List<HandedIn> inFile(Path file, boolean isList) throws IOException {
    String text = text(file);
    if (ScenarioLoader.isYaml(file)) {
      var downloaded = new ScenarioLink(text, Optional.empty(), Optional.empty());
      return List.of(new HandedIn(file.toString(), "", () -> downloaded));
    }
    List<String> lines = text.lines().toList();
    var found = new ArrayList<HandedIn>();
    boolean hasLink = false;
    boolean isFirst = true;
    for (int index = 0; index < lines.size(); index++) {
      String line = lines.get(index);
      String place = file + ":" + (index + 1);
      List<String> links = linksIn(line);
      String label = label(links.stream().reduce(line, (rest, link) -> rest.replace(link, " ")));
      for (String link : links) {
        List<String> parts = wrapped(link, lines.subList(index + 1, lines.size()));
        index += parts.size() - 1;
        found.add(new HandedIn(place, label, () -> ScenarioLink.read(String.join("", parts))));
        hasLink = true;
      }
      if (links.isEmpty() && isList && !isFirst && !label.isEmpty()) {
        found.add(unreadable(place, label, "this line has no link"));
      }
      isFirst &= line.isBlank();
    }
    return hasLink ? found : List.of();
  }

  private static List<String> linksIn(String line) {
    // An HTML file has each link twice: as the target, and as its text.
    return LINK.matcher(line).results().map(found -> found.group()).distinct().toList();
  }

  /** Excel saves CSV in the code page of Windows, in which the links are still ASCII. */
  private static String text(Path file) throws IOException {
    String text = FileLimit.SCENARIO.readText(file);
    return text.contains("\ufffd")
        ? new String(FileLimit.SCENARIO.read(file), Charset.forName("windows-1252"))
        : text;
  }

  /** Returns a link with the following lines that make it whole; alone if none does. */
  private static List<String> wrapped(String link, List<String> following) {
    var parts = new ArrayList<>(List.of(link));
    while (!isWhole(String.join("", parts))) {
      boolean hasMore = parts.size() <= Math.min(following.size(), MAX_WRAPPED_LINES);
      Matcher next = CONTINUED.matcher(hasMore ? following.get(parts.size() - 1) : "");
      if (!next.matches() || next.group(1).isEmpty()) {
        return List.of(link);
      }
      parts.add(next.group(1));
    }
    return parts;
  }

  private static boolean isWhole(String link) {
    try {
      return !ScenarioLink.read(link).scenario().isEmpty();
    } catch (IllegalArgumentException damaged) {
      return false;
    }
  }

  private static String label(String cells) {
    return Prose.oneLine(cells.replaceAll("[\",;|<>()\\[\\]]", " "))
        .replaceAll("^[\\p{Punct} ]+|[.:\\s-]+$", "");
  }

  private static HandedIn unreadable(String place, String label, String why) {
    return new HandedIn(
        place,
        label,
        () -> {
          throw new IllegalArgumentException(why);
        });
  }
}
