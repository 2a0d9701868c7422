package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;

/**
 * Replays the journal of a recorded session into a paused world: the same requests at the same
 * virtual times, as fast as possible.
 *
 * <p>On another build of swarmsim the world may diverge. From the first difference on, requests are
 * {@linkplain RequestTranslator translated}, and a write that succeeded in the recording but fails
 * now, for example because an election takes longer, is retried. {@link KubeReplay} does both for
 * the requests to Kubernetes, and {@link LessonReplay} adapts the moves of a lesson.
 */
final class JournalReplayer {
  /** Delay before the first retry; it doubles with each further retry. */
  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The last attempt comes a minute after the first. */
  private static final int MAX_TRIES = 7;

  /** Time allowed for writes that are pending at the end of the journal, with all retries. */
  private static final long DRAIN_NANOS = TimeUnit.MINUTES.toNanos(4);

  private final SessionWorld world;
  private final WorldStage stage;
  private final List<SessionLine> lines;
  private final Comparison comparison;
  private final RequestTranslator translation;
  private final LessonReplay lesson;

  private final Optional<KubeReplay> kubernetes;

  /** Recorded requests with their responses, by number. */
  private final Map<Long, Exchange> exchanges = new LinkedHashMap<>();

  private final Queue<Retry> retries =
      new PriorityQueue<>(
          Comparator.comparingLong(Retry::atNanos)
              .thenComparingLong(retry -> retry.recorded().call().number()));

  /** Streamed responses that no client reads yet, by request number. */
  private final Map<Long, HttpResponse.Streamed> streams = new TreeMap<>();

  /** Clients of open streams, by request number. */
  private final Map<Long, StreamClient> clients = new TreeMap<>();

  /** Compares the replayed world with the recording. */
  interface Comparison {
    /**
     * Called before each replayed input.
     *
     * @param expected time, event count and trace hash in the recording
     * @param actual the same values in the replayed world
     */
    void reached(TracePosition expected, TracePosition actual);

    /** Returns whether the events differ. */
    boolean diverged();

    /** Returns whether to skip the rest of the journal once the events differ. */
    boolean stopsAtDivergence();

    /** Called before a request is replayed, and before each retry. */
    void submitted(Exchange recorded);

    /** Called with the response to a replayed request; after retries, with the last one. */
    void responded(Exchange recorded, HttpResponse response, WorldStage stage);

    /** Called with a difference that the response does not show. */
    default void noted(Exchange recorded, String difference, WorldStage stage) {}
  }

  private long requests;

  /** How much later than recorded each input enters, because the replay has waited for a lesson. */
  private long delayNanos;

  /** Whether a request has come that must be translated, even if the world has not diverged yet. */
  private boolean translatesEarly;

  /** Number of writes in a diverged world that have neither succeeded nor been abandoned. */
  private long pendingWrites;

  /** Number of the last request that updated each object, by path; never iterated. */
  private final Map<String, Long> updates = new HashMap<>();

  /**
   * Scheduled retry of a failed write.
   *
   * @param response the last error response
   */
  private record Retry(long atNanos, Exchange recorded, int tries, HttpResponse response) {}

  /** Client of a streamed response. Discards the data and replays what the client sent. */
  private static final class StreamClient implements HttpResponse.BodyWriter {
    private final List<Runnable> closeListeners = new ArrayList<>();
    private final List<HttpResponse.InputListener> inputListeners = new ArrayList<>();

    @Override
    public void write(byte[] piece) {
      // Discarded: streams are compared where they are produced.
    }

    @Override
    public void end() {
      // Nothing to do, for the same reason.
    }

    @Override
    public void onClose(Runnable action) {
      closeListeners.add(action);
    }

    @Override
    public void onInput(HttpResponse.InputListener listener) {
      inputListeners.add(listener);
    }

    /** Sends input to the stream; empty for end of input. */
    void send(Optional<String> text) {
      for (HttpResponse.InputListener listener : inputListeners) {
        var _ = listener.receive(text);
      }
    }

    void disconnect() {
      closeListeners.forEach(Runnable::run);
    }
  }

  JournalReplayer(SessionWorld world, List<SessionLine> lines, Comparison comparison) {
    this.world = world;
    this.stage = world.cluster();
    this.lines = lines;
    this.comparison = comparison;
    this.translation = new RequestTranslator(new ObjectNames(stage), lines);
    this.lesson = new LessonReplay(world, comparison, this::delay);
    for (SessionLine line : lines) {
      if (line instanceof SessionLine.Call call) {
        exchanges.put(call.number(), new Exchange(call, Optional.empty()));
      } else if (line instanceof SessionLine.Response response) {
        exchanges.computeIfPresent(
            response.number(), (_, sent) -> new Exchange(sent.call(), Optional.of(response)));
      }
    }
    this.kubernetes =
        world
            .header()
            .kubernetes()
            .map(_ ->
                new KubeReplay(world, List.copyOf(exchanges.values()), comparison, this::ended));
  }

  /**
   * Replays the journal.
   *
   * @param interrupted checked before each line
   * @throws CancellationException if {@code interrupted} returns true
   */
  void replay(BooleanSupplier interrupted) {
    for (SessionLine line : lines) {
      if (interrupted.getAsBoolean()) {
        throw new CancellationException("interrupted");
      }
      replay(line);
      if (isOver()) {
        return;
      }
    }
    if (!lines.isEmpty()) {
      // The journal of a killed session may end with a response, which has not been reached yet.
      advanceToRecorded(SessionFile.atNanos(lines.getLast()));
    }
    long latest = stage.nowNanos() + DRAIN_NANOS;
    while (pendingWrites > 0 && stage.nowNanos() < latest) {
      advance(stage.nowNanos() + RETRY_NANOS);
    }
    kubernetes.ifPresent(KubeReplay::finish);
  }

  private boolean isOver() {
    return comparison.diverged() && comparison.stopsAtDivergence();
  }

  private void replay(SessionLine line) {
    switch (line) {
      case SessionLine.Call call -> {
        if (advanceAndCompare(call.mark())) {
          begin(exchanges.get(call.number()));
        }
      }
      case SessionLine.Opened opened -> {
        if (advanceAndCompare(opened.mark())) {
          connect(opened.number());
        }
      }
      case SessionLine.Sent sent -> {
        if (advanceAndCompare(sent.mark())) {
          Optional.ofNullable(clients.get(sent.number()))
              .ifPresent(client -> client.send(sent.text()));
        }
      }
      case SessionLine.Disconnected gone -> {
        if (advanceAndCompare(gone.mark())) {
          disconnect(gone.number());
        }
      }
      case SessionLine.Closed closed -> advanceAndCompare(closed.mark());
      case SessionLine.Full full -> advanceAndCompare(full.mark());
      // Not compared: these marks can lie between two events with the same virtual time.
      case SessionLine.Checkpoint passed -> advanceToRecorded(passed.mark().atNanos());
      case SessionLine.Failed failed -> advanceToRecorded(failed.mark().atNanos());
      case SessionLine.Response response -> {
        if ((translatesEarly || comparison.diverged())
            && exchanges.containsKey(response.number())) {
          kubernetes.ifPresent(replay -> replay.settle(exchanges.get(response.number())));
        }
      }
      case SessionLine.Ended ended -> {}
    }
  }

  private void advanceToRecorded(long atNanos) {
    advance(atNanos + delayNanos);
  }

  private void delay(long nanos) {
    delayNanos += nanos;
    advance(stage.nowNanos() + nanos);
  }

  private void advance(long toNanos) {
    while (!retries.isEmpty() && retries.element().atNanos() <= toNanos) {
      Retry next = retries.remove();
      run(next.atNanos());
      if (isReplaced(next.recorded())) {
        pendingWrites--;
        comparison.responded(next.recorded(), next.response(), stage);
      } else {
        submit(next.recorded(), next.tries() + 1);
      }
    }
    run(toNanos);
  }

  /** Returns whether a later update of the object supersedes this one; each has the full spec. */
  private boolean isReplaced(Exchange recorded) {
    return recorded
        .updated()
        .filter(object -> updates.get(object) > recorded.call().number())
        .isPresent();
  }

  private void run(long toNanos) {
    if (toNanos >= stage.nowNanos()) {
      stage.runTo(toNanos);
    }
  }

  /** Advances virtual time to a mark; returns whether the input there is to be replayed. */
  private boolean advanceAndCompare(TracePosition mark) {
    advanceToRecorded(mark.atNanos());
    comparison.reached(mark, TracePosition.of(stage));
    return !isOver();
  }

  private void begin(Exchange recorded) {
    requests++;
    if (comparison.diverged() && recorded.isSkip()) {
      // A skip only advances time, and the following lines do that too.
      return;
    }
    if (!comparison.stopsAtDivergence() && !lesson.prepare(recorded)) {
      return;
    }
    translatesEarly |=
        !comparison.stopsAtDivergence()
            && kubernetes.filter(replay -> replay.mayEndOtherwise(recorded)).isPresent();
    if ((translatesEarly || comparison.diverged())
        && kubernetes.isPresent()
        && kubernetes.get().begin(recorded)) {
      return;
    }
    pendingWrites += comparison.diverged() && recorded.isRetryable() ? 1 : 0;
    submit(recorded, 1);
  }

  private void submit(Exchange recorded, int tries) {
    comparison.submitted(recorded);
    SessionLine.Call call = recorded.call();
    boolean diverged = comparison.diverged();
    recorded.updated().ifPresent(object -> updates.merge(object, call.number(), Math::max));
    var _ =
        world
            .endpoint(call.endpoint())
            .handle(diverged ? translated(recorded) : call.request())
            .thenAccept(response -> responded(recorded, response, tries, diverged));
  }

  private HttpRequest translated(Exchange recorded) {
    HttpRequest request = translation.translate(recorded);
    return kubernetes
        .filter(_ -> recorded.isControl())
        .map(replay -> replay.renamed(request))
        .orElse(request);
  }

  private void responded(Exchange recorded, HttpResponse response, int tries, boolean diverged) {
    boolean fails = !Exchange.isSuccess(ResponseDigest.of(response).status());
    if (diverged && fails && recorded.isRetryable() && tries < MAX_TRIES) {
      long atNanos = stage.nowNanos() + (RETRY_NANOS << (tries - 1));
      retries.add(new Retry(atNanos, recorded, tries, response));
      return;
    }
    pendingWrites -= diverged && recorded.isRetryable() ? 1 : 0;
    translation.responded(recorded, response);
    ended(recorded, response);
  }

  private void ended(Exchange recorded, HttpResponse response) {
    Optional<LineOutcome> before = LineOutcome.of(recorded);
    var success = Optional.of(LineOutcome.SUCCEEDED);
    if (before.isPresent() && before.equals(success) != LineOutcome.of(response).equals(success)) {
      comparison.noted(
          recorded,
          before.equals(success)
              ? "the commands of this line succeeded then, and now do not: "
                  + KubeOutcomes.text(response)
              : "a command of this line failed then, and now none does",
          stage);
    }
    if (response instanceof HttpResponse.Streamed streamed) {
      streams.put(recorded.call().number(), streamed);
    }
    comparison.responded(recorded, response, stage);
  }

  /** Returns the number of replayed requests. */
  long requests() {
    return requests;
  }

  /** Disconnects the clients of all open streams. */
  void disconnectAll() {
    List.copyOf(clients.keySet()).forEach(this::disconnect);
  }

  private void disconnect(long number) {
    StreamClient client = clients.remove(number);
    if (client != null) {
      client.disconnect();
    }
  }

  private void connect(long number) {
    HttpResponse.Streamed stream = streams.remove(number);
    if (stream != null) {
      var client = new StreamClient();
      clients.put(number, client);
      stream.source().accept(client);
    }
  }
}
