package dev.swarmsim.simulator.kube.imported;

import dev.swarmsim.simulator.base.text.Prose;
import java.util.Collection;
import java.util.List;

/** Formats the notes of an import. */
final class NoteText {

  private NoteText() {}

  /** Adds a note with the first few names in place of its {@code %s}, unless there are none. */
  static void add(List<String> notes, String note, Collection<String> names) {
    if (!names.isEmpty()) {
      notes.add(note.replace("%s", Prose.list(names)));
    }
  }
}
