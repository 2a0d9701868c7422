package dev.swarmsim.server.sweep;

import dev.swarmsim.server.client.ClientFault;
import dev.swarmsim.server.client.ClientNetwork;
import dev.swarmsim.server.client.OpenStream;
import dev.swarmsim.server.client.QuorumOutage;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Records the program's requests in one run, and injects the trial's fault. Call it on the world's
 * thread, unless a method says otherwise.
 */
final class ProgramTraffic {
  /** The most writes in one phase that are recorded. */
  static final int MAX_WRITES = 10_000;

  /**
   * A write with the hash of its content. A loop that sends the same write again and again has one.
   */
  private record Content(ApiCall call, int hash) {}

  private record Watch(Rest.Request request, OpenStream stream, long writesBefore) {}

  private final SweptCluster cluster;
  private final Optional<SweepTrial> trial;
  private final UnaryOperator<ApiCall> names;
  private final List<Rest.Request> writes = new ArrayList<>();
  private final Set<Content> contents = new HashSet<>();
  private final List<Watch> watches = new ArrayList<>();
  private final Set<Rest.Request> delivering = new LinkedHashSet<>();
  private final Set<ObjectName> deletedVolumes = new HashSet<>();
  private final AtomicInteger accepted = new AtomicInteger();
  private final AtomicBoolean sentWrite = new AtomicBoolean();
  private Map<String, ObjectName> volumes = Map.of();
  private long phaseNanos;
  private int usefulWrites;
  private int occurrences;
  private boolean holding;
  private long outageEndsNanos;
  private volatile boolean fired;

  /** The requests of one start of the program. Thread-safe. */
  final class Connection implements HttpHandler {
    private volatile boolean used;
    private volatile boolean dead;
    private final CompletableFuture<HttpResponse> hungUp = new CompletableFuture<>();

    boolean isUsed() {
      return used;
    }

    /**
     * Returns whether the program counts as killed. None of its requests arrives or fails any more.
     */
    boolean isDead() {
      return dead;
    }

    void close() {
      dead = true;
    }

    /** Fails the requests that wait, and all later ones. */
    void hangUp() {
      hungUp.complete(HttpResponse.hangUp());
      cluster.network().streams().forEach(OpenStream::abort);
    }

    @Override
    public CompletableFuture<HttpResponse> handle(HttpRequest request) {
      used = true;
      return cluster
          .live()
          .enterAsync(
              stage -> dead ? new CompletableFuture<HttpResponse>() : forward(stage, request, this))
          .thenCompose(
              response ->
                  dead ? new CompletableFuture<>() : CompletableFuture.completedFuture(response))
          .applyToEither(hungUp, response -> response);
    }
  }

  /**
   * @param names replaces the generated names in a call
   */
  ProgramTraffic(SweptCluster cluster, Optional<SweepTrial> trial, UnaryOperator<ApiCall> names) {
    this.cluster = cluster;
    this.trial = trial;
    this.names = names;
  }

  void beginPhase(long nanos) {
    phaseNanos = nanos;
    writes.clear();
    contents.clear();
    delivering.clear();
    deletedVolumes.clear();
    accepted.set(0);
    usefulWrites = 0;
    holding |= due().filter(one -> one.call().isWatch()).isPresent();
    watches.replaceAll(watch -> new Watch(watch.request, watch.stream, watch.stream.writes()));
    hold();
  }

  /** Returns the trial if its fault belongs to this phase. */
  Optional<SweepTrial> due() {
    return trial.filter(one -> one.phaseNanos() == phaseNanos);
  }

  private CompletableFuture<HttpResponse> forward(
      SimStage stage, HttpRequest request, Connection connection) {
    Optional<ApiCall> call = cluster.observer().describe(request);
    boolean newWrite = call.filter(one -> !one.isWatch() && recordWrite(one, request)).isPresent();
    Optional<SweepFault> fault =
        due()
            .filter(
                one ->
                    newWrite
                        && one.call().equals(names.apply(call.get()))
                        && ++occurrences == one.occurrence())
            .map(SweepTrial::fault);
    if (fault.filter(one -> one.onNetwork().takesQuorum()).isPresent()) {
      // Afterwards the managers need time to reconnect and to elect a leader.
      outageEndsNanos = stage.nowNanos() + QuorumOutage.NANOS + TimeUnit.SECONDS.toNanos(15);
    }
    var listener =
        new ClientNetwork.Listener() {
          @Override
          public void fired() {
            if (fault.orElseThrow().kills()) {
              connection.close();
            }
            fired = true;
          }

          @Override
          public void opened(OpenStream stream) {
            call.filter(ApiCall::isWatch)
                .ifPresent(
                    watch -> {
                      watches.add(
                          new Watch(
                              new Rest.Request(watch, cluster.dialect().canExpire(request)),
                              stream,
                              0));
                      hold();
                    });
          }
        };
    return cluster
        .network()
        .send(
            request,
            cluster.manager(stage, fault.equals(Optional.of(SweepFault.LOSE_QUORUM))),
            cluster.dialect(),
            fault.map(SweepFault::onNetwork),
            listener)
        .thenApply(
            response -> {
              accepted.addAndGet(newWrite && response.status() < 300 ? 1 : 0);
              return response;
            });
  }

  private boolean recordWrite(ApiCall call, HttpRequest request) {
    sentWrite.set(true);
    noteVolumes();
    // Equal requests for an object without a name each create another one.
    boolean unnamed =
        call.verb().equals("create")
            && (call.object().name().isEmpty() || call.object().name().endsWith("*"));
    return writes.size() < MAX_WRITES
        && (unnamed
            || contents.add(new Content(call, Objects.hash(request.body(), request.query()))))
        && writes.add(new Rest.Request(call, cluster.dialect().canConflict(request)));
  }

  private void noteVolumes() {
    Map<String, ObjectName> now = cluster.observer().volumes();
    volumes.entrySet().stream()
        .filter(old -> !now.containsKey(old.getKey()))
        .forEach(old -> deletedVolumes.add(old.getValue()));
    volumes = now;
  }

  private Stream<OpenStream> held() {
    return watches.stream()
        .filter(watch -> holding && watch.request.call().equals(trial.orElseThrow().call()))
        .map(Watch::stream);
  }

  private void hold() {
    held().forEach(stream -> cluster.network().inject(ClientFault.LAG_WATCH, stream));
  }

  /** Returns whether the trial's watch has events that the program has not received. */
  boolean isBehind() {
    return held().anyMatch(OpenStream::isBehind);
  }

  /** Breaks, expires or resumes the watch that is behind. */
  void release() {
    held()
        .forEach(
            stream -> cluster.network().inject(trial.orElseThrow().fault().onNetwork(), stream));
    holding = false;
    fired = true;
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
  boolean isInOutage(SimStage stage) {
    return stage.nowNanos()
        < outageEndsNanos + (stage.facts().writable() ? 0 : 2 * QuorumOutage.NANOS);
  }

  /**
   * Notes that the objects have changed. Of the writes after the last change, such as heartbeats,
   * only the first of each kind is tried.
   */
  void objectsChanged() {
    usefulWrites = writes.size();
  }

  /** Returns the phase as it would end now. */
  Rest rest(List<ObservedObject> objects) {
    noteVolumes();
    watches.stream()
        .filter(watch -> watch.stream.writes() > watch.writesBefore)
        .forEach(watch -> delivering.add(watch.request));
    Set<OpenStream> open = Set.copyOf(cluster.network().streams());
    watches.removeIf(watch -> !open.contains(watch.stream));
    var requests = new ArrayList<>(writes.subList(0, usefulWrites));
    var seen = new HashSet<>(requests);
    writes.stream().skip(usefulWrites).filter(seen::add).forEach(requests::add);
    requests.addAll(delivering);
    return new Rest(
        phaseNanos,
        objects,
        Set.copyOf(deletedVolumes),
        requests,
        watches.stream().map(watch -> watch.request.call()).collect(Collectors.toSet()),
        accepted.get());
  }
}
