package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * What Kubernetes' default admission plug-ins do to an object, and the warnings for what is not
 * simulated.
 */
class DefaultAdmissionTest {
  private final LoneServer server = new LoneServer(ControllerTable.create(false));

  private ApiResult create(ApiKind kind, String name, String fields) {
    return server.call(
        ApiRequest.create(
            kind,
            MergePatch.plain(
                kind.named(kind.isNamespaced() ? "default" : "", name),
                Yaml.tree("{" + fields + "}"))));
  }

  private ApiResult createPod(String name, String fields) {
    return create(ApiKind.POD, name, "spec: {containers: [{name: a, image: x}], " + fields + "}");
  }

  @ParameterizedTest
  @CsvSource({
    "true, 2Gi, 200, 2Gi",
    "false, 2Gi, 403, 1Gi",
    "true, 500Mi, 422, 1Gi",
    "true, 9Gi, 403, 1Gi"
  })
  void claimGrowsOnlyAsItsClassAndItsLimitsAllow(
      boolean allowed, String size, int code, String capacity) {
    String common = "storageClassName: disks, accessModes: [ReadWriteOnce]";
    create(
        ApiKind.STORAGE_CLASS,
        "disks",
        "provisioner: example.com, allowVolumeExpansion: " + allowed);
    create(
        ApiKind.LIMIT_RANGE,
        "sizes",
        "spec: {limits: [{type: PersistentVolumeClaim, max: {storage: 5Gi}}]}");
    create(
        ApiKind.VOLUME,
        "disk",
        "spec: {%s, capacity: {storage: 1Gi}, csi: {driver: example.com, volumeHandle: h}}"
            .formatted(common));
    Tree claim =
        create(
                ApiKind.CLAIM,
                "data",
                "spec: {%s, resources: {requests: {storage: 1Gi}}}".formatted(common))
            .body();
    server.pass(1);

    ApiResult result =
        server.call(
            ApiRequest.patch(
                ApiKind.CLAIM, claim, Tree.EMPTY.with("spec.resources.requests.storage", size)));
    server.pass(1);

    assertEquals(code, result.code());
    assertEquals(
        capacity,
        server
            .objects()
            .find(ApiKind.CLAIM, claim.key())
            .orElseThrow()
            .text("status.capacity.storage"));
    assertEquals(
        capacity,
        server
            .objects()
            .find(ApiKind.VOLUME, "", "disk")
            .orElseThrow()
            .text("spec.capacity.storage"));
  }

  @Test
  void runtimeClassGivesItsOverheadAndPlacement() {
    create(
        ApiKind.RUNTIME_CLASS,
        "vm",
        "handler: vm, overhead: {podFixed: {cpu: 250m}}, scheduling: {nodeSelector: {runs: vm},"
            + " tolerations: [{key: vm, operator: Exists}]}");

    Tree spec = createPod("p", "runtimeClassName: vm").body().tree("spec");

    assertEquals("250m", spec.text("overhead.cpu"));
    assertEquals("vm", spec.text("nodeSelector.runs"));
    assertEquals("vm", spec.trees("tolerations").getLast().text("key"));
    assertEquals(403, createPod("q", "runtimeClassName: vm, nodeSelector: {runs: other}").code());
  }

  @Test
  void ingressWithoutAClassGetsTheDefaultOne() {
    create(
        ApiKind.INGRESS_CLASS,
        "edge",
        "metadata: {annotations: {ingressclass.kubernetes.io/is-default-class: 'true'}}, spec:"
            + " {controller: example.com/edge}");

    Tree ingress =
        create(
                ApiKind.INGRESS,
                "web",
                "spec: {defaultBackend: {service: {name: web, port: {number: 80}}}}")
            .body();

    assertEquals("edge", ingress.text("spec.ingressClassName"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          securityContext: {runAsUser: 1, fsGroup: 2, seccompProfile: {type: RuntimeDefault}} |
          hostPID: true, os: {name: linux}, setHostnameAsFQDN: false |
          securityContext: {sysctls: [{name: net.ipv4.tcp_syncookies, value: "1"}]} |
          securityContext: {sysctls: [{name: net.core.somaxconn, value: "1"}]} | spec.securityContext.sysctls[0]: swarmsim assumes
          securityContext: {seccompProfile: {type: Localhost, localhostProfile: p}} | every node has this profile
          dnsConfig: {searches: [example.com]} | spec.dnsConfig.searches
          volumes: [{name: v, gcePersistentDisk: {pdName: d}}] | disks that a pod names without a claim
          volumes: [{name: v, ephemeral: {volumeClaimTemplate: {spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1}}}}}}] | claims of ephemeral volumes
          resourceClaims: [{name: gpu, resourceClaimName: gpu}] | allocation of devices
          """)
  void podGetsAWarningOnlyIfARealOneWouldDiffer(String fields, String warning) {
    ApiResult result = createPod("p", fields);

    assertEquals(201, result.code());
    assertEquals(warning == null ? 0 : 1, result.warnings().size());
    result.warnings().forEach(text -> assertTrue(text.contains(warning), text));
  }
}
