package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.custom.SchemaPruning;
import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ApiView;
import dev.swarmsim.kubernetes.schema.OpenApi;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the kinds that most clusters lack, and what they do to other requests. */
class MoreKindsTest {
  private static final Tree SPEC =
      Tree.of("containers", List.of(Tree.of("name", "c", "image", "nginx")));

  private final LoneServer server = new LoneServer(ControllerTable.create(false));

  private static Tree pod(String name) {
    return ApiKind.POD.named("default", name).put("spec", SPEC);
  }

  private static Tree webhook(String policy, String resource) {
    return ApiKind.VALIDATING_WEBHOOKS
        .named("", "guard")
        .plus(
            "webhooks",
            Tree.of(
                    "name",
                    "guard.example.com",
                    "sideEffects",
                    "None",
                    "failurePolicy",
                    policy,
                    "admissionReviewVersions",
                    List.of("v1"))
                .with("clientConfig.service", Tree.of("namespace", "default", "name", "guard"))
                .plus(
                    "rules",
                    Tree.of(
                        "apiGroups",
                        List.of("*"),
                        "apiVersions",
                        List.of("*"),
                        "operations",
                        List.of("*"),
                        "resources",
                        List.of(resource))));
  }

  @Test
  void everyKindHasItsOwnTypeInBothVersionsOfOpenApi() {
    Tree definitions =
        OpenApi.version2(ApiKind.BUILT_IN.stream().map(ApiKind::resource).toList(), "v")
            .tree("definitions");

    for (ApiKind kind : ApiKind.BUILT_IN) {
      String group =
          kind.resource().group().isEmpty() ? "core" : kind.resource().group().split("\\.", 2)[0];
      assertTrue(
          kind.type()
              .fullName()
              .endsWith(group + "." + kind.resource().version() + "." + kind.kind()),
          kind.name());
      assertEquals(
          "#/definitions/io.k8s.apimachinery.pkg.apis.meta.v1.ObjectMeta",
          ((Tree) definitions.get(kind.type().fullName())).text("properties.metadata.$ref"));
    }
  }

  @Test
  void kindWithoutEffectIsStoredWithAWarning() {
    ApiResult result =
        server.call(
            ApiRequest.create(
                ApiKind.RUNTIME_CLASS,
                ApiKind.RUNTIME_CLASS.named("", "fast").put("handler", "fast")));

    assertEquals(
        List.of("swarmsim stores this RuntimeClass, but assumes that every node has its handler"),
        result.warnings());
    assertEquals(
        "fast", server.must(ApiRequest.get(ApiKind.RUNTIME_CLASS, "", "fast")).text("handler"));
  }

  @Test
  void firstReplicationControllerGetsItsPodsAndTakesThemAlong() {
    Tree controller =
        server.create(
            ApiKind.REPLICATION_CONTROLLER
                .named("default", "old")
                .with("spec.replicas", 2)
                .with("spec.template.metadata.labels", Tree.of("app", "old"))
                .with("spec.template.spec", SPEC));
    server.pass(1);
    assertEquals(2, server.objects().ownedBy(ApiKind.POD, controller.uid()).size());

    server.must(
        ApiRequest.delete(ApiKind.REPLICATION_CONTROLLER, controller)
            .withBodyField("propagationPolicy", "Background"));
    server.pass(1);
    assertEquals(0, server.objects().all(ApiKind.POD).size());
  }

  @Test
  void updateOfAnAutoscalerInVersionOneKeepsItsOtherMetrics() {
    Tree memory = ApiView.cpuMetric(50).with("resource.name", "memory");
    Tree scaler =
        server.create(
            ApiKind.AUTOSCALER
                .named("default", "web")
                .with("spec.maxReplicas", 3)
                .with(
                    "spec.scaleTargetRef",
                    Tree.of("apiVersion", "apps/v1", "kind", "Deployment", "name", "web"))
                .with("spec.metrics", List.of(memory, ApiView.cpuMetric(60))));

    Tree patched =
        server.must(
            ApiRequest.patch(
                    ApiKind.AUTOSCALER,
                    scaler,
                    Tree.EMPTY.with("spec.targetCPUUtilizationPercentage", 70))
                .with("apiVersion", "autoscaling/v1"));

    assertEquals(List.of(memory, ApiView.cpuMetric(70)), patched.trees("spec.metrics"));
  }

  @ParameterizedTest
  @CsvSource({
    "Fail, pods, 500",
    "Fail, *, 500",
    "Fail, */*, 500",
    "Ignore, pods, 201",
    "Fail, pods/status, 201",
    "Fail, secrets, 201"
  })
  void webhookWithoutAServiceFailsWhatItSelects(String policy, String resource, int code) {
    Tree configuration = server.create(webhook(policy, resource));

    assertEquals(code, server.call(ApiRequest.create(ApiKind.POD, pod("p"))).code());
    server.must(ApiRequest.delete(ApiKind.VALIDATING_WEBHOOKS, configuration));
  }

  @Test
  void limitRangeFillsInLimitsAndRejectsLargerOnes() {
    server.create(
        ApiKind.LIMIT_RANGE
            .named("default", "sizes")
            .plus("spec.limits", Tree.of("type", "Container", "max", Tree.of("cpu", "1"))));

    assertEquals(
        "1",
        server
            .create(pod("plain"))
            .trees("spec.containers")
            .getFirst()
            .text("resources.requests.cpu"));
    assertEquals(
        "pods \"big\" is forbidden: maximum cpu usage per Container is 1, but limit is 2",
        server
            .call(
                ApiRequest.create(
                    ApiKind.POD,
                    pod("big")
                        .edit("spec.containers", one -> one.with("resources.limits.cpu", "2"))))
            .message());
  }

  @Test
  void applyCreatesAnObjectThatNamesAVersion() {
    Tree map = ApiKind.CONFIG_MAP.named("default", "a").with("metadata.resourceVersion", "1");
    var apply =
        new ApiRequest(
            ApiRequest.Verb.PATCH,
            ApiKind.CONFIG_MAP,
            "default",
            "a",
            "",
            map,
            Tree.of("patchType", "apply"));

    assertEquals(201, server.call(apply).code());
    assertEquals(409, server.call(apply).code());
  }

  @Test
  void defaultsThatOutgrowEtcdAreRejectedBeforeTheyAreWritten() {
    Tree schema = Tree.EMPTY.with("items.properties.text.default", "x".repeat(100_000));

    assertEquals(
        15,
        ((List<?>) SchemaPruning.withDefaults(schema, Collections.nCopies(15, Tree.EMPTY))).size());
    assertEquals(
        413,
        assertThrows(
                ApiError.class,
                () -> SchemaPruning.withDefaults(schema, Collections.nCopies(16, Tree.EMPTY)))
            .code());
  }

  @Test
  void outOfServiceTaintRemovesOnlyTheDeletedPodsOfANode() {
    Tree node = server.create(ApiKind.NODE.named("", "lost"));
    server.create(
        pod("kept")
            .with("spec.nodeName", "lost")
            .plus("spec.tolerations", Tree.of("operator", "Exists")));
    server.must(
        ApiRequest.delete(
            ApiKind.POD, server.create(pod("deleted").with("spec.nodeName", "lost"))));
    server.pass(5);
    assertEquals(2, server.objects().all(ApiKind.POD).size());

    server.must(
        ApiRequest.patch(
            ApiKind.NODE,
            node,
            Tree.EMPTY.plus(
                "spec.taints", Nodes.taint("node.kubernetes.io/out-of-service", "NoExecute"))));
    server.pass(20);

    assertEquals(
        List.of("kept"), server.objects().all(ApiKind.POD).stream().map(Tree::name).toList());
  }

  @Test
  void misplacedOrMalformedAnnotationCausesAWarning() {
    Tree pod =
        pod("p")
            .withAnnotation(SimAnnotations.EXITS, "soon")
            .withAnnotation(SimAnnotations.HEALTH + ".d", "fails")
            .withAnnotation(SimAnnotations.HEALTH, "fails after 2m");

    assertEquals(2, server.call(ApiRequest.create(ApiKind.POD, pod)).warnings().size());
    assertEquals(
        Optional.of(true), SimAnnotations.passes(pod, "c", "liveness", 119 * Times.SECOND));
    assertEquals(
        Optional.of(false), SimAnnotations.passes(pod, "c", "liveness", 120 * Times.SECOND));
  }
}
