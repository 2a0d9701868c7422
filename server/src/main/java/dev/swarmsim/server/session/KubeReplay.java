package dev.swarmsim.server.session;

import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.kube.KubeTranslator;
import dev.swarmsim.server.kube.KubectlRequest;
import dev.swarmsim.server.kube.ReplayDisks;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.kube.tools.ToolClient;
import dev.swarmsim.simulator.kubectl.Replayed;
import dev.swarmsim.simulator.run.Stage;
import dev.swarmsim.simulator.scenario.read.ScenarioCatalogue;
import dev.swarmsim.simulator.text.json.Json;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.regex.Pattern;

/**
 * Replays the requests to Kubernetes in a world that has diverged, so that each write has its
 * recorded outcome.
 *
 * <p>A write that was rejected is not sent. One that was acknowledged is {@linkplain KubeTranslator
 * translated and forced}, and the replay waits at its recorded response until it has succeeded, so
 * that later requests find it. One with an unknown outcome is sent as it was. Of the reads, only
 * those of a single object are sent and compared. {@link ReplayDisks} keeps slow disks from losing
 * a write.
 */
final class KubeReplay {
  /** Time for a write to succeed: more than a process needs to start and to take over a lease. */
  private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

  private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** etcd's timeout for a request is this and two election timeouts. */
  private static final long MIN_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(5);

  /** The commands that do nothing but write objects, so that a dry run has their output. */
  private static final Pattern WRITES =
      Pattern.compile(
          "(?:-\\S+ +(?:[^-\\s]\\S*"
              + " +)??)*(?:annotate|apply|create|expose|label|patch|replace|rollout"
              + " +undo|scale|set|taint|run(?!.* -(?:i|-stdin|-rm|-attach))) ");

  private static final Pattern UNAVAILABLE =
      Pattern.compile(
          "was refused|Unable to connect|etcdserver|\\((Timeout|ServiceUnavailable)\\)");

  /** The changes by etcdctl whose errors {@link #hadError} recognizes. */
  private static final Pattern ETCD_WRITES =
      Pattern.compile("member +(add|(remove|promote|update) .*[0-9a-f]{16})|alarm +disarm");

  private static final Pattern ETCD_NOT_YET =
      Pattern.compile(
          "deadline exceeded|timed out|unhealthy cluster|in sync with|not enough started");

  /** Finds what the admission plug-ins act on that came with Pod Security. */
  private static final Pattern ADMITTED_OTHERWISE =
      Pattern.compile("pod-security\\.kubernetes\\.io/|RuntimeClass|/persistentvolumeclaims/");

  private final SessionWorld world;
  private final boolean startsAdmittedOtherwise;
  private final SimStage stage;
  private final JournalReplayer.Comparison comparison;
  private final BiConsumer<Exchange, HttpResponse> onResponse;
  private final KubeTranslator translator;
  private final ReplayDisks disks;
  private final Map<Long, List<HttpRequest>> drains;

  /** The first tries of the writes that have yet to be settled, by number; never iterated. */
  private final Map<Long, CompletableFuture<HttpResponse>> unsettled = new HashMap<>();

  /** The name generated for a client's object, by the recorded response; never iterated. */
  private final Map<ResponseDigest, String> generated = new HashMap<>();

  private boolean hasNotedDisks;

  /**
   * Creates a replay.
   *
   * @param onResponse receives the last response to each request that is sent
   */
  KubeReplay(
      SessionWorld world,
      List<Exchange> exchanges,
      JournalReplayer.Comparison comparison,
      BiConsumer<Exchange, HttpResponse> onResponse) {
    this.world = world;
    this.startsAdmittedOtherwise = ADMITTED_OTHERWISE.matcher(world.header().scenario()).find();
    this.stage = world.cluster();
    this.comparison = comparison;
    this.onResponse = onResponse;
    this.translator = new KubeTranslator(stage, isFirstFormat());
    this.disks = new ReplayDisks(stage, world.endpoint(ReplayDisks.ENDPOINT));
    this.drains = FinishedDrains.of(exchanges);
  }

  private boolean isFirstFormat() {
    return world.header().kubernetes().orElseThrow().firstFormat();
  }

  private boolean hadPodSecurity() {
    return world.header().kubernetes().orElseThrow().podSecurity();
  }

  /**
   * Returns whether this write or a later one may be the first difference, which would be noticed
   * too late to force it.
   */
  boolean mayEndOtherwise(Exchange recorded) {
    HttpRequest request = recorded.call().request();
    return !hadPodSecurity()
        && !request.method().equals("GET")
        && (startsAdmittedOtherwise
            || (recorded.isControl() && takes(recorded) && translator.hasDefinitions())
            || ADMITTED_OTHERWISE.matcher(request.path() + " " + request.body()).find());
  }

  /** Returns whether a request went to an API server, the built-in kubectl or a tool of etcd. */
  private static boolean takes(Exchange recorded) {
    return recorded.call().endpoint().startsWith("kube-apiserver ")
        || (recorded.isControl() && recorded.call().request().path().equals("/kubectl"))
        || isTool(recorded);
  }

  private static boolean isTool(Exchange recorded) {
    return recorded.isControl()
        && ScenarioCatalogue.isTool(recorded.call().request().path().replaceFirst("^/", ""));
  }

  /** The journal has only a hash of etcdctl's output, which is compared with that of each error. */
  private static boolean hadError(Exchange recorded, Function<String, List<String>> errors) {
    HttpRequest request = recorded.call().request();
    return request.path().equals("/etcdctl")
        && errors.apply(request.body().strip().replaceFirst("^etcdctl ", "")).stream()
            .anyMatch(
                error -> isRecorded(recorded, CommandResponse.of(new Stage.Printed(1, "", error))));
  }

  /** Translates the names in a step for the control port. */
  HttpRequest renamed(HttpRequest step) {
    return withBody(step, translator.translate(step.body()));
  }

  /** Called at the time of each recorded request. Returns false if the caller must replay it. */
  boolean begin(Exchange recorded) {
    if (recorded.call().endpoint().equals(ReplayDisks.ENDPOINT)) {
      // An earlier resume has sent it, and this one decides for itself.
      finish();
      return true;
    }
    if (isTool(recorded) || (recorded.isControl() && !takes(recorded))) {
      // A fault, a snapshot or a forced cluster can leave only the data of one member.
      disks.awaitCopies();
    }
    if (takes(recorded)) {
      repeat(recorded);
    }
    return takes(recorded);
  }

  /** Called at the end of the journal, which can lie between the two switches of the disks. */
  void finish() {
    if (unsettled.isEmpty()) {
      disks.resumeDelays();
    }
  }

  private void repeat(Exchange recorded) {
    HttpRequest request = recorded.call().request();
    boolean reads = reads(recorded);
    if (reads ? !translator.namesObject(request) || request.flag("watch") : wasRejected(recorded)) {
      return;
    }
    comparison.submitted(recorded);
    // An object that has not changed is read as it was created, which tells whose name this is.
    digest(recorded)
        .map(known -> generated.get(new ResponseDigest(201, known.length(), known.sum())))
        .ifPresent(name -> translator.identify(request, name));
    CompletableFuture<HttpResponse> pending = send(recorded);
    if (!reads && recorded.succeeded()) {
      unsettled.put(recorded.call().number(), pending);
    } else {
      CompletableFuture<?> unused = pending.thenAccept(now -> onResponse.accept(recorded, now));
    }
  }

  /** Called at the time of a recorded response. Advances time until the write has succeeded. */
  void settle(Exchange recorded) {
    CompletableFuture<HttpResponse> pending = unsettled.remove(recorded.call().number());
    if (pending != null) {
      // A fault may have begun since the request.
      prepareDisks(recorded);
      settle(recorded, pending);
      finish();
    }
  }

  private void settle(Exchange recorded, CompletableFuture<HttpResponse> firstTry) {
    CompletableFuture<HttpResponse> pending = firstTry;
    long deadline = stage.nowNanos() + PATIENCE_NANOS;
    boolean mayBeApplied = false;
    while (await(pending, PATIENCE_NANOS)) {
      HttpResponse response = pending.join();
      int status = ResponseDigest.of(response).status();
      if (mayBeApplied
          && status == (recorded.call().request().method().equals("DELETE") ? 404 : 409)
          && recorded.call().request().method().matches("POST|DELETE")) {
        // The earlier try has timed out, but was stored.
        response = HttpResponse.empty(digest(recorded).orElseThrow().status());
      } else if (fails(recorded, response) && stage.nowNanos() < deadline) {
        mayBeApplied |= status == 0 || status >= 500;
        stage.runTo(stage.nowNanos() + RETRY_NANOS);
        comparison.submitted(recorded);
        pending = send(recorded);
        continue;
      }
      translator
          .created(response)
          .ifPresent(name -> generated.put(digest(recorded).orElseThrow(), name));
      onResponse.accept(recorded, response);
      conclude(recorded, response);
      return;
    }
    // It stays in the API server, and is stored if a later step brings the quorum back.
    CompletableFuture<?> unused = pending.thenAccept(late -> onResponse.accept(recorded, late));
  }

  private boolean await(CompletableFuture<?> response, long limitNanos) {
    boolean done = stage.await(response, limitNanos);
    // The new journal replays a request only after all events of its time.
    stage.runTo(stage.nowNanos());
    return done;
  }

  /** Returns whether the disks now work normally despite a fault. */
  private boolean prepareDisks(Exchange recorded) {
    boolean suspended = disks.prepareWrite();
    if (suspended && !hasNotedDisks) {
      hasNotedDisks = true;
      comparison.noted(
          recorded,
          "slow and stalled disks work normally while this request and later writes are repeated",
          stage);
    }
    return suspended;
  }

  private void conclude(Exchange recorded, HttpResponse response) {
    if (recorded.isControl() && failsOtherwise(recorded, response)) {
      comparison.noted(
          recorded,
          recorded.call().request().path().substring(1)
              + " fails, and its output was another: "
              + text(response),
          stage);
    }
    // The labels had no effect in the recording, so the workloads had their pods.
    for (HttpRequest patch : hadPodSecurity() ? List.<HttpRequest>of() : translator.exemptions()) {
      comparison.noted(
          recorded,
          "%s is exempt from Pod Security until you remove its annotation %s, so that it keeps its pods"
              .formatted(patch.path(), SimAnnotations.POD_SECURITY),
          stage);
      await(world.endpoint(serverOf(recorded)).handle(patch), PATIENCE_NANOS);
    }
    for (HttpRequest list : drains.getOrDefault(recorded.call().number(), List.of())) {
      for (HttpRequest eviction : translator.evictions(list)) {
        comparison.noted(recorded, "the drain also needs POST " + eviction.path(), stage);
        await(world.endpoint(recorded.call().endpoint()).handle(eviction), PATIENCE_NANOS);
      }
    }
  }

  /**
   * Returns the API server of a request; for the built-in kubectl, that beside the leader of etcd.
   */
  private String serverOf(Exchange recorded) {
    return recorded.isControl()
        ? "kube-apiserver " + translator.leader()
        : recorded.call().endpoint();
  }

  private static Optional<ResponseDigest> digest(Exchange recorded) {
    return recorded.response().map(SessionLine.Response::digest);
  }

  private static boolean reads(Exchange recorded) {
    HttpRequest request = recorded.call().request();
    return request.method().matches("GET|HEAD") && request.header("upgrade").isEmpty();
  }

  /**
   * An error of the server leaves the outcome open only if it is a timeout, which takes seconds.
   */
  private static boolean wasRejected(Exchange recorded) {
    return hadError(recorded, ToolClient::rejections)
        || recorded
            .response()
            .filter(response -> response.digest().status() >= 400)
            .filter(
                response ->
                    response.digest().status() < 500
                        || (response.digest().status() != 504
                            && recorded.tookLessThan(RETRY_NANOS)))
            .isPresent();
  }

  private static boolean fails(Exchange recorded, HttpResponse response) {
    if (isTool(recorded)) {
      return failsOtherwise(recorded, response)
          && ETCD_WRITES.matcher(recorded.call().request().body()).find()
          && ETCD_NOT_YET.matcher(text(response)).find()
          && !hadError(recorded, ToolClient::timeouts);
    }
    return recorded.isControl()
        ? failsOtherwise(recorded, response) && UNAVAILABLE.matcher(text(response)).find()
        : !Exchange.isSuccess(ResponseDigest.of(response).status());
  }

  /** Returns whether a typed command fails, and not as it did in the recording. */
  private static boolean failsOtherwise(Exchange recorded, HttpResponse response) {
    return !succeeds(response) && !isRecorded(recorded, response);
  }

  private static boolean succeeds(HttpResponse response) {
    return text(response).startsWith("{\"exit\":0,");
  }

  private static boolean isRecorded(Exchange recorded, HttpResponse response) {
    return digest(recorded).equals(Optional.of(ResponseDigest.of(response)));
  }

  private static String text(HttpResponse response) {
    return response instanceof HttpResponse.Complete whole ? whole.body().strip() : "";
  }

  private CompletableFuture<HttpResponse> send(Exchange recorded) {
    HttpRequest request = recorded.call().request();
    HttpHandler endpoint = world.endpoint(recorded.call().endpoint());
    boolean disksChanged = recorded.succeeded() && !reads(recorded) && prepareDisks(recorded);
    if (isTool(recorded)) {
      return endpoint.handle(request);
    } else if (!recorded.isControl()) {
      return endpoint.handle(
          translator.translate(
              request, recorded.succeeded(), note -> comparison.noted(recorded, note, stage)));
    }
    boolean wasInTime = recorded.tookLessThan(MIN_TIMEOUT_NANOS);
    // The journal lacks the exit code of a command. But if a forced dry run succeeds and prints
    // what the recording has, then the command was acknowledged.
    String flags =
        (isFirstFormat() ? Replayed.FIRST_FORMAT.flag() : "")
            + (hadPodSecurity() ? "" : Replayed.WITHOUT_POD_SECURITY.flag())
            + (wasInTime ? Replayed.PATIENT.flag() : "");
    if (recorded.succeeded() && WRITES.matcher(KubectlRequest.of(request).line()).lookingAt()) {
      String forced = flags + Replayed.ACKNOWLEDGED.flag();
      CompletableFuture<HttpResponse> dry =
          endpoint.handle(command(request, forced + Replayed.REHEARSED.flag()));
      // A command that took long may have had no quorum, so it waits for an election at most.
      long limitNanos = wasInTime ? PATIENCE_NANOS : disksChanged ? MIN_TIMEOUT_NANOS : RETRY_NANOS;
      if (await(dry, limitNanos) && succeeds(dry.join()) && isRecorded(recorded, dry.join())) {
        flags = forced;
      }
    }
    return endpoint.handle(recorded.succeeded() ? command(request, flags) : request);
  }

  private HttpRequest command(HttpRequest request, String flags) {
    KubectlRequest typed = KubectlRequest.of(request);
    String line = flags + translator.translate(typed.line());
    return withBody(
        request,
        typed.files().isEmpty()
            ? line
            : ((Tree) Tree.fromJson(Json.parseWhole(request.body()))).put("line", line).toString());
  }

  private static HttpRequest withBody(HttpRequest request, String body) {
    return new HttpRequest(
        request.method(), request.path(), request.query(), request.headers(), body);
  }
}
