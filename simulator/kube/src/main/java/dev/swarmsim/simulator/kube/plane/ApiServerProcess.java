package dev.swarmsim.simulator.kube.plane;

import dev.swarmsim.kubernetes.access.Access;
import dev.swarmsim.kubernetes.access.ApiUser;
import dev.swarmsim.kubernetes.access.Authorizer;
import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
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
import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.kube.wire.KubeMessage;
import dev.swarmsim.simulator.kube.wire.MessagePort;
import dev.swarmsim.simulator.kube.wire.ProcessTimers;
import dev.swarmsim.simulator.kube.wire.StorePosition;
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
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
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
  private final PlaneCertificates certificates;
  private final LongSupplier storeTimeoutNanos;

  /** The history of etcd that it has read last. */
  private StoreHistory history;

  /** The history of its lists and watches, which is another one while it is stale. */
  private StoreHistory watchedHistory;

  /** For each client, the last watch that it has continued from another history. */
  private final Map<String, MisledWatch> misled = new TreeMap<>();

  private record MisledWatch(long id, long revision) {}

  private boolean subscribed;
  private boolean exited;
  private boolean timedOut;
  private boolean hasRoles = true;
  private boolean adminNeedsBinding;

  /**
   * Starts the server. Call it on the process.
   *
   * @param storeTimeoutNanos supplies how long etcd lets a request take
   */
  public ApiServerProcess(
      Infrastructure infrastructure,
      PlaneEvents events,
      String name,
      SimProcess process,
      ImportedObjects imported,
      PlaneCertificates certificates,
      LongSupplier storeTimeoutNanos) {
    this.certificates = certificates;
    this.storeTimeoutNanos = storeTimeoutNanos;
    this.history = events.shown();
    this.watchedHistory = history;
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
    server.auditWith(this::audit);
    subscribe();
  }

  /** No history explains a request that spans a restore, or a list from a stale cache. */
  private Consumer<ApiResult> audit(ApiRequest request, Consumer<ApiResult> result) {
    int began = history.number();
    return events.tap(
        history,
        () ->
            history.number() == began
                && !(server.isStale() && request.verb() == ApiRequest.Verb.LIST),
        listener -> listener.began(name, request),
        result);
  }

  /** Returns why no client accepts its certificate; empty while that is valid. */
  public Optional<String> certificateError() {
    return certificates.error();
  }

  /**
   * Returns whether it has read the roles. Until then it forbids all requests but those of a
   * super-admin.
   */
  public boolean hasRoles() {
    return hasRoles;
  }

  /**
   * Sets {@link #hasRoles()}. From then on the administrator depends on a binding, as under
   * kubeadm.
   */
  public void hasRoles(boolean read) {
    hasRoles = read;
    adminNeedsBinding = true;
    infrastructure.changes().report(WorldPart.MACHINES);
  }

  /**
   * Returns whether the user of {@code admin.conf} has no permission. kubeadm's binding for that
   * user is not stored, and counts as present unless etcd has begun without data.
   */
  public boolean forbidsAdmin() {
    return !hasRoles
        || (adminNeedsBinding
            && watchedHistory.beganEmpty()
            && new Authorizer(objects())
                .grants(ApiUser.KUBEADM_ADMIN, "").stream()
                    .noneMatch(
                        grant -> grant.binding().text("roleRef.name").equals("cluster-admin")));
  }

  /** Returns whether a restore of etcd has made its lists and watches stale. */
  public boolean isStale() {
    return server.isStale();
  }

  /** Returns the addresses of the components whose caches have writes that etcd has given up. */
  public List<String> misledClients() {
    return misled.keySet().stream()
        .filter(client -> watches.get(client).containsKey(misled.get(client).id()))
        .toList();
  }

  /** Returns the last revision that one of the {@link #misledClients} has seen. */
  public long revisionSeenBy(String client) {
    return misled.get(client).revision();
  }

  /** Returns the revision of its lists and watches. */
  public long watchedRevision() {
    return server.watchCache().revision();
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
      if (certificates.areValid()) {
        StorePosition read =
            revision() == 0 ? StorePosition.NONE : new StorePosition(history.number(), revision());
        port.send(etcd, new KubeMessage.Subscribe(read, server.watchCache().revision()));
      }
      timers.routine().after(RESUBSCRIBE_NANOS, this::subscribe);
    }
  }

  @Override
  public void commit(
      List<StoreTransaction.Put> puts, long compactTo, boolean patient, Callback callback) {
    commit(new KubeMessage.Commit(port.nextId(), puts, compactTo), patient, callback);
  }

  private void commit(KubeMessage.Commit commit, boolean patient, Callback callback) {
    request(
        commit.id(),
        commit,
        (ending, revision) -> {
          if (timedOut != (ending == Ending.TIMED_OUT)) {
            timedOut = !timedOut;
            infrastructure.changes().report(WorldPart.MACHINES);
          }
          if (patient && ending == Ending.TIMED_OUT) {
            // The first copy in the log gets the reply for this id, and later ones conflict.
            commit(commit, true, callback);
          } else {
            callback.ended(ending, revision);
          }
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
            process.routineNanos() + storeTimeoutNanos.getAsLong(),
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
      pending.replaceAll((_, sent) -> new Pending(sent.deadlineNanos(), null, sent.callback()));
    }
    switch (message) {
      case KubeMessage.Contents contents -> load(contents);
      case KubeMessage.Changes(var changes) ->
          changes.stream()
              .filter(change -> change.revision() > server.cache().revision())
              .forEach(change -> {
                infrastructure
                    .trace()
                    .record(infrastructure.nowNanos(), name, change.key(), change.revision());
                events.publish(history, listener -> listener.caching(name, revision(), change));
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

  private void load(KubeMessage.Contents contents) {
    long revision = contents.at().revision();
    StoreHistory next = events.history(contents.at().history());
    boolean consistent =
        revision() == 0
            || (!server.isStale()
                && next.includes(new StorePosition(history.number(), revision())));
    history = next;
    events.publish(history, listener -> listener.loaded(name, revision, contents.entries()));
    if (consistent || contents.unwatched().isEmpty()) {
      watchedHistory = history;
      server.load(revision, contents.entries());
      return;
    }
    if (!server.isStale()) {
      infrastructure.addFinding(
          "the API server on %s has not noticed %s: its lists and watches keep what was given up, and miss all changes up to revision %d"
              .formatted(name, history.origin(), revision()),
          "restart it");
      watches.forEach((client, open) ->
          open.keySet().forEach(id -> port.send(client, new KubeMessage.Waiting(id))));
    }
    server.loadUnnoticed(revision, contents.entries(), contents.unwatched().get());
  }

  // ---- Components

  /** A client's certificate counts for each request, the server's only for a new connection. */
  private boolean rejects(String client) {
    return certificates.isOutdatedIn(client)
        || (!certificates.areValid() && watches.getOrDefault(client, Map.of()).isEmpty());
  }

  private static ApiResult forbidden(String client, ApiRequest request) {
    String program = MessagePort.programAt(client);
    String user =
        "system:"
            + (program.startsWith("kubelet")
                ? program.replace("kubelet on ", "node:")
                : program.replaceFirst(" .*", ""));
    return Authorizer.withoutRoles(user, Access.of(request, request.kind().resource(), false))
        .result();
  }

  @Override
  public void received(String from, KubeMessage message) {
    switch (message) {
      case KubeMessage.FromStore stored -> fromStore(stored);
      case KubeMessage.Call call when rejects(from) ->
          port.send(
              from,
              new KubeMessage.Reply(
                  call.id(), new ApiError(401, "Unauthorized", "Unauthorized").result()));
      case KubeMessage.Call call when !hasRoles ->
          port.send(from, new KubeMessage.Reply(call.id(), forbidden(from, call.request())));
      case KubeMessage.Watch watch when rejects(from) ->
          port.send(from, new KubeMessage.WatchEnded(watch.id()));
      case KubeMessage.Call(long id, var request) -> {
        events.publish(history, listener -> listener.called(request));
        server.handle(request, result -> port.send(from, new KubeMessage.Reply(id, result)));
      }
      case KubeMessage.Watch watch -> watch(from, watch);
      case KubeMessage.Ping(var ids) -> {
        Map<Long, Runnable> open = watches.getOrDefault(from, new TreeMap<>());
        List.copyOf(open.keySet()).stream()
            .filter(id -> !ids.contains(id))
            .forEach(id -> open.remove(id).run());
        ids.stream()
            .filter(id -> !open.containsKey(id))
            .forEach(id -> port.send(from, new KubeMessage.WatchEnded(id)));
        port.send(from, new KubeMessage.Pong(server.watchCache().revision()));
      }
      case KubeMessage.StreamOutput output -> streams.received(from, output);
      case KubeMessage.StreamEnd end -> streams.ended(end);
      default -> throw new IllegalStateException("an API server received " + message);
    }
  }

  private void watch(String client, KubeMessage.Watch watch) {
    long id = watch.id();
    Map<Long, Runnable> open = watches.computeIfAbsent(client, _ -> new TreeMap<>());
    Runnable end =
        () -> {
          open.remove(id);
          port.send(client, new KubeMessage.WatchEnded(id));
        };
    open.put(id, () -> {});
    server.whenRecent(
        ApiRequest.list(watch.filter().kind(), ""),
        _ -> end.run(),
        () -> open.computeIfPresent(id, (_, _) -> follow(client, watch, end)));
  }

  private void reportKindsInUse(String client) {
    if (!server.cache().rareKindsInUse().isEmpty()) {
      port.send(client, new KubeMessage.KindsInUse(List.copyOf(server.cache().rareKindsInUse())));
    }
  }

  /**
   * Sends the selected objects, and then their changes. Returns the action that ends this.
   *
   * <p>A real client lists again only if its revision is too old. That makes no difference, except
   * after a restore: then its revision belongs to another history, and it keeps its cache.
   */
  private Runnable follow(String client, KubeMessage.Watch watch, Runnable expired) {
    long id = watch.id();
    ObjectFilter filter = watch.filter();
    WatchCache cache = server.watchCache();
    Consumer<WatchEvent> send = event -> port.send(client, new KubeMessage.Changed(id, event));
    reportKindsInUse(client);
    long known = watch.after().revision();
    if (!watchedHistory.includes(watch.after()) && cache.canResume(filter.kind(), known)) {
      port.send(client, new KubeMessage.Waiting(id));
      misled.put(client, new MisledWatch(id, known));
      if (events.isFirstWarning(client, history)) {
        infrastructure.addFinding(
            "the %s has not noticed %s: it acts on what was given up, and misses all changes up to revision %d"
                .formatted(MessagePort.programAt(client), history.origin(), known),
            "restart it");
      }
      return subscribe(filter, known, send, expired);
    }

    var at = new StorePosition(watchedHistory.number(), cache.revision());
    port.send(client, new KubeMessage.Listed(id, cache.objects().list(filter), at));
    BooleanSupplier checked = () -> !server.isStale();
    var served =
        new ServedWatch(
            name,
            client,
            filter,
            cache,
            () -> !exited && watches.get(client).containsKey(id) && checked.getAsBoolean());
    return subscribe(
        filter,
        at.revision(),
        events.tap(history, checked, listener -> listener.opened(served), send),
        expired);
  }

  private Runnable subscribe(
      ObjectFilter filter, long after, Consumer<WatchEvent> send, Runnable expired) {
    return server
        .watchCache()
        .watch(
            filter,
            after,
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
        .ifPresent(open -> {
          open.values().forEach(Runnable::run);
          open.clear();
        });

    streams.lost(peer);
  }

  /** A real watch ends with its connection, so none may continue after a gap. */
  @Override
  public void interrupted(String peer) {
    Map<Long, Runnable> open = watches.getOrDefault(peer, Map.of());
    if (open.isEmpty()) {
      return;
    }
    port.discardUnsent(peer);
    open.keySet().forEach(id -> port.send(peer, new KubeMessage.WatchEnded(id)));
    open.values().forEach(Runnable::run);
    open.clear();
  }
}
