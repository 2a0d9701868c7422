package dev.swarmsim.simulator.kube.wire;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.random.RandomGenerator;

/**
 * A component's connection to one of some API servers.
 *
 * <p>If the connection is lost, a request has no response in 10 s, or the server has no etcd, it
 * fails all requests and lists all watches again on the next server, as behind a load balancer. A
 * ping every 30 s finds a connection that has died in silence.
 *
 * <p>If its watches {@linkplain #backOffWatches back off}, requests work again before all caches
 * do.
 */
public final class RemoteApiClient implements ApiClient {
  /** The message of a request whose server has its port closed; see {@link #onFailure}. */
  public static final String REFUSED = "the connection to the API server was refused";

  private static final long TIMEOUT_NANOS = 10 * Times.SECOND;
  private static final long PING_NANOS = 30 * Times.SECOND;
  private static final long RECONNECT_NANOS = Times.SECOND;

  private record Pending(long deadlineNanos, Consumer<ApiResult> result) {}

  /** A watch, through all its connections. */
  private static final class Subscription {
    private final ObjectFilter filter;
    private final Watcher watcher;
    private final Optional<WatchBackOff> backOff;
    private StorePosition position = StorePosition.NONE;

    Subscription(ObjectFilter filter, Watcher watcher, Optional<WatchBackOff> backOff) {
      this.filter = filter;
      this.watcher = watcher;
      this.backOff = backOff;
    }

    void listed(List<Tree> objects, StorePosition at) {
      position = at;
      watcher.listed(objects);
    }

    void changed(WatchEvent event) {
      position = position.advancedTo(event.object().revision());
      watcher.changed(event);
    }
  }

  private final MessagePort port;
  private final Timers timers;

  /** A controller waits for its watches, so their pauses are not routine. */
  private final Timers watchTimers;

  private final Supplier<List<String>> servers;
  private final SequencedMap<Long, Pending> pending = new LinkedHashMap<>();
  private final Map<Long, Subscription> watches = new LinkedHashMap<>();
  private final List<Subscription> unopened = new ArrayList<>();

  /** The requests that wait for the next server. */
  private final List<KubeMessage> held = new ArrayList<>();

  /** The tasks that wait for the first object of a kind. */
  private final Map<ApiKind, List<Runnable>> untilUsed = new EnumMap<>(ApiKind.class);

  private Optional<RandomGenerator> jitter = Optional.empty();
  private BooleanSupplier refused = () -> false;
  private Optional<BiConsumer<ApiRequest, ApiResult>> onFailure = Optional.empty();
  private String server;
  private boolean reconnecting;
  private boolean timing;

  /**
   * Creates a client, whose owner passes it the port's messages.
   *
   * @param servers their present addresses, at least one, in the order in which they are tried
   */
  public RemoteApiClient(MessagePort port, Timers timers, Supplier<List<String>> servers) {
    this.port = port;
    this.timers = timers.routine();
    this.watchTimers = timers;
    this.servers = servers;
    this.server = servers.get().getFirst();
    this.timers.after(PING_NANOS, this::ping);
  }

  /** Lets each later watch wait for its own {@link WatchBackOff} after a failure. */
  public void backOffWatches(RandomGenerator random) {
    jitter = Optional.of(random);
  }

  /**
   * Lets requests fail immediately while the server's port is closed. The transport would report
   * only the first refused connection, and then back off.
   */
  public void refusedWhile(BooleanSupplier portIsClosed) {
    refused = portIsClosed;
  }

  /** Sets the listener for requests that are forbidden, or that the server fails. */
  public void onFailure(BiConsumer<ApiRequest, ApiResult> listener) {
    onFailure = Optional.of(listener);
  }

  private Consumer<ApiResult> reporting(ApiRequest request, Consumer<ApiResult> receiver) {
    return result -> {
      if (result.isServerError() || result.code() == 403) {
        onFailure
            .orElseThrow()
            .accept(
                request, refused.getAsBoolean() ? new ApiError(503, "", REFUSED).result() : result);
      }
      receiver.accept(result);
    };
  }

  private void ping() {
    transmit(new KubeMessage.Ping(List.copyOf(watches.keySet())));
    timers.after(PING_NANOS, this::ping);
  }

  private void transmit(KubeMessage message) {
    if (!reconnecting && !refused.getAsBoolean()) {
      port.send(server, message);
    } else if (message instanceof KubeMessage.Call) {
      held.add(message);
    }
  }

  @Override
  public void send(ApiRequest request, Consumer<ApiResult> receiver) {
    Consumer<ApiResult> result = onFailure.isPresent() ? reporting(request, receiver) : receiver;
    if (refused.getAsBoolean()) {
      timers.after(Times.MILLISECOND, () -> result.accept(connectionLost()));
    } else {
      transmit(new KubeMessage.Call(await(result), request));
    }
  }

  private long await(Consumer<ApiResult> result) {
    long id = port.nextId();
    pending.put(id, new Pending(timers.monotonicNanos() + TIMEOUT_NANOS, result));
    if (!timing) {
      timing = true;
      timers.after(TIMEOUT_NANOS, this::checkDeadline);
    }
    return id;
  }

  private void checkDeadline() {
    long left =
        pending.isEmpty()
            ? 0
            : pending.firstEntry().getValue().deadlineNanos() - timers.monotonicNanos();
    timing = left > 0;
    if (timing) {
      timers.after(left, this::checkDeadline);
    } else if (!pending.isEmpty()) {
      disconnect();
    }
  }

  @Override
  public void watch(ObjectFilter filter, Watcher watcher) {
    open(new Subscription(filter, watcher, jitter.map(WatchBackOff::new)));
  }

  private void open(Subscription subscription) {
    if (refused.getAsBoolean()) {
      reopenLater(subscription);
    } else if (reconnecting) {
      unopened.add(subscription);
    } else {
      long id = await(_ -> {});
      watches.put(id, subscription);
      transmit(new KubeMessage.Watch(id, subscription.filter, subscription.position));
    }
  }

  /**
   * A server reports the kinds in use before each list, so call this before the first list arrives.
   */
  @Override
  public void whenUsed(ApiKind kind, Runnable task) {
    untilUsed.computeIfAbsent(kind, _ -> new ArrayList<>()).add(task);
  }

  /** Handles a message from a server. */
  public void received(KubeMessage.FromServer message) {
    switch (message) {
      case KubeMessage.Reply(long id, var result) -> {
        Pending request = pending.remove(id);
        if (request != null) {
          if (result.message().equals(ApiServer.STORE_TIMEOUT) && servers.get().size() > 1) {
            disconnect();
          }
          request.result().accept(result);
        }
      }
      case KubeMessage.Listed(long id, var objects, var at) -> {
        pending.remove(id);
        Optional.ofNullable(watches.get(id)).ifPresent(watch -> watch.listed(objects, at));
      }
      case KubeMessage.Waiting(long id) -> {
        pending.remove(id);
        // Controllers then wait for their own writes, as their expectations make real ones do.
        Optional.ofNullable(watches.get(id)).ifPresent(watch -> watch.watcher.broken());
      }
      case KubeMessage.Changed(long id, var event) ->
          Optional.ofNullable(watches.get(id)).ifPresent(watch -> watch.changed(event));
      case KubeMessage.WatchEnded(long id) -> {
        if (watches.containsKey(id)) {
          disconnect();
        }
      }
      case KubeMessage.KindsInUse(var kinds) ->
          kinds.stream()
              .map(untilUsed::remove)
              .filter(Objects::nonNull)
              .flatMap(List::stream)
              .forEach(Runnable::run);
      case KubeMessage.Pong(long revision) ->
          watches.forEach((id, watch) -> {
            if (!pending.containsKey(id)) {
              watch.position = watch.position.advancedTo(revision);
            }
          });
    }
  }

  /** Handles the loss of a connection. */
  public void lost(String peer) {
    if (peer.equals(server) && !reconnecting) {
      disconnect();
    }
  }

  private void disconnect() {
    List<Pending> failed = List.copyOf(pending.values());
    pending.clear();
    held.clear();
    List<Subscription> broken = List.copyOf(watches.values());
    watches.clear();
    broken.forEach(this::reopenLater);
    if (!reconnecting) {
      reconnecting = true;
      List<String> all = servers.get();
      server = all.get((all.indexOf(server) + 1) % all.size());
      timers.after(RECONNECT_NANOS, this::reconnect);
    }
    broken.forEach(watch -> watch.watcher.broken());
    failed.forEach(request -> request.result().accept(connectionLost()));
  }

  private static ApiResult connectionLost() {
    return new ApiError(503, "ServiceUnavailable", "the connection to the API server was lost")
        .result();
  }

  private void reopenLater(Subscription watch) {
    watch.backOff.ifPresentOrElse(
        pause -> watchTimers.after(pause.next(watchTimers.monotonicNanos()), () -> open(watch)),
        () -> unopened.add(watch));
  }

  private void reconnect() {
    reconnecting = false;
    // Ends the earlier watches, if this server still has them.
    transmit(new KubeMessage.Ping(List.of()));
    List<Subscription> reopened = List.copyOf(unopened);
    unopened.clear();
    reopened.forEach(this::open);
    held.forEach(call -> port.send(server, call));
    held.clear();
  }
}
