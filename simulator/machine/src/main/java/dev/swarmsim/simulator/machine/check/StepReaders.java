package dev.swarmsim.simulator.machine.check;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The checks of a Raft group that read steps, selected by the traits of a step. */
public final class StepReaders<C> {
  private record Reader<C>(C check, int traits) {}

  private final List<Reader<C>> readers = new ArrayList<>();

  /** By set of traits; null until first used. */
  private final List<List<C>> selected = new ArrayList<>(Collections.nCopies(StepTrait.SETS, null));

  /** Adds a check, before the first step. */
  public void add(C check, List<StepTrait> reads) {
    int traits = 0;
    for (StepTrait trait : reads) {
      traits |= trait.bitIf(true);
    }
    readers.add(new Reader<>(check, traits));
  }

  /** Returns the checks that read one of these traits, in the order in which they were added. */
  public List<C> of(int traits) {
    List<C> checks = selected.get(traits);
    if (checks == null) {
      checks = new ArrayList<>();
      for (Reader<C> reader : readers) {
        if ((reader.traits() & traits) != 0) {
          checks.add(reader.check());
        }
      }
      selected.set(traits, checks);
    }
    return checks;
  }
}
