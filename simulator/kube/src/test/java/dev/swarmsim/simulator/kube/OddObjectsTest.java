package dev.swarmsim.simulator.kube;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.SchemaField;
import dev.swarmsim.kubernetes.schema.SchemaType;
import dev.swarmsim.kubernetes.table.KindColumns;
import dev.swarmsim.simulator.kube.plugin.KubeCluster;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that no object stops a cluster. Random fields of valid objects get extreme values; the API
 * may reject them, but what it accepts must not throw in any controller, table or kubelet.
 */
class OddObjectsTest {
  private static final List<Object> TEXTS =
      List.of(
          "",
          "a",
          "web",
          "w1",
          "-1",
          "150%",
          "../..",
          "a:b",
          "%s",
          "$(",
          "0.0.0.0",
          "None",
          "True",
          "Ready",
          "x".repeat(300),
          "metadata.name",
          "* * * * *");
  private static final List<Object> NUMBERS =
      List.of(0L, -1L, 1L, 3L, 65_536L, (long) Integer.MAX_VALUE, (long) Integer.MIN_VALUE);

  private static final Tree LABELS = Tree.of("app", "web");
  private static final Tree SPEC =
      Tree.of("containers", List.of(Tree.of("name", "web", "image", "nginx")));
  private static final Tree TEMPLATE = Tree.of("spec", SPEC).with("metadata.labels", LABELS);
  private static final Tree JOB = Tree.of("template", TEMPLATE.with("spec.restartPolicy", "Never"));
  private static final Tree STORAGE = Tree.of("accessModes", List.of("ReadWriteOnce"));

  static LongStream seeds() {
    return LongStream.range(0, Long.getLong("swarmsim.seeds", 2));
  }

  private static Tree spec(ApiKind kind) {
    return switch (kind) {
      case POD -> SPEC;
      case DEPLOYMENT, REPLICA_SET, STATEFUL_SET, DAEMON_SET ->
          Tree.of("template", TEMPLATE).with("selector.matchLabels", LABELS);
      case JOB -> JOB;
      case CRON_JOB -> Tree.of("schedule", "* * * * *").with("jobTemplate.spec", JOB);
      case SERVICE -> Tree.of("selector", LABELS, "ports", List.of(Tree.of("port", 80)));
      case BUDGET -> Tree.EMPTY.with("selector.matchLabels", LABELS);
      case CLAIM -> STORAGE.with("resources.requests.storage", "1Gi");
      case VOLUME -> STORAGE.with("capacity.storage", "1Gi").with("hostPath.path", "/data");
      default -> null;
    };
  }

  @ParameterizedTest
  @MethodSource("seeds")
  @Tag("slow")
  void acceptedObjectsStopNothing(long seed) throws ScenarioException {
    var random = new SplittableRandom(seed);
    ScenarioSpec scenario =
        KubeRun.READER.read(
            "odd.yaml",
            "{scenario: 1, name: odd, cluster: {orchestrator: kubernetes, managers: 1, workers:"
                + " 2}}");
    WorldStage stage = KubeRun.open(scenario, RunOptions.DEFAULT.withSeed(seed));
    // A client that writes any status can violate invariants, as in a real cluster.
    stage.violations().listen(_ -> {});
    for (int round = 0; round < 300; round++) {
      ApiKind kind = random.nextInt(3) == 0 ? ApiKind.POD : pick(ApiKind.BUILT_IN, random);
      List<Tree> stored =
          List.copyOf(KubeCluster.of(stage.cluster()).software().objects().all(kind));
      Tree object =
          stored.isEmpty() || random.nextInt(3) > 0
              ? kind.named(kind.isNamespaced() ? "default" : "", "o" + round)
                  .put("spec", spec(kind))
              : pick(stored, random);
      for (int left = 1 + random.nextInt(3); left > 0; left--) {
        object = odd(kind.type(), object, random);
      }
      ApiRequest request =
          object.uid().isEmpty()
              ? ApiRequest.create(kind, object)
              : ApiRequest.update(kind, object)
                  .at(kind.has("status") && random.nextBoolean() ? "status" : "");
      KubeCluster.of(stage.cluster())
          .software()
          .node("cp1")
          .apiServer()
          .orElseThrow()
          .serve(server -> server.handle(request.with("fieldManager", "test"), _ -> {}));
      stage.runFor(Times.SECOND / 2);
      KubeCluster.of(stage.cluster())
          .software()
          .objects()
          .all(kind)
          .forEach(one -> KindColumns.cells(kind, one, 0));
    }
    stage.runFor(Times.MINUTE);
  }

  private static <T> T pick(List<T> items, RandomGenerator random) {
    return items.get(random.nextInt(items.size()));
  }

  /** Changes one field; mostly one that is there, so that deep ones are reached. */
  private static Tree odd(SchemaType type, Tree tree, RandomGenerator random) {
    List<SchemaField> all =
        type.fields().stream()
            .filter(field -> !field.name().equals("metadata") || random.nextInt(4) == 0)
            .toList();
    List<SchemaField> present =
        all.stream()
            .filter(field -> field.type() != null && tree.get(field.name()) != null)
            .toList();
    if (all.isEmpty()) {
      return tree;
    }
    SchemaField field = pick(present.isEmpty() || random.nextInt(3) == 0 ? all : present, random);
    Object old =
        tree.get(field.name()) instanceof List<?> items && !items.isEmpty()
            ? items.getFirst()
            : tree.get(field.name());
    Object value = value(field, old, random);
    return tree.put(
        field.name(),
        switch (field.arity()) {
          case ONE -> value;
          case LIST -> random.nextInt(5) == 0 ? List.of(value, value) : List.of(value);
          case MAP ->
              Tree.of(pick(List.of("cpu", "memory", "pods", "app", "storage"), random), value);
        });
  }

  private static Object value(SchemaField field, Object old, RandomGenerator random) {
    if (field.type() != null) {
      Tree tree =
          old instanceof Tree known && field.arity() != SchemaField.Arity.MAP ? known : Tree.EMPTY;
      for (SchemaField inner : field.type().fields()) {
        if (inner.flags().has("required")
            && inner.arity() == SchemaField.Arity.ONE
            && tree.get(inner.name()) == null) {
          tree =
              tree.put(
                  inner.name(),
                  inner.element().equals("string") && inner.options().isEmpty()
                      ? "web"
                      : value(inner, null, random));
        }
      }
      return odd(field.type(), tree, random);
    }
    return switch (field.element()) {
      // Thousands of pods would only make the test slow.
      case "int32" ->
          pick(
              NUMBERS.subList(0, field.name().matches("replicas|parallelism") ? 4 : NUMBERS.size()),
              random);
      case "int64" -> pick(List.of(pick(NUMBERS, random), Long.MAX_VALUE, Long.MIN_VALUE), random);
      case "bool" -> random.nextBoolean();
      case "IntOrString" -> pick(random.nextBoolean() ? TEXTS : NUMBERS, random);
      case "Quantity" -> pick(List.of("0", "-1", "1n", "1", "8Ei", "1e18"), random);
      case "Time", "MicroTime" ->
          pick(
              List.of("0001-01-01T00:00:00Z", "9999-12-31T23:59:59Z", "2026-01-01T00:00:00+14:00"),
              random);
      case "RawExtension", "FieldsV1" ->
          Tree.of("spec", pick(List.of(Tree.EMPTY, "a", Tree.of("template", 1)), random));
      default -> field.options().isEmpty() ? pick(TEXTS, random) : pick(field.options(), random);
    };
  }
}
