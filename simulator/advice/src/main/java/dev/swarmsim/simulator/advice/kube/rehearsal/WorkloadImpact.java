package dev.swarmsim.simulator.advice.kube.rehearsal;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.advice.rehearsal.ServiceImpact;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.runner.meter.Period;
import java.util.List;
import java.util.Map;

/**
 * The effect of some steps on one workload.
 *
 * @param stopped the pods that were ready at the start and no longer are, or have restarted
 * @param started the pods that are ready at the end, and have started or restarted meanwhile
 * @param failed how often the containers of new pods were restarted
 */
public record WorkloadImpact(
    KubeWorkload workload,
    List<Period<Integer>> levels,
    List<Tree> stopped,
    List<Tree> started,
    List<Period<Tree>> lifetimes,
    int failed,
    long gapNanos,
    long durationNanos)
    implements ServiceImpact {

  @Override
  public String name() {
    return workload.label();
  }

  @Override
  public Object key() {
    return workload;
  }

  @Override
  public String unit() {
    return "pod";
  }

  @Override
  public String lowPoint() {
    return ServiceImpact.super
        .lowPoint()
        .replace(" runs ", " is ready ")
        .replace(" running", " ready");
  }

  @Override
  public Map<String, Object> json() {
    var json = new JsonObject();
    ServiceImpact.super.json().forEach(json::put);
    return json.put("kind", workload.kind()).build();
  }
}
