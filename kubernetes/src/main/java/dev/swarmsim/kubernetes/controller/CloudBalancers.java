package dev.swarmsim.kubernetes.controller;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.control.CacheChange;
import dev.swarmsim.kubernetes.control.Controller;
import dev.swarmsim.kubernetes.control.Notice;
import dev.swarmsim.kubernetes.control.SyncPlan;
import dev.swarmsim.kubernetes.object.Addresses;
import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** A simulated cloud: gives a service of the type LoadBalancer an address after a few seconds. */
final class CloudBalancers implements Controller {
  private static final long PROVISIONING_NANOS = 5 * Times.SECOND;

  /** From 198.18.0.0/15, which is reserved for tests of networks. */
  private static final long FIRST_ADDRESS = Addresses.parse("198.18.0.1");

  private static final String INGRESS = "status.loadBalancer.ingress";

  private final Map<String, Long> dueNanos = new TreeMap<>();

  /** The addresses that the cache does not show yet, by the service's uid. */
  private final Map<String, String> given = new TreeMap<>();

  @Override
  public String name() {
    return "service-controller";
  }

  private static boolean waits(Tree service) {
    return service.text("spec.type").equals("LoadBalancer")
        && !service.has(INGRESS)
        && !service.has("spec.loadBalancerClass");
  }

  /** All services share one key, so that no address is given twice. */
  @Override
  public void changed(CacheChange change, Consumer<String> enqueue) {
    if (change.kind() == ApiKind.SERVICE && waits(change.after())) {
      enqueue.accept("");
    } else if (change.kind() == ApiKind.SERVICE) {
      dueNanos.remove(change.object().uid());
      given.remove(change.object().uid());
    }
  }

  @Override
  public void sync(String key, SyncPlan plan) {
    Collection<Tree> services = plan.objects().all(ApiKind.SERVICE);
    Set<String> taken =
        services.stream()
            .flatMap(service -> service.trees(INGRESS).stream())
            .map(one -> one.text("ip"))
            .collect(Collectors.toCollection(TreeSet::new));
    taken.addAll(given.values());
    for (Tree service : services.stream().filter(CloudBalancers::waits).toList()) {
      if (dueNanos.putIfAbsent(service.uid(), plan.monotonicNanos() + PROVISIONING_NANOS) == null) {
        plan.report(Notice.normal(service, "EnsuringLoadBalancer", "Ensuring load balancer"));
      }
      if (dueNanos.get(service.uid()) > plan.monotonicNanos()) {
        plan.againAfter(dueNanos.get(service.uid()) - plan.monotonicNanos());
        continue;
      }
      String address = given.computeIfAbsent(service.uid(), _ -> take(taken));
      plan.send(
              ApiRequest.updateStatus(
                  ApiKind.SERVICE,
                  service.with(INGRESS, List.of(Tree.of("ip", address, "ipMode", "VIP")))))
          .reports(service, "EnsuredLoadBalancer", "Ensured load balancer");
    }
  }

  private static String take(Set<String> taken) {
    long address = FIRST_ADDRESS;
    while (!taken.add(Addresses.format(address))) {
      address++;
    }
    return Addresses.format(address);
  }
}
