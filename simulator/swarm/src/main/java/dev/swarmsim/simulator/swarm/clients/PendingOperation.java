package dev.swarmsim.simulator.swarm.clients;

import dev.swarmsim.scheduler.model.ControlRequest;
import dev.swarmsim.simulator.run.history.ClientOperation;
import dev.swarmsim.simulator.run.history.ClientOperation.Judged;
import dev.swarmsim.simulator.run.history.ClientOperation.Outcome;
import dev.swarmsim.simulator.run.history.ObjectModel;
import dev.swarmsim.simulator.scenario.ClientsPlan;
import dev.swarmsim.simulator.swarm.clients.Registers.Entry;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A client operation in progress, from its first request until it has an outcome or runs out of
 * retries.
 *
 * <p>A write that gets no response is retried unchanged. It carries the version that was read, so
 * the swarm applies it at most once. If the retry is rejected, the client reads the object: its own
 * value proves success, any other leaves the outcome unknown.
 */
final class PendingOperation {
  private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

  /** How often a put is retried after a conflict with another write. */
  private static final int ROUNDS = 3;

  private final Client client;
  private final String key;
  private final ClientsPlan.Operation operation;
  private final String value;
  private final long calledNanos;
  private int attempts;
  private int triesLeft;
  private int rounds = ROUNDS;
  private Optional<ObjectModel.Call> call = Optional.empty();

  /** Whether an attempt at the write may have taken effect. */
  private boolean maybeApplied;

  /**
   * @param value the value to write, if the operation is a write
   */
  PendingOperation(Client client, String key, ClientsPlan.Operation operation, String value) {
    this.client = client;
    this.key = key;
    this.operation = operation;
    this.value = value;
    this.calledNanos = client.nowNanos();
    this.triesLeft = client.plan().retries();
  }

  void begin() {
    Optional<Entry> seen = client.seen(key);
    if (operation == ClientsPlan.Operation.CAS && seen.isPresent()) {
      replace(seen.get());
    } else {
      read(this::onRead);
    }
  }

  // ---- Reading

  private void read(Consumer<Optional<Entry>> then) {
    send(
        Registers.list(key),
        result -> {
          switch (result) {
            case RequestResult.Success(var reply) -> {
              Optional<Entry> entry = Registers.find(reply, key);
              client.saw(key, entry);
              then.accept(entry);
            }
            case RequestResult.Rejected(var text) -> retryRead(text, then);
            case RequestResult.Unavailable(var text) -> retryRead(text, then);
            case RequestResult.Unknown(var text) -> retryRead(text, then);
          }
        });
  }

  private void retryRead(String text, Consumer<Optional<Entry>> then) {
    if (triesLeft > 0) {
      triesLeft--;
      client.after(PAUSE_NANOS, () -> read(then));
    } else {
      giveUp(text);
    }
  }

  private void onRead(Optional<Entry> entry) {
    switch (operation) {
      case GET -> {
        call = Optional.of(new ObjectModel.Get());
        ended(Outcome.OK, new ObjectModel.Seen(entry.map(Entry::held)));
      }
      case PUT ->
          entry.ifPresentOrElse(
              this::replace,
              () -> write(new ObjectModel.Create(value), Registers.create(key, value)));
      case CAS -> entry.ifPresentOrElse(this::replace, () -> giveUp("there is nothing to replace"));
      case REMOVE ->
          entry.ifPresentOrElse(
              there ->
                  write(
                      new ObjectModel.Remove(there.held().initialValue()), Registers.remove(there)),
              () -> giveUp("there is nothing to remove"));
    }
  }

  // ---- Writing

  private void replace(Entry seen) {
    write(new ObjectModel.Replace(seen.held(), value), Registers.replace(key, seen, value));
  }

  private void write(ObjectModel.Call what, ControlRequest request) {
    call = Optional.of(what);
    send(
        request,
        result -> {
          switch (result) {
            case RequestResult.Success(var reply) -> {
              client.saw(
                  key,
                  reply.hasConfig()
                      ? Optional.of(Registers.entry(reply.getConfig()))
                      : Optional.empty());
              ended(Outcome.OK, new ObjectModel.Done());
            }
            case RequestResult.Rejected(var text) -> onRejected(text);
            case RequestResult.Unavailable(var text) -> retryWrite(what, request, text);
            case RequestResult.Unknown(var text) -> {
              maybeApplied = true;
              retryWrite(what, request, text);
            }
          }
        });
  }

  private void retryWrite(ObjectModel.Call what, ControlRequest request, String text) {
    if (triesLeft > 0) {
      triesLeft--;
      client.after(PAUSE_NANOS, () -> write(what, request));
    } else {
      giveUp(text);
    }
  }

  private void onRejected(String text) {
    if (maybeApplied) {
      read(entry -> verifyWrite(entry, text));
    } else if (operation == ClientsPlan.Operation.PUT && rounds > 0) {
      rounds--;
      client.after(PAUSE_NANOS, () -> read(this::onRead));
    } else {
      client.forget(key);
      ended(Outcome.FAIL, text, Optional.of(new ObjectModel.Rejected()));
    }
  }

  /** Values are unique, so reading its own value proves that the client's write was applied. */
  private void verifyWrite(Optional<Entry> entry, String text) {
    boolean own = entry.filter(there -> there.held().value().equals(value)).isPresent();
    if (own && operation != ClientsPlan.Operation.REMOVE) {
      ended(Outcome.OK, new ObjectModel.Done());
    } else {
      giveUp(text);
    }
  }

  // ---- Completion

  private void send(ControlRequest request, Consumer<RequestResult> then) {
    attempts++;
    client.sender().send(request, then);
  }

  private void giveUp(String text) {
    client.forget(key);
    ended(maybeApplied ? Outcome.UNKNOWN : Outcome.FAIL, text, Optional.empty());
  }

  private void ended(Outcome outcome, ObjectModel.Response response) {
    client.ended(
        toRecord(outcome, response.toString(), Optional.of(response)),
        ClientTraceWords.detail(call, ClientTraceWords.of(response)));
  }

  private void ended(Outcome outcome, String text, Optional<ObjectModel.Response> response) {
    client.ended(toRecord(outcome, text, response), ClientTraceWords.detail(call, text));
  }

  /** Returns the result to report if the run ends first. */
  ClientOperation unfinished() {
    boolean writes = call.isPresent() && operation != ClientsPlan.Operation.GET;
    return toRecord(
        writes ? Outcome.UNKNOWN : Outcome.FAIL,
        "still pending at the end of the run",
        Optional.empty());
  }

  private ClientOperation toRecord(
      Outcome outcome, String text, Optional<ObjectModel.Response> response) {
    boolean informative = outcome == Outcome.UNKNOWN || response.isPresent();
    return new ClientOperation(
        client.number(),
        key,
        operation.toString(),
        call.map(Object::toString).orElse(""),
        outcome,
        text,
        client.sender().lastNode(),
        calledNanos,
        client.nowNanos(),
        attempts,
        informative ? call.map(what -> new Judged(what, response)) : Optional.empty());
  }
}
