package dev.swarmsim.server.session;

import static dev.swarmsim.server.session.KubeOutcomes.digest;
import static dev.swarmsim.server.session.KubeOutcomes.fails;
import static dev.swarmsim.server.session.KubeOutcomes.failsOtherwise;
import static dev.swarmsim.server.session.KubeOutcomes.isRecorded;
import static dev.swarmsim.server.session.KubeOutcomes.isTool;
import static dev.swarmsim.server.session.KubeOutcomes.reads;
import static dev.swarmsim.server.session.KubeOutcomes.succeeds;
import static dev.swarmsim.server.session.KubeOutcomes.text;
import static dev.swarmsim.server.session.KubeOutcomes.wasRejected;

import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.server.http.HttpHandler;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.kube.KubeTranslator;
import dev.swarmsim.server.kube.KubectlRequest;
import dev.swarmsim.server.kube.ReplayDisks;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.kubectl.Replayed;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.ClusterTerminal;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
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
      command(
          "annotate|apply|autoscale|create|expose|label|patch|replace|rollout +undo|scale|set|taint"
              + "|run(?!.* -(?:i|-stdin|-rm|-attach))");

  /** Further commands whose output shows what they have written. */
  private static final Pattern OTHER_WRITES = command("cordon|delete|rollout +restart|uncordon");

  /** Finds what the admission plug-ins act on that came with Pod Security. */
  private static final Pattern ADMITTED_OTHERWISE =
      Pattern.compile("pod-security\\.kubernetes\\.io/|RuntimeClass|/persistentvolumeclaims/");

  private final SessionWorld world;
  private final boolean startsAdmittedOtherwise;
  private final WorldStage stage;
  private final JournalReplayer.Comparison comparison;
  private final BiConsumer<Exchange, HttpResponse> onResponse;
  private final KubeTranslator translator;
  private final ReplayDisks disks;
  private final long lastWrite;
  private final Map<Long, List<HttpRequest>> drains;

  /** The first tries of the writes that have yet to be settled, by number; never iterated. */
  private final Map<Long, CompletableFuture<HttpResponse>> unsettled = new HashMap<>();

  /** The name generated for a client's object, by the recorded response; never iterated. */
  private final Map<ResponseDigest, String> generated = new HashMap<>();

  private boolean hasNotedDisks;

  /** How much later than in the recording the last line of the terminal began. */
  private long lineDelayNanos;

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
    this.lastWrite =
        exchanges.stream()
            .filter(one -> takes(one) && one.succeeded() && !reads(one))
            .mapToLong(one -> one.call().number())
            .max()
            .orElse(0);
    this.drains = FinishedDrains.of(exchanges);
  }

  private static Pattern command(String names) {
    return Pattern.compile("(?:-\\S+ +(?:[^-\\s]\\S* +)??)*(?:" + names + ") ");
  }

  private boolean isFirstFormat() {
    return world.header().kubernetes().orElseThrow().firstFormat();
  }

  private boolean hadShell() {
    return world.header().kubernetes().orElseThrow().shell();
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
    if (!hadShell()
        && recorded.isControl()
        && request.path().equals("/kubectl")
        && recorded.succeeded()
        && Replayed.mayUseLaterCommand(KubectlRequest.of(request).line())) {
      return true;
    }
    return !hadPodSecurity()
        && !request.method().equals("GET")
        && (startsAdmittedOtherwise
            || (recorded.isControl() && takes(recorded) && translator.hasDefinitions())
            || ADMITTED_OTHERWISE.matcher(request.path() + " " + request.body()).find());
  }

  /** Returns whether a request went to an API server, or ran kubectl or a tool of etcd. */
  private static boolean takes(Exchange recorded) {
    return recorded.call().endpoint().startsWith("kube-apiserver ")
        || (recorded.isControl() && recorded.call().request().path().equals("/kubectl"))
        || isTool(recorded)
        || LineOutcome.of(recorded).isPresent();
  }

  /** Translates the names in a step for the control port. */
  HttpRequest renamed(HttpRequest step) {
    return withBody(step, translator.translate(step.body()));
  }

  /** Called at the time of each recorded request. Returns false if the caller must replay it. */
  boolean begin(Exchange recorded) {
    if (recorded.call().endpoint().equals(ReplayDisks.ENDPOINT)) {
      // An earlier resume has sent it, and this one decides for itself.
      return true;
    }
    if (!disks.haveFaults()) {
      finish();
    }
    String body = recorded.call().request().body();
    if (recorded.isShell() && ClusterTerminal.isKey(body)) {
      awaitKey(recorded);
    } else if (isTool(recorded)
        || (recorded.isShell() && !body.startsWith("kubectl "))
        || (recorded.isControl() && !takes(recorded))) {
      // A fault, a snapshot or a forced cluster can leave only the data of one member.
      disks.awaitCopies();
    }
    if (recorded.isShell() && !ClusterTerminal.isKey(body)) {
      lineDelayNanos = stage.nowNanos() - recorded.call().mark().atNanos();
    }
    if (takes(recorded)) {
      repeat(recorded);
    }
    return takes(recorded);
  }

  /** Gives a line as much time before a key as it had in the recording, and its editor more. */
  private void awaitKey(Exchange key) {
    stage.runTo(Math.max(stage.nowNanos(), key.call().mark().atNanos() + lineDelayNanos));
    long deadline = stage.nowNanos() + PATIENCE_NANOS;
    while (key.call().request().body().startsWith(":wq")
        && !stage.commands().terminal().isEditing()
        && stage.nextNanos() <= deadline) {
      stage.runTo(stage.nextNanos());
    }
  }

  /** Lets the faults of disks act again. Call it at the end of the journal too. */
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
      var _ = pending.thenAccept(now -> onResponse.accept(recorded, now));
    }
  }

  /** Called at the time of a recorded response. Advances time until the write has succeeded. */
  void settle(Exchange recorded) {
    CompletableFuture<HttpResponse> pending = unsettled.remove(recorded.call().number());
    if (pending != null) {
      // A fault may have begun since the request.
      prepareDisks(recorded);
      settle(recorded, pending);
      // Until then the controllers must work too, because later writes can need their results.
      if (recorded.call().number() >= lastWrite) {
        finish();
      }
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
    var _ = pending.thenAccept(late -> onResponse.accept(recorded, late));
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
          "slow and stalled disks work normally from here to the last write, or the end of their"
              + " fault",
          stage);
    }
    return suspended;
  }

  private void conclude(Exchange recorded, HttpResponse response) {
    if (recorded.isShell()) {
      // JournalReplayer compares its outcome.
      return;
    } else if (recorded.isControl() && failsOtherwise(recorded, response)) {
      comparison.noted(
          recorded,
          recorded.call().request().path().substring(1)
              + " fails, and its output was another: "
              + text(response),
          stage);
    } else if (!isRecorded(recorded, response) && shouldRepeatItsOutput(recorded)) {
      comparison.noted(
          recorded,
          "kubectl succeeds, but its output was another, so it may have failed then: "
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

  /** Returns whether it is a write of the built-in kubectl that names nothing generated. */
  private boolean shouldRepeatItsOutput(Exchange recorded) {
    if (!recorded.isControl() || isTool(recorded)) {
      return false;
    }
    String line = KubectlRequest.of(recorded.call().request()).line();
    return (WRITES.matcher(line).lookingAt() || OTHER_WRITES.matcher(line).lookingAt())
        && translator.translate(line).equals(line);
  }

  /**
   * Returns the API server of a request; for the built-in kubectl, that beside the leader of etcd.
   */
  private String serverOf(Exchange recorded) {
    return recorded.isControl()
        ? "kube-apiserver " + translator.leader()
        : recorded.call().endpoint();
  }

  private CompletableFuture<HttpResponse> send(Exchange recorded) {
    HttpRequest request = recorded.call().request();
    HttpHandler endpoint = world.endpoint(recorded.call().endpoint());
    boolean disksChanged = recorded.succeeded() && !reads(recorded) && prepareDisks(recorded);
    if (isTool(recorded)) {
      return endpoint.handle(request);
    } else if (recorded.isShell()) {
      var query = new TreeMap<>(request.query());
      if (LineOutcome.of(recorded).orElseThrow() == LineOutcome.SUCCEEDED) {
        query.put(LineOutcome.PARAMETER, List.of("true"));
      }
      return endpoint.handle(
          renamed(
              new HttpRequest(
                  request.method(), request.path(), query, request.headers(), request.body())));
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
            + (hadShell() ? "" : Replayed.FIRST_COMMANDS.flag())
            + (wasInTime ? Replayed.PATIENT.flag() : "");
    if (recorded.succeeded() && WRITES.matcher(KubectlRequest.of(request).line()).lookingAt()) {
      String forced = flags + Replayed.ACKNOWLEDGED.flag();
      CompletableFuture<HttpResponse> dry =
          endpoint.handle(command(request, forced + Replayed.REHEARSED.flag()));
      // A command that took long may have had no quorum, so it waits for an election at most.
      long limitNanos = wasInTime ? PATIENCE_NANOS : disksChanged ? MIN_TIMEOUT_NANOS : RETRY_NANOS;
      if (await(dry, limitNanos) && succeeds(dry.join())) {
        Optional<HttpResponse> skipped = KubeOutcomes.skippedRollback(recorded, dry.join());
        if (skipped.isPresent()) {
          return CompletableFuture.completedFuture(skipped.get());
        }
        flags = isRecorded(recorded, dry.join()) ? forced : flags;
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
