package dev.swarmsim.simulator.world;

import dev.swarmsim.simulator.run.Observer;
import dev.swarmsim.simulator.run.ObserverList;
import java.util.List;

/**
 * All observers of a {@link World} as one.
 *
 * @deprecated use {@link Observer}
 */
@Deprecated
public final class Onlookers extends ObserverList {
  Onlookers(Observer all) {
    super(List.of(all));
  }
}
