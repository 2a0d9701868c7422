package dev.swarmsim.kubernetes.security;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.apiserver.LoneServer;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Pod Security admission at an API server. The differential test compares these messages with the
 * real ones.
 */
class PodSecurityTest {
  private static final Tree RESTRICTED =
      Yaml.tree(
          """
          {securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}},
           containers: [{name: a, image: x, securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}}]}
          """);

  private final LoneServer server = new LoneServer(ControllerTable.create(false));

  private ApiResult patchNamespace(Tree patch) {
    return server.call(
        ApiRequest.patch(ApiKind.NAMESPACE, ApiKind.NAMESPACE.named("", "default"), patch));
  }

  private ApiResult label(String key, String value) {
    return patchNamespace(Tree.EMPTY.withLabel(SecurityLevel.PREFIX + key, value));
  }

  private static Tree spec(String ofPod, String ofContainer) {
    return MergePatch.plain(RESTRICTED, Yaml.tree("{" + ofPod + "}"))
        .edit("containers", one -> MergePatch.plain(one, Yaml.tree("{" + ofContainer + "}")));
  }

  private ApiResult create(String name, Tree spec) {
    return server.call(
        ApiRequest.create(ApiKind.POD, ApiKind.POD.named("default", name).put("spec", spec)));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          restricted | latest | `` | `` |
          privileged | latest | hostPID: true | `` |
          baseline | latest | hostPID: true, hostIPC: true | `` | host namespaces (hostPID=true, hostIPC=true)
          baseline | latest | `` | ports: [{containerPort: 1, hostPort: 90}, {containerPort: 2, hostPort: 100}] | hostPort (container "a" uses hostPorts 100, 90)
          baseline | latest | volumes: [{name: v, hostPath: {path: /}}] | `` | hostPath volumes (volume "v")
          restricted | latest | volumes: [{name: v, hostPath: {path: /}}] | `` | restricted volume types (volume "v" uses restricted volume type "hostPath")
          baseline | latest | `` | securityContext: {capabilities: {add: [CHOWN, NET_RAW]}} | non-default capabilities (container "a" must not include "NET_RAW" in securityContext.capabilities.add)
          restricted | v1.21 | `` | securityContext: {capabilities: {add: [CHOWN]}} |
          restricted | v1.22 | `` | securityContext: {capabilities: {add: [CHOWN]}} | unrestricted capabilities (container "a" must not include "CHOWN" in securityContext.capabilities.add)
          restricted | latest | `` | securityContext: {privileged: true, allowPrivilegeEscalation: null} | privileged (container "a" must not set securityContext.privileged=true), allowPrivilegeEscalation != false (container "a" must set securityContext.allowPrivilegeEscalation=false)
          restricted | latest | securityContext: {runAsUser: 0} | securityContext: {runAsUser: 0} | runAsUser=0 (pod and container "a" must not set runAsUser=0)
          restricted | latest | securityContext: {runAsNonRoot: null} | `` | runAsNonRoot != true (pod or container "a" must set securityContext.runAsNonRoot=true)
          restricted | latest | securityContext: {runAsNonRoot: null} | securityContext: {runAsNonRoot: true} |
          baseline | latest | `` | securityContext: {seccompProfile: {type: Unconfined}} | seccompProfile (container "a" must not set securityContext.seccompProfile.type to "Unconfined")
          baseline | latest | securityContext: {appArmorProfile: {type: Unconfined}} | `` | forbidden AppArmor profile (pod must not set AppArmor profile type to "Unconfined")
          baseline | latest | securityContext: {seLinuxOptions: {type: spc_t, role: r}} | `` | seLinuxOptions (pod set forbidden securityContext.seLinuxOptions: type "spc_t"; role may not be set)
          baseline | v1.31 | securityContext: {sysctls: [{name: net.ipv4.tcp_rmem, value: "1"}]} | `` | forbidden sysctls (net.ipv4.tcp_rmem)
          baseline | v1.32 | securityContext: {sysctls: [{name: net.ipv4.tcp_rmem, value: "1"}]} | `` |
          baseline | v1.99 | `` | livenessProbe: {tcpSocket: {port: 1, host: h}} | probe or lifecycle host (container "a" uses probe or lifecycle host "h")
          restricted | latest | os: {name: windows} | securityContext: null |
          """)
  void podIsRejectedWithTheRulesThatItBreaks(
      String level, String version, String ofPod, String ofContainer, String rules) {
    label("enforce", level);
    label("enforce-version", version);

    ApiResult result = create("p", spec(ofPod, ofContainer));

    assertEquals(
        rules == null
            ? ""
            : "pods \"p\" is forbidden: violates PodSecurity \"%s:%s\": %s"
                .formatted(level, version, rules),
        result.succeeded() ? "" : result.message());
  }

  @Test
  void workloadIsStoredWithAWarningAndGetsNoPod() {
    label("enforce", "baseline");
    Tree template = Tree.of("spec", spec("hostPID: true", "")).withLabel("app", "web");

    ApiResult result =
        server.call(
            ApiRequest.create(
                ApiKind.REPLICATION_CONTROLLER,
                ApiKind.REPLICATION_CONTROLLER
                    .named("default", "web")
                    .with("spec.template", template)));
    server.pass(5);

    assertEquals(
        List.of("would violate PodSecurity \"baseline:latest\": host namespaces (hostPID=true)"),
        result.warnings());
    assertEquals(0, server.objects().all(ApiKind.POD).size());
  }

  @Test
  void levelThatOnlyWarnsAdmitsThePod() {
    label("warn", "baseline");

    ApiResult result = create("p", spec("hostPID: true", ""));

    assertEquals(201, result.code());
    assertEquals(1, result.warnings().size());
  }

  @Test
  void newLabelNamesExistingPodsAndBlocksOnlyNewImages() {
    Tree pod = create("p", spec("hostPID: true", "")).body();
    create("q", spec("hostPID: true", ""));

    assertEquals(
        List.of(
            "existing pods in namespace \"default\" violate the new PodSecurity enforce level"
                + " \"baseline:latest\"",
            "p (and 1 other pod): host namespaces"),
        label("enforce", "baseline").warnings());
    assertEquals(
        403,
        server
            .call(
                ApiRequest.update(
                    ApiKind.POD, pod.edit("spec.containers", one -> one.put("image", "y"))))
            .code());
    assertEquals(
        200, server.call(ApiRequest.update(ApiKind.POD, pod.withLabel("tier", "a"))).code());
  }

  @Test
  void mistypedLabelIsRejected() {
    assertTrue(
        label("enforce", "Restricted")
            .message()
            .endsWith("must be one of privileged, baseline, restricted"));
    assertTrue(label("warn-version", "1.25").message().endsWith("must be \"latest\" or \"v1.x\""));
  }

  @Test
  void exemptNamespaceAdmitsAnyPodAndSaysSo() {
    patchNamespace(Tree.EMPTY.withAnnotation(SimAnnotations.POD_SECURITY, "exempt"));

    assertTrue(
        label("enforce", "restricted")
            .warnings()
            .getFirst()
            .contains("is exempt from Pod Security"));
    assertEquals(201, create("p", spec("hostPID: true", "")).code());
  }
}
