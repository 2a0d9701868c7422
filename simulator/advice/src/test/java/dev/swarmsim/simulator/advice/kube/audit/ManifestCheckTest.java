package dev.swarmsim.simulator.advice.kube.audit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.audit.Auditor;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ManifestCheckTest {
  private static final String CHART = TestClusters.deployment("web", 1, "100m", "");

  private static ManifestCheck apply(String manifests) throws ManifestCheck.RejectedManifests {
    return ManifestCheck.of(
        Optional.empty(), Map.of("all.yaml", manifests), "", TestClusters::open, _ -> List.of());
  }

  @ParameterizedTest
  @CsvSource({
    "'\treplicas: 1', a tab",
    "'\u00a0\u00a0replicas: 1', non-breaking",
    "```, Markdown",
    "'  replicas: {{ .Values.count }}', a template"
  })
  void causeOfUnreadableYamlIsNamed(String line, String cause) {
    String manifests = CHART.replace("  replicas: 1", line);

    String error =
        assertThrows(ManifestCheck.RejectedManifests.class, () -> apply(manifests)).getMessage();

    assertTrue(error.contains("all.yaml:6: ") && error.contains(cause), error);
  }

  @Test
  void referenceToSomethingOutsideIsAnAssumption() throws Exception {
    String outside =
        """
        ---
        {apiVersion: v1, kind: Service, metadata: {name: gate}, spec: {type: NodePort, selector: {role: ingress}, ports: [{port: 80}]}}
        ---
        {apiVersion: autoscaling/v2, kind: HorizontalPodAutoscaler, metadata: {name: mail},
         spec: {maxReplicas: 2, scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: mailer}}}
        """;

    ManifestCheck applied = apply(CHART + outside);
    var auditor = new Auditor(new Auditor.Request(List.of(), List.of(), false), Runnable::run);

    String notes = String.join(" ", applied.notes());
    assertTrue(
        notes.contains("Assumed to exist: deployment/mailer, the pods of service/gate."), notes);
    assertEquals(List.of(), auditor.check(applied.after()).findings());
  }
}
