package dev.swarmsim.simulator.kube.kubeadm;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads what {@code scripts/kubeadm/record.sh} has written. */
final class LabRecording {
  private static final Pattern COMMAND =
      Pattern.compile("\\[(\\d+)s] (\\w+)(#|, repeated#|:) (.*)");
  private static final Pattern ANSWER = Pattern.compile("  \\[(\\d+)s(?:, exit (\\d+))?] ?(.*)");
  private static final Pattern END = Pattern.compile("\\(exit (\\d+) after (\\d+)s\\)");

  /** A part of a case, whose clock begins at zero. */
  record Part(String title, List<Command> commands) {}

  /** One command, and how it has ended. Of a repeated one, that is the last attempt. */
  static final class Command {
    final String node;
    final String line;
    final boolean repeated;
    final int startSeconds;
    int endSeconds;
    int exitCode;
    String output = "";

    Command(String node, String line, boolean repeated, int startSeconds) {
      this.node = node;
      this.line = line;
      this.repeated = repeated;
      this.startSeconds = startSeconds;
      this.endSeconds = startSeconds;
    }
  }

  private LabRecording() {}

  /** Returns the parts, with their commands in the order of their starts. */
  static List<Part> read(String text) {
    var parts = new ArrayList<Part>();
    for (String line : text.lines().toList()) {
      Matcher command = COMMAND.matcher(line);
      if (line.startsWith("## ")) {
        parts.add(new Part(line.substring(3).replaceFirst(" \\(0s is .*", ""), new ArrayList<>()));
      } else if (command.matches()) {
        parts
            .getLast()
            .commands()
            .add(
                new Command(
                    command.group(2),
                    command.group(4),
                    command.group(3).contains("repeated"),
                    Integer.parseInt(command.group(1))));
      } else if (!parts.isEmpty()
          && !parts.getLast().commands().isEmpty()
          && !line.matches("# .*|.*  # on cp3: .*|THIS STEP FAILED.")) {
        addOutput(parts.getLast().commands().getLast(), line);
      }
    }
    parts.forEach(part -> part.commands().sort(Comparator.comparingInt(one -> one.startSeconds)));
    return parts;
  }

  private static void addOutput(Command command, String line) {
    Matcher answer = ANSWER.matcher(line);
    Matcher end = END.matcher(line);
    if (command.repeated && answer.matches()) {
      command.endSeconds = Integer.parseInt(answer.group(1));
      if (answer.group(2) != null) {
        command.exitCode = Integer.parseInt(answer.group(2));
        command.output = answer.group(3) + "\n";
      }
    } else if (end.matches()) {
      command.exitCode = Integer.parseInt(end.group(1));
      command.endSeconds += Integer.parseInt(end.group(2));
    } else {
      command.output += line + "\n";
    }
  }
}
