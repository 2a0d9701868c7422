package dev.swarmsim.server.session;

import dev.swarmsim.server.live.LiveWorld;
import dev.swarmsim.simulator.run.Observer;
import java.io.Closeable;

/** A journal that outlasts its world. It must also be registered as an observer of that world. */
public interface StoredJournal extends Journal, Observer, Closeable {
  /** Records the end of a world that is about to be closed. */
  void end(LiveWorld world);
}
