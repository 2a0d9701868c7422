package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.history.Recorder;
import dev.swarmsim.raft.history.Register;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;

/**
 * A client of a {@link SimulatedStore}, one request after the other. It reads at any member; a
 * write that comes to nothing it repeats, within its session, at whichever member may lead.
 */
final class StoreClient {
  private static final long MILLI = 1_000_000L;
  private static final long THINKS_NANOS = 30 * MILLI;
  private static final long WAITS_NANOS = 700 * MILLI;
  private static final long ATTEMPT_GAP_NANOS = 50 * MILLI;
  private static final int MAX_ATTEMPTS = 8;
  private static final int KEYS = 3;

  private final SimulatedStore store;
  private final Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>>
      recorder;
  private final int number;
  private final long untilNanos;
  private final RandomGenerator random;
  private final SortedMap<String, String> seen = new TreeMap<>();
  private int asks;
  private long session;
  private long sequence;
  private int writes;
  private int finished;

  StoreClient(
      SimulatedStore store,
      Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>> recorder,
      int number,
      long untilNanos) {
    this.store = store;
    this.recorder = recorder;
    this.number = number;
    this.untilNanos = untilNanos;
    this.random = store.streams().stream("client", Integer.toString(number));
    this.asks = number % store.size();
  }

  /** How many operations have an outcome, if only that it is unknown. */
  int finished() {
    return finished;
  }

  /** Begins to work, after a while. */
  void start() {
    later(random.nextLong(THINKS_NANOS), this::next);
  }

  private void later(long nanos, Runnable what) {
    var unused = store.queue().after(nanos, what);
  }

  private void next() {
    if (store.queue().nowNanos() >= untilNanos) {
      return;
    }
    if (session == 0) {
      open();
      return;
    }
    String key = "k" + random.nextInt(KEYS);
    var what = call(key);
    new Work(key, what, recorder.calls(number, key, what)).attempt();
  }

  private Register.Call<Optional<String>> call(String key) {
    return switch (random.nextInt(4)) {
      case 0 -> new Register.Write<>(Optional.of(value()));
      case 1 ->
          new Register.CompareAndSet<>(Optional.ofNullable(seen.get(key)), Optional.of(value()));
      default -> new Register.Read<>();
    };
  }

  private String value() {
    return number + "." + ++writes;
  }

  private void open() {
    reply(
        store.propose(asks, new SessionCommand.Open().encode()),
        (result, failure) -> {
          if (result != null
              && SessionAnswer.decode(result) instanceof SessionAnswer.Opened(var s)) {
            session = s;
            sequence = 0;
          } else {
            turnTo(failure);
          }
          later(ATTEMPT_GAP_NANOS, this::next);
        });
  }

  /** The member that the last one named, or the next one. */
  private void turnTo(Throwable failure) {
    if (failure instanceof RaftException.NotLeader moved && moved.leader().isPresent()) {
      asks = store.placeOf(moved.leader().get());
    } else {
      asks = random.nextInt(store.size());
    }
  }

  private interface ResultHandler<T> {
    /** Either is null; both are if nothing was heard in time. */
    void onResult(T result, Throwable failure);
  }

  /** Waits for an answer for a while; answers take their time to come. */
  private <T> void reply(CompletableFuture<T> result, ResultHandler<T> received) {
    var open = new boolean[] {true};
    later(
        WAITS_NANOS,
        () -> {
          if (open[0]) {
            open[0] = false;
            received.onResult(null, null);
          }
        });
    var unused =
        result.whenComplete(
            (value, failure) ->
                later(
                    random.nextLong(MILLI),
                    () -> {
                      if (open[0]) {
                        open[0] = false;
                        received.onResult(value, plain(failure));
                      }
                    }));
  }

  private static Throwable plain(Throwable failure) {
    return failure instanceof CompletionException && failure.getCause() != null
        ? failure.getCause()
        : failure;
  }

  /** One operation until its outcome. */
  private final class Work {
    private final String key;
    private final Register.Call<Optional<String>> what;
    private final Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>>.Call
        call;
    private int attempts;
    private boolean mayBeDone;

    Work(
        String key,
        Register.Call<Optional<String>> what,
        Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>>.Call call) {
      this.key = key;
      this.what = what;
      this.call = call;
      if (!(what instanceof Register.Read)) {
        sequence++;
      }
    }

    void attempt() {
      if (attempts++ == MAX_ATTEMPTS) {
        giveUp();
        return;
      }
      switch (what) {
        case Register.Read<Optional<String>>() ->
            reply(store.read(random.nextInt(store.size()), key), this::read);
        case Register.Write<Optional<String>>(var value) ->
            write("put %s %s".formatted(key, value.orElseThrow()));
        case Register.CompareAndSet<Optional<String>>(var expected, var value) ->
            write(
                expected.isPresent()
                    ? "cas %s %s %s".formatted(key, expected.get(), value.orElseThrow())
                    : "create %s %s".formatted(key, value.orElseThrow()));
      }
    }

    private void again() {
      later(ATTEMPT_GAP_NANOS, this::attempt);
    }

    private void read(Optional<String> value, Throwable failure) {
      if (value == null) {
        again();
        return;
      }
      value.ifPresent(held -> seen.put(key, held));
      end(() -> call.answered(new Register.Holds<>(value)));
    }

    private void write(String line) {
      ByteString plain = ByteString.copyFromUtf8(line);
      SessionCommand command =
          store.plant() == SimulatedStore.RuleOverrides.NO_SESSIONS
              ? new SessionCommand.Alone(plain)
              : new SessionCommand.InSession(session, sequence, sequence, plain);
      reply(store.propose(asks, command.encode()), this::written);
    }

    private void written(ByteString result, Throwable failure) {
      if (result == null) {
        mayBeDone |= failure == null || failure instanceof RaftException.OutcomeUnknown;
        turnTo(failure);
        again();
        return;
      }
      switch (SessionAnswer.decode(result)) {
        case SessionAnswer.Done(var done) -> end(() -> call.answered(outcome(done)));
        case SessionAnswer.Opened opened -> throw new IllegalStateException("not asked for");
        case SessionAnswer.Malformed(var why) -> throw new IllegalStateException(why);
        case SessionAnswer.Settled settled -> giveUp();
        case SessionAnswer.Expired expired -> {
          session = 0;
          giveUp();
        }
      }
    }

    private Register.Answer<Optional<String>> outcome(ByteString done) {
      return switch (done.toStringUtf8()) {
        case "ok" -> new Register.Written<>();
        case "differs" -> new Register.NotAsExpected<>();
        default -> throw new IllegalStateException(key + ": " + done.toStringUtf8());
      };
    }

    /** Reads change nothing; of a write it may be certain that it was not done. */
    private void giveUp() {
      end(
          () -> {
            if (what instanceof Register.Read || !mayBeDone) {
              call.hadNoEffect();
            }
          });
    }

    private void end(Runnable outcome) {
      outcome.run();
      finished++;
      later(random.nextLong(THINKS_NANOS), StoreClient.this::next);
    }
  }
}
