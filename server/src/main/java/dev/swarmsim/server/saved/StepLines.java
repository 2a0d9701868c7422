package dev.swarmsim.server.saved;

import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.simulator.scenario.ScenarioFiles;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * Rewrites command lines for steps, and collects their files. A step's command has one line, reads
 * {@code $NAME} as a saved output, and shares its files with all other steps.
 */
final class StepLines {
  private static final Pattern VARIABLE = Pattern.compile("\\$(?=[A-Z])");
  private static final Pattern LINE_BREAK = Pattern.compile("\\R");
  private static final Pattern STANDARD_INPUT =
      Pattern.compile("(-[cf]=?|--compose-file=|--filename=)?-");

  private final NavigableMap<String, String> files = new TreeMap<>();
  private final Omissions omissions;
  private int inputs;

  StepLines(Omissions omissions) {
    this.omissions = omissions;
  }

  ScenarioFiles files() {
    return new ScenarioFiles(files, Optional.empty());
  }

  /** Adds a file that a line of the shell has read beside the scenario. */
  void addFile(String path, String content) {
    files.put(path, content);
  }

  /** Returns the line for a step, which is the command's own if that is possible. */
  String of(ClientCommand command) {
    List<String> typed = DockerCommandLine.parse(command.line());
    var words = new ArrayList<>(typed);
    addFiles(command.files(), words);
    moveInputToFile(words);
    if (words.equals(typed)
        && !VARIABLE.matcher(command.line()).find()
        && !LINE_BREAK.matcher(command.line()).find()) {
      return command.line();
    }

    String line = DockerCommandLine.ofStep(words);
    if (LINE_BREAK.matcher(line).find()) {
      omissions.add("the line breaks inside an argument, which are now spaces");
    }
    return LINE_BREAK.matcher(line).replaceAll(" ");
  }

  /**
   * If a file has changed since an earlier command, all of this command's go to a new directory.
   */
  private void addFiles(Map<String, String> read, List<String> words) {
    String directory = "";
    for (int version = 2; conflicts(read, directory); version++) {
      directory = "v" + version + "/";
    }
    for (Map.Entry<String, String> file : read.entrySet()) {
      files.put(moved(file.getKey(), directory), file.getValue());
    }
    for (int i = 0; i < words.size() && !directory.isEmpty(); i++) {
      String word = words.get(i);
      int start = word.lastIndexOf('=') + 1;
      String path = word.substring(start).replaceAll("^\\./|/$", "");
      if (path.equals(".")) {
        words.set(i, word.substring(0, start) + directory);
      } else if (!path.isEmpty()
          && read.keySet().stream().anyMatch(file -> (file + "/").startsWith(path + "/"))) {
        words.set(i, word.substring(0, start) + moved(path, directory));
      }
    }
  }

  private boolean conflicts(Map<String, String> read, String directory) {
    return read.entrySet().stream()
        .anyMatch(file ->
            !file.getValue()
                .equals(files.getOrDefault(moved(file.getKey(), directory), file.getValue())));
  }

  private static String moved(String path, String directory) {
    return directory.isEmpty() ? path : directory + path.replaceFirst("^(/|\\.\\./)+", "");
  }

  /** Replaces standard input of several lines by a file, if the command takes one in its place. */
  private void moveInputToFile(List<String> words) {
    int sign = words.size() - 2;
    if (sign < 0 || !words.get(sign).equals("<<<") || !LINE_BREAK.matcher(words.getLast()).find()) {
      return;
    }
    for (int i = 0; i < sign; i++) {
      if (STANDARD_INPUT.matcher(words.get(i)).matches()) {
        inputs++;
        String name = "input-" + inputs;
        // In place of its input, docker build takes the directory of a Dockerfile.
        files.put(
            words.subList(0, 2).contains("build") ? name + "/Dockerfile" : name,
            words.removeLast());
        words.removeLast();
        words.set(i, words.get(i).replaceFirst("-$", name));
        return;
      }
    }
    // A password or a key is read without its line end.
    words.add(words.removeLast().stripTrailing());
  }
}
