package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.Timers;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.ApiServer;
import dev.swarmsim.kubernetes.apiserver.EtcdClient;
import dev.swarmsim.kubernetes.apiserver.ImportedObjects;
import dev.swarmsim.kubernetes.apiserver.WatchCache;
import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.etcd.StoreTransaction;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.bounded.GoRegexp;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.machine.DeadlineTimer;
import dev.swarmsim.simulator.machine.Infrastructure;
import dev.swarmsim.simulator.machine.SimProcess;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * An {@link ApiServer} in a process: its connection to the etcd member of its machine, and its
 * clients.
 */
public final class ApiServerProcess implements EtcdClient, MessagePort.Receiver {
  private static final long RESUBSCRIBE_NANOS = Times.SECOND / 2;

  private record Pending(long deadlineNanos, KubeMessage request, Callback callback) {}

  private final Infrastructure infrastructure;
  private final PlaneEvents events;
  private final String name;
  private final SimProcess process;
  private final ProcessTimers timers;
  private final MessagePort port;
  private final String etcd;
  private final ApiServer server;
  private final StreamProxy streams;
  private final SequencedMap<Long, Pending> pending = new LinkedHashMap<>();
  private final DeadlineTimer timeout;

  /** The actions that end the watches of each client, by their ids. */
  private final Map<String, Map<Long, Runnable>> watches = new LinkedHashMap<>();

  private final Set<Runnable> onExit = new LinkedHashSet<>();
  private boolean subscribed;
  private boolean exited;
  private boolean timedOut;

  /** Starts the server. Call it on the process. */
  public ApiServerProcess(
      Infrastructure infrastructure,
      PlaneEvents events,
      String name,
      SimProcess process,
      ImportedObjects imported) {
    this.infrastructure = infrastructure;
    this.events = events;
    this.name = name;
    this.process = process;
    this.timers = new ProcessTimers(process);
    this.port = new MessagePort(infrastructure, process, MessagePort.API_SERVER, this);
    this.etcd = name + ":" + MessagePort.ETCD;
    this.server =
        new ApiServer(
            this,
            timers,
            infrastructure.randomNow("kube-apiserver", name),
            ApiServerProcess::pattern);
    this.streams = new StreamProxy(port, infrastructure, name);
    this.timeout = new DeadlineTimer(process, this::expire).routine();
    server.cache().startedWith(imported);
    server.auditWith(
        (request, result) -> events.tap(listener -> listener.began(name, request), result));
    subscribe();
  }

  private static Optional<Predicate<String>> pattern(String expression) {
    try {
      GoRegexp compiled =
          GoRegexp.compile(expression).orElseThrow(() -> new IllegalArgumentException(expression));
      return Optional.of(compiled::occursIn);
    } catch (GoRegexp.TooLargeException tooLarge) {
      return Optional.empty();
    }
  }

  /** Returns the custom resources that it serves. */
  public List<CustomType> customTypes() {
    return CustomType.served(server.cache().objects());
  }

  /** Runs a request of a client outside the cluster, as soon as the process is not paused. */
  public void serve(Consumer<ApiServer> request) {
    events.publish(PlaneListener::visited);
    process.run(() -> request.accept(server));
  }

  /** Returns the server's cache, for reading. */
  public ObjectCache objects() {
    return server.cache().objects();
  }

  /** Returns the revision of etcd that the cache has. */
  public long revision() {
    return server.cache().revision();
  }

  public Timers timers() {
    return timers;
  }

  /** Returns the connections to kubelets. Use it within {@link #serve}. */
  public StreamProxy streams() {
    return streams;
  }

  /**
   * Registers an action for the end of the process.
   *
   * @return an action that cancels it
   */
  public Runnable onExit(Runnable action) {
    onExit.add(action);
    return () -> onExit.remove(action);
  }

  /** Called when the process has ended. */
  public void exited() {
    exited = true;
    List.copyOf(onExit).forEach(Runnable::run);
  }

  // ---- etcd

  private void subscribe() {
    if (!subscribed) {
      port.send(etcd, new KubeMessage.Subscribe(server.cache().revision()));
      timers.routine().after(RESUBSCRIBE_NANOS, this::subscribe);
    }
  }

  @Override
  public void commit(List<StoreTransaction.Put> puts, long compactTo, Callback callback) {
    long id = port.nextId();
    request(
        id,
        new KubeMessage.Commit(id, puts, compactTo),
        (ending, revision) -> {
          timedOut = ending == Ending.TIMED_OUT;
          callback.ended(ending, revision);
        });
  }

  /** Returns whether the write that ended last has timed out. */
  public boolean hasTimedOut() {
    return timedOut;
  }

  @Override
  public void catchUp(Callback callback) {
    long id = port.nextId();
    request(id, new KubeMessage.CatchUp(id), callback);
  }

  private void request(long id, KubeMessage message, Callback callback) {
    pending.put(
        id,
        new Pending(
            process.routineNanos() + EtcdMember.TIMEOUT_NANOS,
            subscribed ? null : message,
            callback));
    setTimeout();
    if (subscribed) {
      port.send(etcd, message);
    }
  }

  private void expire() {
    while (!pending.isEmpty()
        && pending.firstEntry().getValue().deadlineNanos() <= process.routineNanos()) {
      pending.pollFirstEntry().getValue().callback().ended(Ending.TIMED_OUT, 0);
    }
    setTimeout();
  }

  private void setTimeout() {
    long skippedNanos = process.nowNanos() - process.routineNanos();
    timeout.set(
        pending.isEmpty()
            ? Long.MAX_VALUE
            : pending.firstEntry().getValue().deadlineNanos() + skippedNanos);
  }

  /** Returns whether a request waits for etcd. */
  public boolean awaitsStore() {
    return !pending.isEmpty();
  }

  private void fromStore(KubeMessage.FromStore message) {
    if (!subscribed) {
      subscribed = true;
      pending.values().stream()
          .map(Pending::request)
          .filter(Objects::nonNull)
          .forEach(request -> port.send(etcd, request));
      pending.replaceAll((id, sent) -> new Pending(sent.deadlineNanos(), null, sent.callback()));
    }
    switch (message) {
      case KubeMessage.Contents(long revision, var entries) -> {
        events.publish(listener -> listener.loaded(name, revision, entries));
        server.load(revision, entries);
      }
      case KubeMessage.Changes(var changes) ->
          changes.stream()
              .filter(change -> change.revision() > server.cache().revision())
              .forEach(
                  change -> {
                    infrastructure
                        .trace()
                        .record(infrastructure.nowNanos(), name, change.key(), change.revision());
                    events.publish(listener -> listener.caching(name, revision(), change));
                    int used = server.cache().rareKindsInUse().size();
                    server.changed(change);
                    if (server.cache().rareKindsInUse().size() > used) {
                      watches.entrySet().stream()
                          .filter(client -> !client.getValue().isEmpty())
                          .forEach(client -> reportKindsInUse(client.getKey()));
                    }
                  });
      case KubeMessage.StoreReply(long id, var ending, long revision) ->
          Optional.ofNullable(pending.remove(id))
              .ifPresent(request -> request.callback().ended(ending, revision));
    }
  }

  // ---- Components

  @Override
  public void received(String from, KubeMessage message) {
    switch (message) {
      case KubeMessage.FromStore stored -> fromStore(stored);
      case KubeMessage.Call(long id, var request) -> {
        events.publish(listener -> listener.called(request));
        server.handle(request, result -> port.send(from, new KubeMessage.Reply(id, result)));
      }
      case KubeMessage.Watch(long id, var filter) -> watch(from, id, filter);
      case KubeMessage.Ping(var ids) -> {
        Map<Long, Runnable> open = watches.getOrDefault(from, new TreeMap<>());
        List.copyOf(open.keySet()).stream()
            .filter(id -> !ids.contains(id))
            .forEach(id -> open.remove(id).run());
        ids.stream()
            .filter(id -> !open.containsKey(id))
            .forEach(id -> port.send(from, new KubeMessage.WatchEnded(id)));
        port.send(from, new KubeMessage.Pong());
      }
      case KubeMessage.StreamOutput output -> streams.received(from, output);
      case KubeMessage.StreamEnd end -> streams.ended(end);
      default -> throw new IllegalStateException("an API server received " + message);
    }
  }

  private void watch(String client, long id, ObjectFilter filter) {
    Map<Long, Runnable> open = watches.computeIfAbsent(client, unused -> new TreeMap<>());
    Runnable end =
        () -> {
          open.remove(id);
          port.send(client, new KubeMessage.WatchEnded(id));
        };
    open.put(id, () -> {});
    server.whenRecent(
        ApiRequest.list(filter.kind(), ""),
        failure -> end.run(),
        () -> open.computeIfPresent(id, (same, placeholder) -> follow(client, id, filter, end)));
  }

  private void reportKindsInUse(String client) {
    if (!server.cache().rareKindsInUse().isEmpty()) {
      port.send(client, new KubeMessage.KindsInUse(List.copyOf(server.cache().rareKindsInUse())));
    }
  }

  /** Sends the selected objects, and then their changes. Returns the action that ends this. */
  private Runnable follow(String client, long id, ObjectFilter filter, Runnable expired) {
    reportKindsInUse(client);
    port.send(client, new KubeMessage.Listed(id, objects().list(filter)));
    var served =
        new ServedWatch(
            name,
            client,
            filter,
            server.cache(),
            () -> !exited && watches.get(client).containsKey(id));
    Consumer<WatchEvent> send =
        events.tap(
            listener -> listener.opened(served),
            event -> port.send(client, new KubeMessage.Changed(id, event)));
    return server
        .cache()
        .watch(
            filter,
            revision(),
            new WatchCache.Subscriber() {
              @Override
              public void event(WatchEvent event) {
                send.accept(event);
              }

              @Override
              public void expired() {
                expired.run();
              }
            });
  }

  @Override
  public void lost(String peer) {
    if (peer.equals(etcd) && subscribed) {
      subscribed = false;
      timers.routine().after(RESUBSCRIBE_NANOS, this::subscribe);
    }
    Optional.ofNullable(watches.get(peer))
        .ifPresent(
            open -> {
              open.values().forEach(Runnable::run);
              open.clear();
            });
    streams.lost(peer);
  }
}
