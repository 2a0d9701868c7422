package dev.swarmsim.raft.host;

import com.google.protobuf.ByteString;
import dev.swarmsim.raft.history.Recorder;
import dev.swarmsim.raft.history.Register;
import dev.swarmsim.raft.session.SessionAnswer;
import dev.swarmsim.raft.session.SessionCommand;
import dev.swarmsim.simulator.machine.Infrastructure;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.random.RandomGenerator;

/**
 * A client of a {@link SimulatedStore} with one request at a time. It reads at any member, and
 * retries a write within its session at the member that it takes for the leader.
 */
final class StoreClient {
  /** A planted bug. */
  enum Bug {
    NONE,
    /** Reads come from a member's own state, without a quorum. */
    READS_WITHOUT_QUORUM,
    /** Writes are retried outside a session, so they can be applied twice. */
    NO_SESSIONS
  }

  private static final long MILLI = 1_000_000L;
  private static final long THINK_NANOS = 30 * MILLI;
  private static final long TIMEOUT_NANOS = 700 * MILLI;
  private static final long ATTEMPT_GAP_NANOS = 50 * MILLI;
  private static final int MAX_ATTEMPTS = 8;
  private static final int KEYS = 3;

  private final Infrastructure infrastructure;
  private final SimulatedStore store;
  private final Bug bug;
  private final Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>>
      recorder;
  private final int number;
  private final long untilNanos;
  private final RandomGenerator random;
  private final SortedMap<String, String> seen = new TreeMap<>();
  private String member;
  private long session;
  private long sequence;
  private int writes;
  private int finished;

  StoreClient(
      Infrastructure infrastructure,
      SimulatedStore store,
      Bug bug,
      Recorder<Register.Call<Optional<String>>, Register.Answer<Optional<String>>> recorder,
      int number,
      long untilNanos) {
    this.infrastructure = infrastructure;
    this.store = store;
    this.bug = bug;
    this.recorder = recorder;
    this.number = number;
    this.untilNanos = untilNanos;
    this.random = infrastructure.streams().stream("client", Integer.toString(number));
    this.member = anyMember();
  }

  /** Returns the number of finished operations, including those with an unknown outcome. */
  int finished() {
    return finished;
  }

  /** Starts after a random delay. */
  void start() {
    later(random.nextLong(THINK_NANOS), this::next);
  }

  private void later(long nanos, Runnable what) {
    var unused = infrastructure.queue().after(nanos, what);
  }

  private void next() {
    if (infrastructure.queue().nowNanos() >= untilNanos) {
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
        store.node(member).propose(new SessionCommand.Open().encode()),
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

  private String anyMember() {
    return infrastructure.names().get(random.nextInt(infrastructure.names().size()));
  }

  /** Switches to the leader that a failure names, or to a random member. */
  private void turnTo(Throwable failure) {
    if (failure instanceof RaftException.NotLeader moved && moved.leader().isPresent()) {
      member = moved.leader().get().name();
    } else {
      member = anyMember();
    }
  }

  private interface ResultHandler<T> {
    /** One of the two is null; both are after a timeout. */
    void onResult(T result, Throwable failure);
  }

  /** Waits for a result until a timeout, and adds a random delay to it. */
  private <T> void reply(CompletableFuture<T> result, ResultHandler<T> received) {
    var open = new boolean[] {true};
    later(
        TIMEOUT_NANOS,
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

  /** One operation with its retries. */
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
            reply(readAt(store.node(anyMember())), this::read);
        case Register.Write<Optional<String>>(var value) ->
            write("put %s %s".formatted(key, value.orElseThrow()));
        case Register.CompareAndSet<Optional<String>>(var expected, var value) ->
            write(
                expected.isPresent()
                    ? "cas %s %s %s".formatted(key, expected.get(), value.orElseThrow())
                    : "create %s %s".formatted(key, value.orElseThrow()));
      }
    }

    private CompletableFuture<Optional<String>> readAt(StoreNode node) {
      return bug == Bug.READS_WITHOUT_QUORUM ? node.readLocally(key) : node.read(key);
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
          bug == Bug.NO_SESSIONS
              ? new SessionCommand.Alone(plain)
              : new SessionCommand.InSession(session, sequence, sequence, plain);
      reply(store.node(member).propose(command.encode()), this::written);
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

    /** Drops a read, or a write that was certainly not applied, from the history. */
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
      later(random.nextLong(THINK_NANOS), StoreClient.this::next);
    }
  }
}
