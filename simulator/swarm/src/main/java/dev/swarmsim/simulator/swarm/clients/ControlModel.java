package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.raft.history.Model;

/**
 * Sequential model of a swarm object under control operations. A create needs a free name; an
 * update needs the current version.
 *
 * <p>The swarm also changes objects between control operations, for example to allocate addresses
 * or record node states. Such changes only increase the version. The model therefore tracks the id
 * and a lower bound for the version: an update based on a lower version is stale and must have been
 * rejected.
 */
final class ControlModel implements Model<ControlModel.State, ControlModel.Call, Boolean> {
  /** Known state of the object. */
  sealed interface State {}

  /** Unknown state: the swarm may have created the object itself. */
  record Unknown() implements State {
    @Override
    public String toString() {
      return "anything";
    }
  }

  /** The object does not exist. */
  record Absent() implements State {
    @Override
    public String toString() {
      return "not there";
    }
  }

  /**
   * The object exists.
   *
   * @param id its id; empty if no response contained it
   * @param leastVersion lower bound for its version
   */
  record Present(String id, long leastVersion) implements State {
    @Override
    public String toString() {
      return "version " + leastVersion + (id.isEmpty() ? "" : " of " + id);
    }
  }

  /** A request to change the object. */
  sealed interface Call {}

  /**
   * Creates the object.
   *
   * @param id from the response; empty without one
   * @param version from the response; 0 without one
   */
  record Create(String id, long version) implements Call {
    @Override
    public String toString() {
      return "create" + (version == 0 ? "" : " as version " + version);
    }
  }

  /**
   * Updates the object if it still has the version that the client read.
   *
   * @param version from the response; {@code seenVersion + 1} without one
   */
  record Update(String id, long seenVersion, long version) implements Call {
    @Override
    public String toString() {
      return "update version " + seenVersion + " to " + version;
    }
  }

  /** Removes the object. */
  record Remove(String id) implements Call {
    @Override
    public String toString() {
      return "remove";
    }
  }

  @Override
  public State initial() {
    return new Unknown();
  }

  /** The result is whether the call succeeds. A history of writes contains no rejected calls. */
  @Override
  public Step<State, Boolean> apply(State state, Call call) {
    return switch (call) {
      case Create(var id, var version) ->
          state instanceof Present
              ? new Step<>(state, false)
              : new Step<>(new Present(id, version), true);
      case Update(var id, var seen, var version) ->
          fits(state, id) && least(state) <= seen
              ? new Step<>(new Present(id, version), true)
              : new Step<>(state, false);
      case Remove(var id) ->
          fits(state, id) ? new Step<>(new Absent(), true) : new Step<>(state, false);
    };
  }

  private static boolean fits(State state, String id) {
    return switch (state) {
      case Unknown() -> true;
      case Absent() -> false;
      case Present(var known, var version) -> known.isEmpty() || known.equals(id);
    };
  }

  private static long least(State state) {
    return state instanceof Present there ? there.leastVersion() : 0;
  }
}
