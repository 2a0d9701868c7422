package dev.swarmsim.simulator.engine.json;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.ControlReply;
import dev.swarmsim.scheduler.model.DnsConfig;
import dev.swarmsim.scheduler.model.RestartPolicy;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.UpdateConfig;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import java.util.Map;

/** Converts services to and from JSON. */
public final class ServiceJson {

  private ServiceJson() {}

  /** Returns a service without inserting defaults. */
  public static Map<String, Object> of(Service service) {
    return ServiceShapes.SERVICE.write(service);
  }

  /** Returns a service with its task counts ({@code ?status=true}). */
  public static Map<String, Object> of(Service service, ControlReply.ServiceCount count) {
    Map<String, Object> json = of(service);
    json.put(
        "ServiceStatus",
        new JsonObject()
            .put("RunningTasks", count.getRunning())
            .put("DesiredTasks", count.getDesired())
            .put("CompletedTasks", count.getCompleted())
            .build());
    return json;
  }

  /** Returns a service with defaults for unset fields ({@code ?insertDefaults=true}). */
  public static Map<String, Object> withDefaults(Service service) {
    return of(service.toBuilder().setSpec(withDefaults(service.getSpec())).build());
  }

  /** Returns the spec as clients send it. */
  public static Map<String, Object> spec(ServiceSpec spec) {
    return ServiceShapes.SPEC.write(spec);
  }

  /**
   * Parses the body of {@code POST /services/create} and {@code /services/{id}/update}.
   *
   * @param body as {@link Json#parse} gives it
   * @throws JsonException if a field is invalid
   */
  public static ServiceSpec readSpec(Object body) {
    return (ServiceSpec) ServiceShapes.SPEC.readRoot(body);
  }

  /** Like {@link #readSpec}, but also rejects what dockerd does not pass on to the managers. */
  public static ServiceSpec readRequest(Object body) {
    ServiceSpec spec = readSpec(body);
    ServiceRequestRules.check(JsonFields.root("ServiceSpec", body), spec);
    return spec;
  }

  /**
   * Parses the output of {@link #of(Service)}, which lacks the spec versions.
   *
   * @throws JsonException if a field is invalid
   */
  public static Service read(Object json) {
    return (Service) ServiceShapes.SERVICE.readRoot(json);
  }

  /** Fills unset fields with SwarmKit's defaults (api/defaults). */
  public static ServiceSpec withDefaults(ServiceSpec spec) {
    var filled = spec.toBuilder();
    if (filled.getTaskBuilder().hasContainer()) {
      fill(filled.getTaskBuilder().getContainerBuilder());
    }
    fill(filled.getTaskBuilder().getRestartBuilder());
    // Jobs get these too, although they have no rolling updates.
    filled.setUpdate(filled(spec.hasUpdate(), spec.getUpdate()));
    filled.setRollback(filled(spec.hasRollback(), spec.getRollback()));
    filled.getTaskBuilder().clearResourcesOmitted();
    if (spec.getTask().getPlacement().getOmitted()) {
      filled.getTaskBuilder().getPlacementBuilder().clearOmitted();
    }
    return filled.build();
  }

  private static void fill(ContainerSpec.Builder container) {
    if (!container.hasStopGracePeriod()) {
      container.setStopGracePeriod(10 * SECOND_NANOS);
    }
    if (!container.hasDns()) {
      container.setDns(DnsConfig.getDefaultInstance());
    }
  }

  private static void fill(RestartPolicy.Builder restart) {
    if (!restart.hasCondition()) {
      restart.setCondition(RestartPolicy.Condition.ANY);
    }
    if (!restart.hasDelay()) {
      restart.setDelay(5 * SECOND_NANOS);
    }
  }

  private static UpdateConfig filled(boolean given, UpdateConfig config) {
    var filled = config.toBuilder();
    if (!given) {
      filled.setParallelism(1);
    }
    if (!filled.hasMonitor()) {
      filled.setMonitor(5 * SECOND_NANOS);
    }
    return filled.build();
  }
}
