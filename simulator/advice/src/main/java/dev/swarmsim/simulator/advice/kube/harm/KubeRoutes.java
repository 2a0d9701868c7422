package dev.swarmsim.simulator.advice.kube.harm;

import dev.swarmsim.kubernetes.object.Pods;
import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.NetworkPolicies;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.HarmCause;
import dev.swarmsim.simulator.advice.harm.Observation;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeUnknowns;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeWorkload;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.kube.imported.ServiceReference;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Follows each service, ingress and webhook to the pods that respond, through the proxy's endpoints
 * and the network policies.
 *
 * <p>Programs do not run, so a port is assumed to be open, except for the {@link StrayEnds}.
 */
public final class KubeRoutes {

  private final KubeState state;
  private final KubeUnknowns unknowns;
  private final Optional<KubeRoutes> earlier;
  private final ServiceRoutes proxy = new ServiceRoutes("");

  /** By namespace and address, as far as they were needed. */
  private final Map<String, Map<String, List<Tree>>> podsByAddress = new HashMap<>();

  /**
   * One port of a service, or one path of an ingress.
   *
   * @param dead why some or all requests fail
   * @param idle whether that is only because its workload has no ready pod
   */
  private record Path(List<ServiceEnd> ends, Optional<Harm.Reason> dead, boolean idle) {
    /** It leads to something that the copy does not know. */
    static final Path ELSEWHERE = new Path(List.of(), Optional.empty(), false);

    boolean lacksWorkload() {
      return idle || dead.filter(reason -> reason.is(HarmCause.NO_BACKEND)).isPresent();
    }

    static Path broken(HarmCause cause, String reason) {
      return new Path(List.of(), Optional.of(Harm.Reason.of(cause, reason)), false);
    }
  }

  public KubeRoutes(KubeState state, KubeUnknowns unknowns) {
    this(state, unknowns, Optional.empty());
  }

  private KubeRoutes(KubeState state, KubeUnknowns unknowns, Optional<KubeRoutes> earlier) {
    this.state = state;
    this.unknowns = unknowns;
    this.earlier = earlier;

    proxy
        .objects()
        .mirror(
            ApiKind.ENDPOINT_SLICE, List.copyOf(state.objects().unsorted(ApiKind.ENDPOINT_SLICE)));
  }

  /** Returns each route as it is now, as if it were new. */
  public List<Observation> present() {
    var seen = new ArrayList<Observation>();
    routes(_ -> true)
        .forEach((subject, paths) ->
            seen.add(
                new Observation.Route(
                    subject,
                    Set.of(),
                    false,
                    0,
                    dead(paths.stream().filter(path -> !path.idle())))));
    return seen;
  }

  /**
   * Returns each route of a later time, beside what it is now.
   *
   * @param changed whether anything in a namespace differs by then
   * @param removed whether a workload is not expected to serve, as when the user has removed it
   */
  List<Observation> until(
      KubeState later, Predicate<String> changed, Predicate<KubeWorkload> removed) {
    // Only a network policy makes a route depend on other namespaces.
    Predicate<String> concerned =
        changed.or(namespace -> !later.objects().in(ApiKind.NETWORK_POLICY, namespace).isEmpty());
    Map<Harm.Subject, List<Path>> before = routes(concerned);
    var seen = new ArrayList<Observation>();
    var next = new KubeRoutes(later, unknowns, Optional.of(this));
    later
        .objects()
        .all(ApiKind.SERVICE)
        .forEach(service -> newlyLocal(service, next).ifPresent(seen::add));
    next.routes(concerned)
        .forEach((subject, paths) -> {
          List<Path> old = before.getOrDefault(subject, List.of());
          List<KubeWorkload> behind =
              old.stream()
                  .flatMap(path -> path.ends().stream())
                  .map(ServiceEnd::workload)
                  .distinct()
                  .toList();
          // A new service may come before its workload. A webhook is needed even if its
          // workload was removed.
          Stream<Path> counted =
              paths.stream().filter(path -> !behind.isEmpty() || !path.lacksWorkload());
          boolean requested =
              !behind.isEmpty()
                  && !subject.kind().equals("webhook")
                  && behind.stream().allMatch(removed.or(KubeWorkload::isJob));
          seen.add(
              new Observation.Route(
                  subject,
                  behind.stream().map(KubeWorkload::subject).collect(Collectors.toSet()),
                  requested,
                  dead(old.stream()).size(),
                  dead(counted)));
        });
    return seen;
  }

  /**
   * Returns each service that newly selects the pods of a job. They get requests while they run,
   * which a cron job does again and again.
   */
  List<Observation> ofJobs(KubeState later, Predicate<String> changed) {
    var seen = new ArrayList<Observation>();
    var next = new KubeRoutes(later, unknowns);
    for (KubeWorkload job : later.workloads()) {
      Tree template = KubeWorkload.template(later.object(job));
      if (!job.isJob() || !changed.test(job.namespace()) || template.isEmpty()) {
        continue;
      }
      for (Tree service : later.objects().in(ApiKind.SERVICE, job.namespace())) {
        var subject = new Harm.Subject("service", service.key());
        next.strayJob(service, job, template, this)
            .ifPresent(reason ->
                seen.add(
                    job.is(ApiKind.CRON_JOB)
                        ? new Observation.Route(subject, Set.of(), false, 0, List.of(reason))
                        : new Observation.RouteGap(
                            subject,
                            Set.of(),
                            0,
                            Harm.Reason.of(HarmCause.ENDPOINTS, reason.text()))));
      }
    }
    return seen;
  }

  private Optional<Harm.Reason> strayJob(
      Tree service, KubeWorkload job, Tree template, KubeRoutes old) {
    if (!service.has("spec.selector") || !selector(service).matches(template.labels())) {
      return Optional.empty();
    }
    StrayEnds strays =
        old.straysOf(old.state.objects().find(ApiKind.SERVICE, service.key()).orElse(Tree.EMPTY));
    List<ServiceEnd> all = StrayEnds.samples(allEnds(service).toList());
    for (Tree port : service.trees("spec.ports")) {
      String protocol = port.text("protocol");
      int number = Pods.port(template, port.get("targetPort"), protocol);
      Optional<Harm.Reason> reason =
          strays.ofNewcomer(new ServiceEnd(template, job, protocol, number), all);
      if (reason.isPresent()) {
        return reason;
      }
    }
    return Optional.empty();
  }

  /** Returns each reference of a custom resource to a service that is broken at a later time. */
  List<Observation> ofCustom(CustomRoute route, KubeState later, Predicate<KubeWorkload> removed) {
    var seen = new ArrayList<Observation>();
    for (ServiceReference reference : route.services()) {
      Optional<Harm.Reason> broken = route.broken(reference, state, later);
      if (broken.isPresent() && unknowns.unread().knows(ApiKind.SERVICE, reference.namespace())) {
        Tree old = state.objects().find(ApiKind.SERVICE, reference.key()).orElse(Tree.EMPTY);
        List<KubeWorkload> behind = allEnds(old).map(ServiceEnd::workload).distinct().toList();
        boolean requested = !behind.isEmpty() && behind.stream().allMatch(removed);
        broken
            .get()
            .doubt()
            .ifPresent(doubt ->
                unknowns.likelyHarm(
                    doubt,
                    "Requests to the %s %s fail.".formatted(route.subject().kind(), route.name())));
        seen.add(
            new Observation.Route(route.subject(), Set.of(), requested, 0, List.of(broken.get())));
      }
    }
    return seen;
  }

  /**
   * Returns the harm if a service has reached its pods from all nodes, and later does so only from
   * some.
   */
  private Optional<Observation> newlyLocal(Tree service, KubeRoutes later) {
    List<String> nodes = later.unserved(service);
    Optional<Tree> old = state.objects().find(ApiKind.SERVICE, service.key());
    if (nodes.isEmpty() || old.isEmpty() || !unserved(old.get()).isEmpty()) {
      return Optional.empty();
    }
    Harm.Reason reason =
        Harm.Reason.of(
                "its internalTrafficPolicy is Local, and it has no pod on " + Prose.list(nodes))
            .dependingOn(
                Optional.of(
                    "the clients of the service "
                        + service.key()
                        + ", which may run on other nodes than its pods"));
    return Optional.of(
        new Observation.Route(
            new Harm.Subject("service", service.key()), Set.of(), false, 0, List.of(reason)));
  }

  /**
   * Returns the nodes that have pods of the user, and whose proxy has none of a service's
   * endpoints.
   */
  private List<String> unserved(Tree service) {
    if (!service.text("spec.internalTrafficPolicy").equals("Local")
        || service.text("spec.clusterIP").equals("None")) {
      return List.of();
    }
    Set<String> served =
        allEnds(service).map(end -> Pods.node(end.pod())).collect(Collectors.toSet());
    var nodes = new ArrayList<String>();
    for (Tree node : state.nodes()) {
      boolean hasClients =
          state.objects().podsOn(node.name()).stream()
              .anyMatch(pod -> state.serves(pod) && !pod.namespace().equals("kube-system"));
      if (hasClients && !served.isEmpty() && !served.contains(node.name())) {
        nodes.add(node.name());
      }
    }
    return List.copyOf(nodes);
  }

  private static List<Harm.Reason> dead(Stream<Path> paths) {
    return paths.flatMap(path -> path.dead().stream()).toList();
  }

  /** Explains a service that leads to a pod, and later not to its successor. */
  Optional<Harm.Reason> missing(Tree pod, KubeRoutes later, Tree successor) {
    return state.objects().in(ApiKind.SERVICE, pod.namespace()).stream()
        .filter(service ->
            selector(service).matches(pod.labels())
                && reaches(service, pod)
                && !later.reaches(service, successor))
        .findFirst()
        .map(service ->
            Harm.Reason.of(
                    HarmCause.NOT_ROUTED, "the service " + service.key() + " does not lead to it")
                .dependingOn(ofLabels(service, pod)));
  }

  private boolean reaches(Tree service, Tree pod) {
    return service.trees("spec.ports").stream()
        .flatMap(port -> path(service, port).ends().stream())
        .anyMatch(end -> end.pod().uid().equals(pod.uid()));
  }

  private Map<Harm.Subject, List<Path>> routes(Predicate<String> namespaces) {
    var routes = new LinkedHashMap<Harm.Subject, List<Path>>();

    for (Tree service : state.objects().all(ApiKind.SERVICE)) {
      if (namespaces.test(service.namespace()) && !service.isDeleting()) {
        routes.put(
            new Harm.Subject("service", service.key()),
            service.trees("spec.ports").stream().map(port -> path(service, port)).toList());
      }
    }
    for (Tree ingress : state.objects().all(ApiKind.INGRESS)) {
      if (namespaces.test(ingress.namespace()) && !ingress.isDeleting()) {
        routes.put(
            new Harm.Subject("ingress", ingress.key()),
            backends(ingress)
                .map(backend ->
                    through(ingress.namespace(), backend.text("name"), backend.tree("port")))
                .toList());
      }
    }
    for (Tree hook : unknowns.webhooks(state)) {
      Tree service = hook.tree("clientConfig.service");
      if (!service.isEmpty() && !hook.text("failurePolicy").equals("Ignore")) {
        routes.put(
            new Harm.Subject("webhook", hook.text("name")),
            List.of(
                through(
                    service.text("namespace"),
                    service.text("name"),
                    Tree.of("number", service.number("port", 443)))));
      }
    }
    return routes;
  }

  /**
   * Returns the references of an ingress to services. With the port use-annotation, Amazon's
   * controller reads one as the name of an action.
   */
  public static Stream<Tree> backends(Tree ingress) {
    return Stream.concat(
            Stream.of(ingress.tree("spec.defaultBackend.service")),
            ingress.trees("spec.rules").stream()
                .flatMap(rule -> rule.trees("http.paths").stream())
                .map(path -> path.tree("backend.service")))
        .filter(one -> !one.isEmpty() && !one.text("port.name").equals("use-annotation"));
  }

  private Path through(String namespace, String name, Tree port) {
    String named = "the service " + namespace + "/" + name;
    Tree service =
        state
            .objects()
            .find(ApiKind.SERVICE, namespace, name)
            .filter(one -> !one.isDeleting())
            .orElse(Tree.EMPTY);
    if (service.isEmpty()) {
      return unknowns.unread().knows(ApiKind.SERVICE, namespace)
          ? Path.broken(HarmCause.NO_SERVICE, named + " does not exist")
          : Path.ELSEWHERE;
    } else if (service.text("spec.type").equals("ExternalName")) {
      return Path.ELSEWHERE;
    }
    // A dead service is a route of its own, and so this one counts as idle.
    return service.trees("spec.ports").stream()
        .filter(one ->
            port.has("name")
                ? one.text("name").equals(port.text("name"))
                : one.number("port") == port.number("number"))
        .findFirst()
        .map(one -> path(service, one))
        .map(path ->
            new Path(
                path.ends(),
                path.dead().map(why -> why.within("it leads to " + named + ", and ", "")),
                true))
        .orElseGet(() ->
            Path.broken(
                HarmCause.OTHER,
                named + " has no port " + port.text("name", Long.toString(port.number("number")))));
  }

  private Path path(Tree service, Tree port) {
    List<ServiceEnd> ends = ends(service, port);
    if (service.text("spec.type").equals("ExternalName")
        || (ends.isEmpty() && !service.has("spec.selector"))) {
      return Path.ELSEWHERE;
    } else if (ends.isEmpty()) {
      return withoutEndpoints(service, port);
    }
    var policies = new NetworkPolicies(state.objects());
    List<ServiceEnd> open = ends.stream().filter(end -> end.isOpen(policies)).toList();
    ServiceEnd first = ends.getFirst();
    if (open.isEmpty()) {
      return Path.broken(
          HarmCause.NETWORK_POLICY,
          "the network policy %s lets no client reach the port %s of its pods"
              .formatted(
                  Prose.list(
                      policies.selecting(first.pod(), "Ingress").stream().map(Tree::name).toList()),
                  first.port()));
    }
    return new Path(open, earlier.flatMap(old -> stray(service, open, old)), false);
  }

  /** Returns why requests to some endpoints fail; a certain reason, if there is one. */
  private Optional<Harm.Reason> stray(Tree service, List<ServiceEnd> ends, KubeRoutes old) {
    StrayEnds strays =
        old.straysOf(old.state.objects().find(ApiKind.SERVICE, service.key()).orElse(Tree.EMPTY));
    List<ServiceEnd> all = StrayEnds.samples(allEnds(service).toList());
    return StrayEnds.samples(ends).stream()
        .flatMap(end -> strays.of(end, all).stream())
        .min(Comparator.comparing(reason -> reason.doubt().isPresent()));
  }

  /** Returns the judge of the later endpoints of a service, which is empty if it is new. */
  StrayEnds straysOf(Tree service) {
    return new StrayEnds(state, unknowns, service, allEnds(service).toList());
  }

  /** Returns whether a port of a service leads to a pod that responds. */
  boolean works(Tree service, Tree port) {
    return !path(service, port).ends().isEmpty();
  }

  /** Pods on the network of one node have the same address. */
  private List<ServiceEnd> ends(Tree service, Tree port) {
    Selector selector = selector(service);
    return proxy.ready(service, port).stream()
        .flatMap(backend ->
            podsByAddress
                .computeIfAbsent(service.namespace(), this::responding)
                .getOrDefault(backend.address(), List.of())
                .stream()
                .filter(pod -> selector.matches(pod.labels()))
                .map(pod ->
                    new ServiceEnd(
                        pod, state.workload(pod), port.text("protocol"), backend.port())))
        .toList();
  }

  private Map<String, List<Tree>> responding(String namespace) {
    return state.objects().in(ApiKind.POD, namespace).stream()
        .filter(pod -> state.serves(pod) || (KubeWorkload.isMirror(pod) && Pods.isReady(pod)))
        .collect(Collectors.groupingBy(pod -> pod.text("status.podIP")));
  }

  private static Selector selector(Tree service) {
    return Selector.ofLabels(service.tree("spec.selector"));
  }

  Stream<ServiceEnd> allEnds(Tree service) {
    return service.trees("spec.ports").stream().flatMap(port -> ends(service, port).stream());
  }

  private Stream<ServiceEnd> earlierEnds(Tree service) {
    return earlier.stream()
        .flatMap(old ->
            old.state.objects().find(ApiKind.SERVICE, service.key()).stream()
                .flatMap(old::allEnds));
  }

  private Path withoutEndpoints(Tree service, Tree port) {
    Selector selector = selector(service);
    List<Tree> pods = state.objects().selected(ApiKind.POD, service.namespace(), selector);
    if (pods.stream()
        .anyMatch(pod ->
            state.serves(pod)
                && Pods.port(pod, port.get("targetPort"), port.text("protocol")) == 0)) {
      return Path.broken(HarmCause.OTHER, "its pods have no port named " + port.text("targetPort"));
    }
    boolean idle = !pods.isEmpty() || hasTemplate(state, service.namespace(), selector);
    Optional<String> doubt =
        earlierEnds(service)
            .flatMap(end -> earlier.orElseThrow().ofLabels(service, end.pod()).stream())
            .findFirst();
    Harm.Reason reason =
        idle
            ? Harm.Reason.of("none of its pods is ready")
            : Harm.Reason.of(HarmCause.NO_BACKEND, "its selector matches no pod");
    return new Path(List.of(), Optional.of(reason.dependingOn(doubt)), idle);
  }

  /** Returns whether a selector matches the pods that some workload would create. */
  public static boolean hasTemplate(KubeState state, String namespace, Selector selector) {
    return KubeWorkload.KINDS.stream()
        .flatMap(kind ->
            state.objects().in(kind, namespace).stream()
                .filter(one -> kind != ApiKind.REPLICA_SET || !ApiKind.DEPLOYMENT.controls(one)))
        .map(one ->
            one.tree(
                one.has("spec.jobTemplate") ? "spec.jobTemplate.spec.template" : "spec.template"))
        .anyMatch(template -> selector.matches(template.labels()));
  }

  /** A program that elects a leader may label its pod, which no new pod of the copy does. */
  private Optional<String> ofLabels(Tree service, Tree pod) {
    Tree template = unknowns.templateOf(state, pod);
    return service.tree("spec.selector").keys().stream()
        .filter(key ->
            !template.isEmpty()
                && selector(service).matches(pod.labels())
                && !key.endsWith("kubernetes.io/pod-name")
                && !key.endsWith("kubernetes.io/pod-index")
                && !pod.labels().value(key).equals(template.labels().value(key)))
        .findFirst()
        .map(key -> "whatever gives pods the label " + key + ", which their template lacks");
  }
}
