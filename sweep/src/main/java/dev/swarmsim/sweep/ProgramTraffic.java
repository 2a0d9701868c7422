package dev.swarmsim.sweep;

import dev.swarmsim.server.client.ApiDialect;
import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.client.ClientNetwork;
import dev.swarmsim.server.client.OpenStream;
import dev.swarmsim.server.client.QuorumOutage;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.EffectLog;
import dev.swarmsim.server.observed.ObjectEffect;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.run.WorldStage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Passes the program's requests to the cluster of one run, and injects the trial's fault. Call it
 * on the world's thread, unless a method says otherwise.
 */
final class ProgramTraffic {
  private static final int MAX_FORBIDDEN = 100;

  private record Watch(Rest.Request request, OpenStream stream, long writesBefore) {}

  private final SweptCluster cluster;
  private final Optional<SweepTrial> trial;
  private final UnaryOperator<ApiCall> names;
  private final IgnorePatterns ignored;
  private final List<Watch> watches = new ArrayList<>();
  private final SortedSet<String> forbidden = new TreeSet<>();
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicBoolean sentWrite = new AtomicBoolean();

  /** The watches whose events are held back. */
  private final Set<ApiCall> held = new HashSet<>();

  private RequestLog requests = new RequestLog();
  private long phaseNanos;
  private int occurrences;
  private long outageEndsNanos;

  /** The revision at which the cache of {@link SweepFault#RESTART_STALE} has stopped. */
  private OptionalLong staleRevision = OptionalLong.empty();

  private volatile boolean stale;
  private volatile boolean fired;

  /**
   * @param names replaces the generated names in a call
   */
  ProgramTraffic(
      SweptCluster cluster,
      Optional<SweepTrial> trial,
      UnaryOperator<ApiCall> names,
      IgnorePatterns ignored) {
    this.ignored = ignored;
    this.cluster = cluster;
    this.trial = trial;
    this.names = names;
  }

  void beginPhase(long nanos) {
    phaseNanos = nanos;
    requests = new RequestLog();
    accepted.set(0);
    cluster.observer().effects().rested();
    cluster.observer().effects().clearCounts();
    if (due()
        .filter(one -> one.fault() == SweepFault.RESTART_STALE && one.call().isEmpty())
        .isPresent()) {
      stopCache();
    }
    due().flatMap(SweepTrial::call).filter(ApiCall::isWatch).ifPresent(held::add);
    watches.replaceAll(watch -> new Watch(watch.request, watch.stream, watch.stream.writes()));
    hold();
  }

  /** Returns the trial if its request belongs to this phase. */
  Optional<SweepTrial> due() {
    return trial.filter(one -> one.phaseNanos() == phaseNanos);
  }

  /** Counts a new request, and returns the trial's fault if it is the trial's request. */
  private Optional<SweepFault> faultOf(ApiCall call) {
    if (due().flatMap(SweepTrial::call).equals(Optional.of(names.apply(call)))) {
      occurrences++;
      return due().filter(one -> one.occurrence() == occurrences).map(SweepTrial::fault);
    }
    return Optional.empty();
  }

  CompletableFuture<HttpResponse> forward(
      WorldStage stage, HttpRequest request, ProgramConnection from) {
    Optional<ApiCall> described = cluster.observer().describe(request);
    if (described.isEmpty()) {
      return cluster.send(stage, request);
    }
    ApiCall call = described.get();
    CompletableFuture<HttpResponse> pending;
    if (call.isLease()) {
      pending = cluster.send(stage, request);
    } else if (call.isWatch()) {
      pending = watch(stage, call, request);
    } else if (call.isRead()) {
      pending = read(stage, call, request);
    } else {
      pending = write(stage, call, request, from);
    }
    return pending.thenApply(response -> {
      from.resumption().responded(names.apply(call), response.status());
      if (response.status() == 403 && forbidden.size() < MAX_FORBIDDEN) {
        forbidden.add(names.apply(call).toString());
      }
      return response;
    });
  }

  private CompletableFuture<HttpResponse> watch(
      WorldStage stage, ApiCall call, HttpRequest request) {
    if (fails(new Rest.Request(call.opening(), false), request, false)) {
      return CompletableFuture.completedFuture(cluster.dialect().failure(request));
    }
    var listener =
        new ClientNetwork.Listener() {
          @Override
          public void opened(OpenStream stream) {
            watches.add(
                new Watch(new Rest.Request(call, cluster.dialect().canExpire(request)), stream, 0));
            hold();
          }
        };
    return cluster.send(stage, request, Optional.empty(), listener);
  }

  private CompletableFuture<HttpResponse> read(
      WorldStage stage, ApiCall call, HttpRequest request) {
    ApiDialect api = cluster.dialect();
    var read = new Rest.Request(call, call.isList() && api.canBeStale(request));
    if (stale && read.versioned()) {
      held.add(ApiCall.watch(call.object().kind()));
      return cluster
          .send(stage, api.asOf(request, staleRevision.orElseThrow()))
          .thenApply(response -> {
            if (response.status() == 200) {
              fired = true;
            }
            return response;
          });
    }
    return cluster
        .send(stage, request)
        .thenApply(response ->
            fails(read, request, api.hasFound(response)) ? api.failure(request) : response);
  }

  /** Records a read, and returns whether the trial lets it fail. */
  private boolean fails(Rest.Request read, HttpRequest request, boolean found) {
    if (requests.addRead(read, request, found) && faultOf(read.call()).isPresent()) {
      fired = true;
      return true;
    }
    return false;
  }

  private CompletableFuture<HttpResponse> write(
      WorldStage stage, ApiCall call, HttpRequest request, ProgramConnection from) {
    sentWrite.set(true);
    // The Engines' objects are polled, and this write may remove one.
    EffectLog effects = cluster.observer().effects();
    boolean isFirst = !requests.hasWritten(call.object());
    Optional<Runnable> onChange =
        requests.addWrite(
            new Rest.Request(call, cluster.dialect().canConflict(request)),
            request,
            cluster.observer().instanceOf(call, request));
    if (onChange.isEmpty()) {
      return cluster.send(stage, request);
    }
    // The first write to an object gets its trials anyway, and a reading costs time.
    List<Object> before = isFirst ? List.of() : stateOf(call.object());
    Optional<SweepFault> fault = faultOf(call);
    Optional<ClientFault> onNetwork = fault.flatMap(SweepFault::onNetwork);
    boolean conflicts = fault.equals(Optional.of(SweepFault.CONFLICT));
    if (conflicts) {
      effects.suspend(call.object());
    } else if (fault.equals(Optional.of(SweepFault.RESTART_STALE))) {
      stopCache();
    } else if (onNetwork.filter(ClientFault::takesQuorum).isPresent()) {
      // Afterwards the managers need time to reconnect and to elect a leader.
      outageEndsNanos = stage.nowNanos() + QuorumOutage.NANOS + TimeUnit.SECONDS.toNanos(15);
    }
    var listener =
        new ClientNetwork.Listener() {
          @Override
          public void fired() {
            if (fault.orElseThrow().kills()) {
              from.close();
            }
            fired = true;
          }
        };
    return cluster
        .send(stage, request, onNetwork, listener)
        .thenApply(response -> {
          accepted.addAndGet(response.status() < 300 ? 1 : 0);
          if (!isFirst && response.status() < 300 && !stateOf(call.object()).equals(before)) {
            onChange.get().run();
          }
          if (conflicts) {
            effects.resume();
          }
          return response;
        });
  }

  /** Returns all that is compared of an object: its fields, and the counts of its effects. */
  private List<Object> stateOf(ObjectName written) {
    ObjectName name = cluster.observer().comparedAs(written);
    List<ObservedObject> objects =
        cluster.observer().objects().stream().filter(one -> one.name().equals(name)).toList();
    Map<ObjectEffect, ObjectEffect.Count> effects = effects();
    effects.keySet().removeIf(effect -> !effect.object().equals(name));
    return List.of(ignored.without(objects), effects);
  }

  private Map<ObjectEffect, ObjectEffect.Count> effects() {
    Map<ObjectEffect, ObjectEffect.Count> effects = cluster.observer().effects().counts();
    effects.keySet().removeIf(effect -> ignored.includes(effect.object().toString()));
    return effects;
  }

  private void stopCache() {
    staleRevision = OptionalLong.of(cluster.observer().revision());
  }

  /** Notes that the trial restarts the program now, while it is at rest. */
  void restartAtRest() {
    cluster.observer().effects().rested();
    stale = staleRevision.isPresent();
    fired = trial.orElseThrow().fault() == SweepFault.RESTART;
  }

  private Stream<OpenStream> heldStreams() {
    return watches.stream().filter(watch -> held.contains(watch.request.call())).map(Watch::stream);
  }

  private void hold() {
    heldStreams().forEach(stream -> cluster.network().inject(ClientFault.LAG_WATCH, stream));
  }

  /** Returns whether the program lists from an old cache. Any thread may ask. */
  boolean isStale() {
    return stale;
  }

  /** Returns whether the trial keeps changes from the program. */
  boolean isBehind() {
    return stale || heldStreams().anyMatch(OpenStream::isBehind);
  }

  /** Breaks, expires or resumes the watches that are behind. An old cache catches up. */
  void release() {
    ClientFault ending = trial.orElseThrow().fault().onNetwork().orElse(ClientFault.RESUME_WATCH);
    heldStreams().forEach(stream -> cluster.network().inject(ending, stream));
    held.clear();
    if (!stale) {
      fired = true;
    }
    stale = false;
  }

  /** Returns whether the program has sent any write since the last call. Any thread may ask. */
  boolean sentWrite() {
    return sentWrite.getAndSet(false);
  }

  /** Returns whether the fault has had its effect. Any thread may ask. */
  boolean hasFired() {
    return fired;
  }

  /** Returns whether the cluster may still suffer from the trial's loss of the quorum. */
  boolean isInOutage(WorldStage stage) {
    return stage.nowNanos()
        < outageEndsNanos + (stage.facts().writable() ? 0 : 2 * QuorumOutage.NANOS);
  }

  /** Returns the requests that the cluster has rejected as forbidden. */
  List<String> forbidden() {
    return List.copyOf(forbidden);
  }

  /**
   * Returns the phase as it would end now.
   *
   * @param previous the last result
   * @param ended whether the program has ended
   */
  Rest rest(Rest previous, boolean ended) {
    List<ObservedObject> objects = ignored.without(cluster.observer().objects());
    if (!objects.equals(previous.objects())) {
      requests.objectsChanged();
    }
    for (Watch watch : watches) {
      if (watch.stream.writes() > watch.writesBefore) {
        requests.addWatch(watch.request);
      }
    }
    Set<OpenStream> open = Set.copyOf(cluster.network().streams());
    watches.removeIf(watch -> !open.contains(watch.stream));
    Set<ApiCall> watched =
        watches.stream().map(watch -> watch.request.call()).collect(Collectors.toSet());
    return new Rest(
        phaseNanos,
        objects,
        effects(),
        requests.requests(ended),
        requests.writes(),
        watched.isEmpty() ? requests.polls() : watched,
        accepted.get());
  }
}
