package dev.swarmsim.simulator.kube.explain;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.SimAnnotations;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.table.AutoscalerTargets;
import dev.swarmsim.simulator.run.explain.Conclusion;
import java.util.stream.Stream;

/** Explains what an autoscaler asks for, and what limits it. */
record AutoscalerReasons(ObjectCache objects) {

  /** Returns the autoscalers whose target is a workload. */
  Stream<Tree> autoscalers(Tree workload) {
    return objects.in(ApiKind.AUTOSCALER, workload.namespace()).stream()
        .filter(scaler ->
            scaler.text("spec.scaleTargetRef.kind").equals(workload.text("kind"))
                && scaler.text("spec.scaleTargetRef.name").equals(workload.name()));
  }

  static String status(Tree scaler) {
    return "autoscaler %s asks for %s replicas at %s; the load is that of the annotations %s and memory-load"
        .formatted(
            scaler.name(),
            scaler.number("status.desiredReplicas"),
            AutoscalerTargets.of(scaler),
            SimAnnotations.CPU_LOAD);
  }

  static Stream<Conclusion> ofAutoscaler(Tree scaler) {
    return scaler.trees("status.conditions").stream()
        .flatMap(condition ->
            Stream.ofNullable(
                switch (condition.text("reason")) {
                  case "TooManyReplicas" ->
                      new Conclusion(
                          "the load needs more replicas than are allowed",
                          "maxReplicas: " + scaler.number("spec.maxReplicas"),
                          "raise it");
                  case "ScaleDownStabilized" ->
                      new Conclusion(
                          "the load has fallen, but the replicas stay until it has been low for"
                              + " a while",
                          "scaleDown.stabilizationWindowSeconds: "
                              + scaler.number(
                                  "spec.behavior.scaleDown.stabilizationWindowSeconds", 300),
                          "wait, or shorten the window");
                  case "ScaleUpLimit", "ScaleDownLimit", "ScaleUpStabilized" ->
                      new Conclusion(
                          "the replicas follow the load in steps",
                          "behavior",
                          "wait, or allow larger steps");
                  case "FailedGetScale" ->
                      new Conclusion(
                          "the autoscaler does nothing",
                          condition.text("message"),
                          "correct scaleTargetRef");
                  case "ScalingDisabled" ->
                      new Conclusion(
                          "the autoscaler does nothing",
                          "replicas: 0",
                          "scale the workload to 1 or more");
                  default ->
                      condition.text("type").equals("ScalingActive")
                              && condition.text("status").equals("False")
                          ? new Conclusion(
                              "the autoscaler does nothing",
                              condition.text("message"),
                              condition.text("message").contains("missing request")
                                  ? "give every container that request"
                                  : "make a pod ready, and scale on CPU or memory")
                          : null;
                }));
  }
}
