package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.rules.RuleTable;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeDecoder;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * Runs single syncs of a controller on a cache that the test fills. Nothing is sent: the test reads
 * the planned requests and events, and may answer them.
 */
public final class Sync {
  /** The date at which a test begins. */
  public static final long START_NANOS = 1_800_000_000 * Times.SECOND;

  private final Controller controller;
  private final ObjectCache objects = new ObjectCache();
  private final SplittableRandom random = new SplittableRandom(1);
  private final NavigableSet<String> queued = new TreeSet<>();
  private final List<Notice> notices = new ArrayList<>();
  private SyncPlan plan;
  private long elapsedNanos;
  private long revision;

  public Sync(Controller controller) {
    this.controller = controller;
  }

  /** Returns the date some seconds before the start, as a field has it. */
  public static String ago(long seconds) {
    return Times.format(START_NANOS - seconds * Times.SECOND);
  }

  /** Returns an object with the uid {@code uid-NAME}, in the namespace default if it needs one. */
  public static Tree object(ApiKind kind, String name, String yaml) {
    Tree named =
        kind.named(kind.isNamespaced() ? "default" : "", name)
            .with("metadata.uid", "uid-" + name)
            .with("metadata.creationTimestamp", ago(3600));
    return MergePatch.plain(named, Yaml.tree(yaml));
  }

  /** Adds or replaces objects, with their defaults, and notifies the controller. */
  public Sync given(Tree... given) {
    return given(List.of(given));
  }

  public Sync given(Collection<Tree> given) {
    for (Tree object : given) {
      ApiKind kind = ApiKind.of(object).orElse(ApiKind.CUSTOM);
      Tree complete =
          kind == ApiKind.CUSTOM
              ? object
              : TreeDecoder.normal(kind.type(), RuleTable.of(kind).defaults(object));
      change(kind, kind.key(object), complete.atRevision(++revision));
    }
    return this;
  }

  /** Removes an object, and notifies the controller. */
  public Sync removed(Tree object) {
    ApiKind kind = ApiKind.of(object).orElse(ApiKind.CUSTOM);
    change(kind, kind.key(object), null);
    return this;
  }

  private void change(ApiKind kind, String key, Tree object) {
    Tree old = objects.put(kind, key, object);
    controller.changed(
        new CacheChange(
            kind,
            Objects.requireNonNullElse(old, Tree.EMPTY),
            Objects.requireNonNullElse(object, Tree.EMPTY),
            objects),
        queued::add);
  }

  /** Returns the keys that the controller has enqueued since the last call. */
  public List<String> takeQueued() {
    List<String> keys = List.copyOf(queued);
    queued.clear();
    return keys;
  }

  /** Advances both clocks. */
  public Sync pass(long seconds) {
    elapsedNanos += seconds * Times.SECOND;
    return this;
  }

  /** Syncs a key. The methods below describe the last sync. */
  public Sync run(String key) {
    plan = new SyncPlan(objects, START_NANOS + elapsedNanos, elapsedNanos, random);
    controller.sync(key, plan);
    notices.clear();
    notices.addAll(plan.notices());
    return this;
  }

  /** Gives each planned request its result, also those that a result adds. */
  public Sync answer(Function<ApiRequest, ApiResult> server) {
    for (int i = 0; i < plan.steps().size(); i++) {
      SyncPlan.Step step = plan.steps().get(i);
      step.ended(server.apply(step.request())).ifPresent(notices::add);
    }
    return this;
  }

  /** Lets each planned request succeed, with its own body as the result. */
  public Sync succeed() {
    return answer(request -> ApiResult.ok(request.body() instanceof Tree body ? body : Tree.EMPTY));
  }

  public ObjectCache objects() {
    return objects;
  }

  public List<ApiRequest> requests() {
    return plan.steps().stream().map(SyncPlan.Step::request).toList();
  }

  public List<ApiRequest> requests(ApiRequest.Verb verb, ApiKind kind) {
    return requests().stream().filter(one -> one.verb() == verb && one.kind() == kind).toList();
  }

  /**
   * Returns the requests in short, such as {@code DELETE pods web-1} or {@code UPDATE jobs
   * pi/status}.
   */
  public List<String> summary() {
    return requests().stream().map(Sync::summary).toList();
  }

  private static String summary(ApiRequest request) {
    String name =
        request.name().isEmpty() && request.body() instanceof Tree body
            ? body.text("metadata.name", body.text("metadata.generateName"))
            : request.name();
    return "%s %s %s%s"
        .formatted(
            request.verb(),
            request.kind().plural(),
            name,
            request.subresource().isEmpty() ? "" : "/" + request.subresource())
        .strip();
  }

  /** Returns the status that is written for an object of a kind; the empty tree if none is. */
  public Tree status(ApiKind kind) {
    return requests().stream()
        .filter(one -> one.kind() == kind && one.subresource().equals("status"))
        .map(one -> one.tree().tree("status"))
        .reduce(Tree.EMPTY, (_, last) -> last);
  }

  /** Returns the events as {@code Reason: message}, with those that results have caused. */
  public List<String> events() {
    return notices.stream().map(one -> one.reason() + ": " + one.message()).toList();
  }

  /** Returns the delay of the next sync; {@code Long.MAX_VALUE} for none. */
  public long againNanos() {
    return plan.againNanos();
  }
}
