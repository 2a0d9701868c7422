package dev.swarmsim.raft.history;

/**
 * Model of a register with read, write and compare-and-set.
 *
 * @param initial the initial value; use an {@code Optional} as {@code V} if the register can be
 *     empty
 */
public record Register<V>(V initial) implements Model<V, Register.Call<V>, Register.Answer<V>> {
  /** Operation on a register. */
  public sealed interface Call<V> {}

  /** Reads the value. */
  public record Read<V>() implements Call<V> {
    @Override
    public String toString() {
      return "read";
    }
  }

  /** Sets the value. */
  public record Write<V>(V value) implements Call<V> {
    @Override
    public String toString() {
      return "write " + value;
    }
  }

  /** Sets the value if the current one equals {@code expected}. */
  public record CompareAndSet<V>(V expected, V value) implements Call<V> {
    @Override
    public String toString() {
      return "if " + expected + " write " + value;
    }
  }

  /** Response of a register. */
  public sealed interface Answer<V> {}

  /** Result of a read. */
  public record Holds<V>(V value) implements Answer<V> {
    @Override
    public String toString() {
      return String.valueOf(value);
    }
  }

  /** The write succeeded. */
  public record Written<V>() implements Answer<V> {
    @Override
    public String toString() {
      return "written";
    }
  }

  /** The compare-and-set failed. */
  public record NotAsExpected<V>() implements Answer<V> {
    @Override
    public String toString() {
      return "not as expected";
    }
  }

  @Override
  public Step<V, Answer<V>> apply(V state, Call<V> call) {
    return switch (call) {
      case Read<V>() -> new Step<>(state, new Holds<>(state));
      case Write<V>(var value) -> new Step<>(value, new Written<>());
      case CompareAndSet<V>(var expected, var value) ->
          expected.equals(state)
              ? new Step<>(value, new Written<>())
              : new Step<>(state, new NotAsExpected<>());
    };
  }

  @Override
  public boolean onlyReads(Call<V> call, Answer<V> response) {
    return switch (response) {
      case Holds<V> holds -> true;
      case NotAsExpected<V> notAsExpected -> true;
      case Written<V> written -> false;
    };
  }
}
