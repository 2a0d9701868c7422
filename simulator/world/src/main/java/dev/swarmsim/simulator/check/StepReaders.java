package dev.swarmsim.simulator.check;

import java.util.ArrayList;
import java.util.List;

/** The step checks of a Raft group, selected by the kinds of a step. */
final class StepReaders {
  private record Reader(StepCheck check, int kinds) {}

  private final List<Reader> readers = new ArrayList<>();

  /** By set of kinds; filled on first use. */
  private final StepCheck[][] selected = new StepCheck[StepKind.SETS][];

  /** Adds a check, before the first step. */
  void add(StepCheck check) {
    int kinds = 0;
    for (StepKind kind : check.readsSteps()) {
      kinds |= kind.bitIf(true);
    }
    readers.add(new Reader(check, kinds));
  }

  /** Returns the checks that read one of these kinds, in the order in which they were added. */
  StepCheck[] of(int kinds) {
    if (selected[kinds] == null) {
      var checks = new ArrayList<StepCheck>();
      for (Reader reader : readers) {
        if ((reader.kinds() & kinds) != 0) {
          checks.add(reader.check());
        }
      }
      selected[kinds] = checks.toArray(new StepCheck[0]);
    }
    return selected[kinds];
  }
}
