package dev.swarmsim.simulator.run.history;

import dev.swarmsim.raft.history.Model;
import dev.swarmsim.simulator.scenario.Step;
import java.util.Optional;

/**
 * Sequential model of a config as clients see it: create, get, compare-and-set and remove. Every
 * write has a unique value, so a value identifies a version.
 */
public final class ObjectModel
    implements Model<ObjectModel.Seen, ObjectModel.Call, ObjectModel.Response> {
  /**
   * State of an existing object.
   *
   * @param initialValue its initial value, which distinguishes it from earlier and later objects
   *     with the same name
   * @param value its current value
   */
  public record Held(String initialValue, String value) {
    @Override
    public String toString() {
      return value;
    }
  }

  /** A client request. */
  public sealed interface Call {}

  /** Reads the object. */
  public record Get() implements Call {
    @Override
    public String toString() {
      return "get";
    }
  }

  /** Creates the object with a value. */
  public record Create(String value) implements Call {
    @Override
    public String toString() {
      return "create " + value;
    }
  }

  /** Sets the value if the object is unchanged since it was read. */
  public record Replace(Held seen, String value) implements Call {
    @Override
    public String toString() {
      return seen + " -> " + value;
    }
  }

  /** Removes the object unless it has been recreated since it was read. */
  public record Remove(String initialValue) implements Call {
    @Override
    public String toString() {
      return "remove the one of " + initialValue;
    }
  }

  /** Response to a request. */
  public sealed interface Response {}

  /** Result of a read; empty if the object does not exist. */
  public record Seen(Optional<Held> held) implements Response {
    @Override
    public String toString() {
      return held.map(Held::toString).orElse("nothing there");
    }
  }

  /** The write succeeded. */
  public record Done() implements Response {
    @Override
    public String toString() {
      return "done";
    }
  }

  /** The object is not in the expected state. */
  public record Rejected() implements Response {
    @Override
    public String toString() {
      return "refused";
    }
  }

  @Override
  public Seen initial() {
    return new Seen(Optional.empty());
  }

  @Override
  public Step<Seen, Response> apply(Seen state, Call call) {
    Optional<Held> held = state.held();
    return switch (call) {
      case Get() -> new Step<>(state, state);
      case Create(var value) -> done(state, held.isEmpty(), Optional.of(new Held(value, value)));
      case Replace(var seen, var value) ->
          done(
              state,
              held.equals(Optional.of(seen)),
              Optional.of(new Held(seen.initialValue(), value)));
      case Remove(var initialValue) ->
          done(
              state,
              held.filter(it -> it.initialValue().equals(initialValue)).isPresent(),
              Optional.empty());
    };
  }

  private static Step<Seen, Response> done(Seen state, boolean can, Optional<Held> next) {
    return can ? new Step<>(new Seen(next), new Done()) : new Step<>(state, new Rejected());
  }

  @Override
  public boolean onlyReads(Call call, Response response) {
    return switch (response) {
      case Seen seen -> true;
      case Rejected rejected -> true;
      case Done done -> false;
    };
  }
}
