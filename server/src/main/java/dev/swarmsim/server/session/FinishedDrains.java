package dev.swarmsim.server.session;

import dev.swarmsim.server.http.HttpRequest;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * Finds the runs of {@code kubectl drain} in a journal that evicted all the pods that they tried.
 * Another build may have placed more pods on the node, which the replay then evicts too.
 */
final class FinishedDrains {
  private FinishedDrains() {}

  /** Returns each drain's request for the pods of a node, by the number of its last eviction. */
  static Map<Long, List<HttpRequest>> of(List<Exchange> exchanges) {
    var runs = new TreeMap<String, List<Exchange>>();
    for (Exchange exchange : exchanges) {
      Map<String, String> headers = exchange.call().request().headers();
      if ("kubectl drain".equals(headers.get("kubectl-command"))) {
        runs.computeIfAbsent(headers.getOrDefault("kubectl-session", ""), _ -> new ArrayList<>())
            .add(exchange);
      }
    }
    var finished = new TreeMap<Long, List<HttpRequest>>();
    runs.values().forEach(run -> add(run, finished));
    return finished;
  }

  private static void add(List<Exchange> run, Map<Long, List<HttpRequest>> finished) {
    var lists = new ArrayList<HttpRequest>();
    var blocked = new HashSet<String>();
    long last = 0;
    for (Exchange exchange : run) {
      HttpRequest request = exchange.call().request();
      if (request.parameter("fieldSelector").orElse("").startsWith("spec.nodeName=")) {
        lists.add(request);
      } else if (request.path().endsWith("/eviction") && !request.body().contains("dryRun")) {
        blocked.add(request.path());
        if (exchange.succeeded()) {
          blocked.remove(request.path());
          last = exchange.call().number();
        }
      }
    }
    if (last > 0 && blocked.isEmpty()) {
      finished.put(last, lists);
    }
  }
}
