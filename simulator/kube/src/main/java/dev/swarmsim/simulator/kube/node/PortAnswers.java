package dev.swarmsim.simulator.kube.node;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes.Backend;
import dev.swarmsim.kubernetes.proxy.ServiceRoutes.Selection;
import dev.swarmsim.simulator.base.time.WorldPart;
import dev.swarmsim.simulator.container.Route;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Counts the nodes that would serve every request to one port, while the network is intact.
 *
 * <p>The results are cached. In an intact network a backend serves all nodes alike, so it is tried
 * again only after its machine has changed. A node's routes are read again only after that node has
 * changed, and an endpoint slice is read once for all nodes.
 */
public final class PortAnswers {
  private static final Set<WorldPart> READ = EnumSet.of(WorldPart.MACHINES, WorldPart.CONTAINERS);

  /** Limit of the caches, which each change of a slice enlarges. Beyond it they are cleared. */
  private static final int MAX_LISTS = 2_000;

  /** Cached state of one machine, as an entry for outside requests and a host of backends. */
  private final class Part {
    private final PodHost host;
    private final Set<Backend> serving = new LinkedHashSet<>();
    private Runnable refresh;
    private List<List<Backend>> routes = List.of();

    /** Whether it serves every request; null if that must be derived from the routes again. */
    private Boolean answers;

    Part(PodHost host) {
      this.host = host;
      renew();
    }

    /** Makes the next refresh read the whole machine, so that it learns when the result expires. */
    void renew() {
      refresh = host.containers().platform().changes().ifChanged(READ, this::read);
    }

    private void read() {
      stale |=
          serving.removeIf(backend ->
              !network.servesVisitors(backend)
                  || !network.hostOf(backend.address()).equals(Optional.of(host)));
      routes =
          host.machine().powered()
              ? host.routes().publishedBySlice(port, PortAnswers.this::backends)
              : List.of();
      answers =
          routes.isEmpty()
              ? network.fromOutside(host, port).getFirst().get() instanceof Route.Open
              : null;
    }
  }

  private final PodNetwork network;
  private final int port;
  private final Map<PodHost, Part> parts = new LinkedHashMap<>();

  // Used only for look-ups, so their order does not matter.
  private final IdentityHashMap<Tree, Map<Selection, List<Backend>>> lists =
      new IdentityHashMap<>();
  private final IdentityHashMap<List<Backend>, Boolean> verdicts = new IdentityHashMap<>();

  /** One failing backend of each list that is not fully served. Each count tries these again. */
  private final Set<Backend> failing = new LinkedHashSet<>();

  /** Whether a backend has begun or ceased to serve since the verdicts were found. */
  private boolean stale;

  public PortAnswers(PodNetwork network, int port) {
    this.network = network;
    this.port = port;
    network.hosts().forEach(host -> parts.put(host, new Part(host)));
  }

  /** Returns the number of nodes that would serve every request now. */
  public int count() {
    parts.values().forEach(part -> part.refresh.run());
    if (stale
        || verdicts.size() + lists.size() > MAX_LISTS
        || failing.stream().anyMatch(network::servesVisitors)) {
      forgetVerdicts();
    }
    int answering = 0;
    for (Part part : parts.values()) {
      if (part.answers == null) {
        part.answers =
            part.routes.stream().allMatch(list -> verdicts.computeIfAbsent(list, this::allServe));
      }
      answering += part.answers ? 1 : 0;
    }
    return answering;
  }

  private void forgetVerdicts() {
    stale = false;
    verdicts.clear();
    failing.clear();
    if (lists.size() > MAX_LISTS / 2) {
      lists.clear();
    }
    parts.values().forEach(part -> part.answers = part.routes.isEmpty() ? part.answers : null);
  }

  private List<Backend> backends(Selection selection, Tree slice) {
    return lists
        .computeIfAbsent(slice, _ -> new HashMap<>())
        .computeIfAbsent(selection, _ -> selection.of(slice));
  }

  private boolean allServe(List<Backend> backends) {
    for (Backend backend : backends) {
      Optional<Part> owner = network.hostOf(backend.address()).map(parts::get);
      if (owner.isPresent() && owner.get().serving.contains(backend)) {
        continue;
      } else if (!network.servesVisitors(backend)) {
        failing.add(backend);
        return false;
      }
      owner.orElseThrow().serving.add(backend);
      owner.orElseThrow().renew();
    }
    return true;
  }
}
