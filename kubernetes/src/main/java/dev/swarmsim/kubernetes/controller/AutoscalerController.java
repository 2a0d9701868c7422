package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiError;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.apiserver.Scales;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Conditions;
import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.SelectorParser;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;

/** Scales the target of each horizontal pod autoscaler every 15 s, by the load of its pods. */
final class AutoscalerController implements Controller {
  private static final long PERIOD_NANOS = 15 * Times.SECOND;

  private final Map<String, ScalingHistory> histories = new TreeMap<>();

  @Override
  public String name() {
    return "horizontal-pod-autoscaler";
  }

  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.AUTOSCALER && change.after().isEmpty()) {
      histories.remove(change.before().uid());
    } else if (change.kind() == ApiKind.AUTOSCALER && change.affects("spec")) {
      enqueue.accept(change.after().key());
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    plan.objects()
        .find(ApiKind.AUTOSCALER, key)
        .ifPresent(
            scaler -> {
              plan.againAfter(PERIOD_NANOS);
              var round = new Round(scaler, plan);
              round.run();
              plan.setStatus(ApiKind.AUTOSCALER, scaler, round.scaler);
            });
  }

  /** One decision, which changes its copy of the autoscaler's status. */
  private final class Round {
    private final SyncPlan plan;
    private final ApiRequest target;
    private Tree scaler;
    private String reason = "";

    Round(Tree scaler, SyncPlan plan) {
      this.scaler = scaler;
      this.plan = plan;
      Tree reference = scaler.tree("spec.scaleTargetRef");
      ApiKind kind = ApiKind.of(reference).orElse(ApiKind.CUSTOM);
      ApiRequest request =
          ApiRequest.get(kind, scaler.namespace(), reference.text("name")).at("scale");
      this.target = kind == ApiKind.CUSTOM ? request.forTypeOf(reference) : request;
    }

    private void condition(String type, boolean holds, String why, String message) {
      scaler = Conditions.set(scaler, Conditions.of(type, holds, why, message), plan.nowNanos());
    }

    private void fail(String type, String why, String prefix, String error) {
      plan.report(Notice.warning(scaler, why, error));
      condition(type, false, why, prefix + error);
    }

    void run() {
      Tree scale;
      try {
        scale = Scales.read(plan.objects(), target);
      } catch (ApiError missing) {
        fail(
            "AbleToScale",
            "FailedGetScale",
            "the HPA controller was unable to get the target's current scale: ",
            missing.getMessage());
        return;
      }
      condition(
          "AbleToScale",
          true,
          "SucceededGetScale",
          "the HPA controller was able to get the target's current scale");
      long current = scale.number("spec.replicas");
      ScalingHistory history =
          histories.computeIfAbsent(
              scaler.uid(), uid -> new ScalingHistory(current, plan.monotonicNanos()));
      long desired =
          Math.clamp(current, scaler.number("spec.minReplicas"), scaler.number("spec.maxReplicas"));
      if (current == 0) {
        desired = 0;
        condition(
            "ScalingActive",
            false,
            "ScalingDisabled",
            "scaling is disabled since the replica count of the target is zero");
      } else if (desired != current) {
        reason =
            "Current number of replicas "
                + (desired < current ? "above Spec.MaxReplicas" : "below Spec.MinReplicas");
      } else {
        desired =
            proposal(scale, current)
                .map(proposed -> limited(history, current, proposed))
                .orElse(current);
      }
      scaler =
          scaler.with("status.currentReplicas", current).with("status.desiredReplicas", desired);
      if (desired != current) {
        history.changed(desired - current, plan.monotonicNanos());
        plan.send(
                new ApiRequest(
                    ApiRequest.Verb.UPDATE,
                    target.kind(),
                    target.namespace(),
                    target.name(),
                    "scale",
                    scale.with("spec.replicas", desired),
                    target.options()))
            .reports(scaler, "SuccessfulRescale", "New size: " + desired + "; reason: " + reason);
        condition(
            "AbleToScale",
            true,
            "SucceededRescale",
            "the HPA controller was able to update the target scale to " + desired);
        scaler = scaler.with("status.lastScaleTime", Times.format(plan.nowNanos()));
      }
    }

    /**
     * Returns the largest size that a metric asks for. It never shrinks while a metric is unknown.
     */
    private Optional<Long> proposal(Tree scale, long current) {
      Optional<Selector> selector = selector(scale.text("status.selector"));
      if (selector.isEmpty()) {
        fail(
            "ScalingActive", "InvalidSelector", "", "the HPA target's scale is missing a selector");
        return Optional.empty();
      }
      List<Tree> pods =
          plan.objects().selected(ApiKind.POD, scaler.namespace(), selector.get()).stream()
              .filter(Pods::isActive)
              .toList();
      plan.examined(pods.size());
      var usage = new PodUsage(plan.objects());
      List<Tree> metrics = scaler.trees("spec.metrics");
      List<MetricReading> readings =
          metrics.stream().map(metric -> MetricReading.of(metric, pods, current, usage)).toList();
      scaler =
          scaler.with(
              "status.currentMetrics", readings.stream().map(MetricReading::status).toList());
      MetricReading largest =
          Collections.max(readings, Comparator.comparingLong(MetricReading::replicas));
      for (int i = 0; i < readings.size(); i++) {
        if (!readings.get(i).error().isEmpty() && largest.replicas() < current) {
          fail(
              "ScalingActive",
              "FailedGet" + metrics.get(i).text("type") + "Metric",
              "the HPA was unable to compute the replica count: ",
              readings.get(i).error());
          return Optional.empty();
        }
      }
      condition(
          "ScalingActive",
          true,
          "ValidMetricFound",
          "the HPA was able to successfully calculate a replica count from "
              + largest.description());
      reason =
          largest.replicas() > current
              ? largest.description() + " above target"
              : "All metrics below target";
      return Optional.of(largest.replicas());
    }

    private long limited(ScalingHistory history, long current, long proposed) {
      Tree behavior = scaler.tree("spec.behavior");
      long stable = history.stabilized(behavior, current, proposed, plan.monotonicNanos());
      if (stable == proposed) {
        condition("AbleToScale", true, "ReadyForNewScale", "recommended size matches current size");
      } else if (stable > proposed) {
        condition(
            "AbleToScale",
            true,
            "ScaleDownStabilized",
            "recent recommendations were higher than current one, applying the highest recent"
                + " recommendation");
      } else {
        condition(
            "AbleToScale",
            true,
            "ScaleUpStabilized",
            "recent recommendations were lower than current one, applying the lowest recent"
                + " recommendation");
      }
      boolean up = stable > current;
      long bound = scaler.number(up ? "spec.maxReplicas" : "spec.minReplicas");
      long rate = history.limit(behavior, up, current, plan.monotonicNanos());
      long desired =
          up ? Math.min(stable, Math.min(bound, rate)) : Math.max(stable, Math.max(bound, rate));
      if (desired == stable) {
        condition(
            "ScalingLimited",
            false,
            "DesiredWithinRange",
            "the desired count is within the acceptable range");
      } else if (desired == bound) {
        condition(
            "ScalingLimited",
            true,
            up ? "TooManyReplicas" : "TooFewReplicas",
            "the desired replica count is "
                + (up ? "more than the maximum" : "less than the minimum")
                + " replica count");
      } else {
        condition(
            "ScalingLimited",
            true,
            up ? "ScaleUpLimit" : "ScaleDownLimit",
            "the desired replica count is "
                + (up ? "increasing" : "decreasing")
                + " faster than the maximum scale rate");
      }
      return desired;
    }
  }

  private static Optional<Selector> selector(String text) {
    try {
      return Optional.of(text).filter(given -> !given.isEmpty()).map(SelectorParser::parse);
    } catch (IllegalArgumentException malformed) {
      return Optional.empty();
    }
  }
}
