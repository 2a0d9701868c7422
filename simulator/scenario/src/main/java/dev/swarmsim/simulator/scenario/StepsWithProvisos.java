package dev.swarmsim.simulator.scenario;

import java.util.AbstractList;
import java.util.List;
import java.util.RandomAccess;

/**
 * The steps of a {@link Scenario}. That record is released and cannot gain a component, so this
 * list carries its {@link Provisos}. They then also survive a copy that a program makes with the
 * record's constructor.
 */
final class StepsWithProvisos extends AbstractList<Step> implements RandomAccess {
  private final List<Step> steps;
  private final Provisos provisos;

  StepsWithProvisos(List<Step> steps, Provisos provisos) {
    this.steps = List.copyOf(steps);
    this.provisos = provisos;
  }

  /** Returns the provisos that a list carries. Any other list has none. */
  static Provisos provisosOf(List<Step> steps) {
    return steps instanceof StepsWithProvisos carrier ? carrier.provisos : Provisos.NONE;
  }

  @Override
  public Step get(int index) {
    return steps.get(index);
  }

  @Override
  public int size() {
    return steps.size();
  }
}
