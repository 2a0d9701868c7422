package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.NetworkPolicies;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.advice.kube.rehearsal.WorkloadWatch;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.runner.meter.Period;
import dev.swarmsim.simulator.runner.meter.PeriodLog;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Measures for how long requests to each service fail during a watch: because a port has no open
 * endpoint, or has {@link StrayEnds}. {@link KubeRoutes} judges what still fails at the end.
 */
public final class RouteWatch {
  /**
   * Shorter gaps are ignored: a controller replaces an endpoint slice with two writes, and a proxy
   * syncs only once a second.
   */
  private static final long MIN_GAP_NANOS = Times.SECOND;

  private final ObjectCache objects;
  private final KubeState before;
  private final KubeRoutes earlier;

  /** A gauge for each service whose endpoints or rules have changed, by the service's key. */
  private final Map<String, Gauge> gauges = new TreeMap<>();

  /** Starts measuring, until the watch is closed. */
  public RouteWatch(KubeRehearsal run, WorkloadWatch watch) {
    this.objects = run.software().objects();
    this.before = watch.before();
    this.earlier = new KubeRoutes(before, run.unknowns());
    watch.listen(this::changed);
  }

  private void changed(CommittedChange change) {
    Tree object = change.object();
    List<String> names =
        switch (change.kind()) {
          case ENDPOINT_SLICE -> List.of(object.labels().value(ServiceRoutes.SERVICE_LABEL));
          case SERVICE -> List.of(object.name());
          case NETWORK_POLICY ->
              objects.in(ApiKind.SERVICE, object.namespace()).stream().map(Tree::name).toList();
          default -> List.of();
        };
    for (String name : names) {
      before
          .objects()
          .find(ApiKind.SERVICE, object.namespace(), name)
          .ifPresent(old ->
              gauges.computeIfAbsent(old.key(), _ -> new Gauge(old)).sample(change.timeNanos()));
    }
  }

  /** Returns the gaps that have ended. */
  public List<Observation> gaps() {
    var gaps = new ArrayList<Observation>();
    for (Gauge gauge : gauges.values()) {
      if (gauge.failedNanos > 0) {
        gaps.add(
            new Observation.RouteGap(
                new Harm.Subject("service", gauge.old.key()),
                gauge.behind,
                gauge.failedNanos,
                Harm.Reason.of(HarmCause.ENDPOINTS, gauge.longest.value())));
      }
    }
    return gaps;
  }

  /** The measurements of one service, whose ports count if they worked at the start. */
  private final class Gauge {
    private final Tree old;
    private final List<Tree> ports;
    private final StrayEnds strays;
    private final Set<Harm.Subject> behind;
    private final PeriodLog<String> outages = new PeriodLog<>(_ -> "any reason", this::outageEnded);
    private final PeriodLog<String> reasons = new PeriodLog<>(this::reasonEnded);
    private long failedNanos;
    private Period<String> longest = new Period<>("", 0, 0);

    Gauge(Tree old) {
      this.old = old;
      this.ports =
          old.trees("spec.ports").stream().filter(port -> earlier.works(old, port)).toList();
      this.strays = earlier.straysOf(old);
      this.behind =
          earlier.allEnds(old).map(end -> end.workload().subject()).collect(Collectors.toSet());
    }

    void sample(long nowNanos) {
      List<String> reason = failure().stream().toList();
      outages.setAll(reason, nowNanos);
      reasons.setAll(reason, nowNanos);
    }

    private void outageEnded(Period<String> outage) {
      failedNanos += outage.nanos() >= MIN_GAP_NANOS ? outage.nanos() : 0;
    }

    private void reasonEnded(Period<String> reason) {
      longest = reason.nanos() > longest.nanos() ? reason : longest;
    }

    private Optional<String> failure() {
      Tree service = objects.find(ApiKind.SERVICE, old.key()).orElse(Tree.EMPTY);
      if (ports.isEmpty() || service.has("spec.externalName")) {
        return Optional.empty();
      } else if (service.isEmpty()) {
        return Optional.of("it does not exist");
      }
      Map<Tree, List<ServiceEnd>> ends = endsOf(service);
      List<ServiceEnd> all =
          StrayEnds.samples(ends.values().stream().flatMap(List::stream).toList());
      return service.trees("spec.ports").stream()
          .filter(this::workedBefore)
          .flatMap(port -> failure(ends.get(port), all).stream())
          .findFirst();
    }

    private Optional<String> failure(List<ServiceEnd> ends, List<ServiceEnd> all) {
      var policies = new NetworkPolicies(objects);
      if (ends.isEmpty()) {
        return Optional.of("it has no ready endpoint");
      } else if (ends.stream().noneMatch(end -> end.isOpen(policies))) {
        return Optional.of("a network policy lets no client reach its pods");
      }
      return StrayEnds.samples(ends).stream()
          .flatMap(end -> strays.of(end, all).stream())
          .map(why -> why.doubt().isEmpty() ? why.text() : why.text() + ", and may not respond")
          .findFirst();
    }

    /** Returns whether a port worked at the start. Clients may know it by number or by name. */
    private boolean workedBefore(Tree port) {
      return ports.stream()
          .anyMatch(one ->
              one.text("protocol").equals(port.text("protocol"))
                  && (one.number("port") == port.number("port")
                      || one.text("name").equals(port.text("name"))));
    }

    private Map<Tree, List<ServiceEnd>> endsOf(Tree service) {
      var proxy = new ServiceRoutes("");
      Selector slices = Selector.ofLabels(Tree.of(ServiceRoutes.SERVICE_LABEL, service.name()));
      proxy
          .objects()
          .mirror(
              ApiKind.ENDPOINT_SLICE,
              objects.selected(ApiKind.ENDPOINT_SLICE, service.namespace(), slices));
      Map<String, List<Tree>> pods =
          objects
              .selected(
                  ApiKind.POD,
                  service.namespace(),
                  Selector.ofLabels(service.tree("spec.selector")))
              .stream()
              .collect(Collectors.groupingBy(pod -> pod.text("status.podIP")));
      var ends = new LinkedHashMap<Tree, List<ServiceEnd>>();
      for (Tree port : service.trees("spec.ports")) {
        var own = new ArrayList<ServiceEnd>();
        for (ServiceRoutes.Backend backend : proxy.ready(service, port)) {
          for (Tree pod : pods.getOrDefault(backend.address(), List.of())) {
            KubeWorkload workload = KubeWorkload.of(ApiKind.POD, pod, objects);
            own.add(new ServiceEnd(pod, workload, port.text("protocol"), backend.port()));
          }
        }
        ends.put(port, own);
      }
      return ends;
    }
  }
}
