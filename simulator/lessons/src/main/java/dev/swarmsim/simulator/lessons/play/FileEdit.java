package dev.swarmsim.simulator.lessons.play;

import dev.swarmsim.simulator.lessons.LessonAction;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The result of changing one line of a file.
 *
 * @param text the whole file afterwards
 * @param excerpt the change with its context; each line begins with "+", "-" or a space
 */
record FileEdit(String text, List<String> excerpt) {
  private static final int CONTEXT_LINES = 2;

  /** Applies an edit to a text; empty if the text lacks the line. */
  static Optional<FileEdit> of(LessonAction.Edit edit, String before) {
    var lines = new ArrayList<>(before.lines().toList());
    int index = 0;
    while (index < lines.size() && !lines.get(index).stripLeading().startsWith(edit.start())) {
      index++;
    }
    if (index == lines.size()) {
      return Optional.empty();
    }
    String found = lines.get(index);
    String indent = found.substring(0, found.length() - found.stripLeading().length());
    int place = edit.removes() ? index : index + 1;
    List<String> added = edit.added().lines().map(line -> indent + line).toList();

    var excerpt = new ArrayList<String>();
    lines.subList(Math.max(0, place - CONTEXT_LINES), place).forEach(one -> excerpt.add(" " + one));
    if (edit.removes()) {
      excerpt.add("-" + lines.remove(index));
    }
    added.forEach(one -> excerpt.add("+" + one));
    lines.stream().skip(place).limit(CONTEXT_LINES).forEach(one -> excerpt.add(" " + one));

    lines.addAll(place, added);
    return Optional.of(new FileEdit(String.join("\n", lines) + "\n", List.copyOf(excerpt)));
  }

  /** Returns the lines that an edit names, as an excerpt that does not need the file. */
  static List<String> outline(LessonAction.Edit edit) {
    var lines = new ArrayList<>(List.of((edit.removes() ? "-" : " ") + edit.start()));
    edit.added().lines().forEach(line -> lines.add("+" + line));
    return lines;
  }
}
