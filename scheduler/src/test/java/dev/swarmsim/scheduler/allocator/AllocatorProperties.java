package dev.swarmsim.scheduler.allocator;

import static dev.swarmsim.scheduler.allocator.AllocatorBench.ingress;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.overlay;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.port;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.Networks;
import dev.swarmsim.scheduler.model.NetworkAttachment;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Nothing is allocated twice, and every pending allocation has a reason. */
class AllocatorProperties {
  private static final List<String> NETWORKS = List.of("front", "back", "tiny");

  @Property(tries = 60, seed = "20260102")
  void nothingIsAllocatedTwice(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var bench = swarm();

    for (int step = 0; step < 120; step++) {
      disturb(bench, random, step);
      checkUnique(bench);
    }
  }

  @Property(tries = 30, seed = "20260103")
  void newLeaderAgreesWithTheRecordsOfTheOld(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var bench = swarm();
    for (int step = 0; step < 60; step++) {
      disturb(bench, random, step);
    }
    bench.pass(Allocator.RETRY_NANOS);
    var before = bench.view().all(ObjectKind.SERVICE);
    var tasks = bench.view().all(ObjectKind.TASK);

    bench.newLeader();

    for (Service service : before) {
      if (service.hasEndpoint() && AllocationExplanation.of(bench.view(), service).isEmpty()) {
        assertEquals(service.getEndpoint(), bench.serviceNow(service.getId()).getEndpoint());
      }
    }
    for (Task task : tasks) {
      if (task.getNetworksCount() > 0) {
        assertEquals(task, bench.taskNow(task.getId()));
      }
    }
    checkUnique(bench);
  }

  @Property(tries = 30, seed = "20260104")
  void everyPendingAllocationHasAReason(@ForAll long seed) {
    var random = new SplittableRandom(seed);
    var bench = swarm();
    for (int step = 0; step < 100; step++) {
      disturb(bench, random, step);
    }
    bench.pass(Allocator.RETRY_NANOS);

    for (Task task : bench.view().all(ObjectKind.TASK)) {
      boolean orphan = bench.view().get(ObjectKind.SERVICE, task.getServiceId()).isEmpty();
      List<AllocationReason> reasons = AllocationExplanation.of(bench.view(), task);
      boolean waits = task.getStatus().getState() == TaskState.NEW;
      assertEquals(waits, !reasons.isEmpty());
      assertFalse(
          waits && !orphan && reasons.contains(new AllocationReason.NotYet()),
          () -> "nothing is in the way of " + task.getId());
    }
  }

  private static AllocatorBench swarm() {
    var bench = AllocatorBench.open();
    bench.create(ingress());
    bench.create(overlay("front"));
    bench.create(overlay("back"));
    bench.create(overlay("tiny", "10.9.0.0/28"));
    for (int node = 0; node < 3; node++) {
      bench.node("n" + node);
    }
    return bench;
  }

  private static void disturb(AllocatorBench bench, SplittableRandom random, int step) {
    List<String> services = ids(bench, ObjectKind.SERVICE);
    List<String> tasks = ids(bench, ObjectKind.TASK);
    switch (random.nextInt(10)) {
      case 0 -> bench.create(randomService("s%03d".formatted(step), random));
      case 1, 2, 3, 4 -> {
        if (!services.isEmpty()) {
          bench.create(bench.taskOf(any(services, random), "t%03d".formatted(step)));
        }
      }
      case 5 -> {
        if (!tasks.isEmpty()) {
          assign(bench, any(tasks, random), "n" + random.nextInt(3));
        }
      }
      case 6 -> {
        if (!tasks.isEmpty()) {
          bench.end(any(tasks, random));
        }
      }
      case 7 -> {
        if (!tasks.isEmpty() && random.nextBoolean()) {
          bench.remove(ObjectKind.TASK, any(tasks, random));
        }
      }
      case 8 -> {
        if (!services.isEmpty() && random.nextInt(3) == 0) {
          bench.remove(ObjectKind.SERVICE, any(services, random));
        }
      }
      default -> {
        if (random.nextInt(3) == 0) {
          bench.newLeader();
        } else if (!services.isEmpty()) {
          var spec = randomService("unused", random).getSpec();
          bench.service(
              any(services, random),
              service ->
                  service.getSpecBuilder().setTask(spec.getTask()).setEndpoint(spec.getEndpoint()));
        }
      }
    }
  }

  private static void assign(AllocatorBench bench, String task, String node) {
    if (bench.taskNow(task).getStatus().getState() == TaskState.PENDING) {
      bench.assign(task, node);
    }
  }

  private static Service.Builder randomService(String id, SplittableRandom random) {
    var networks = new ArrayList<>(NETWORKS);
    networks.removeIf(_ -> random.nextBoolean());
    Service.Builder service = service(id, networks.toArray(String[]::new));
    if (random.nextInt(3) == 0) {
      service
          .getSpecBuilder()
          .getEndpointBuilder()
          .addPorts(port(80, random.nextBoolean() ? 0 : 8080 + random.nextInt(3)));
    }
    return service;
  }

  private static <T> List<String> ids(AllocatorBench bench, ObjectKind<T> kind) {
    return bench.view().all(kind).stream().map(kind::id).toList();
  }

  private static String any(List<String> ids, SplittableRandom random) {
    return ids.get(random.nextInt(ids.size()));
  }

  /** Invariant: addresses are unique per network, ingress ports per protocol. */
  private static void checkUnique(AllocatorBench bench) {
    var given = new TreeSet<String>();
    bench
        .view()
        .all(ObjectKind.SERVICE)
        .forEach(service -> {
          service
              .getEndpoint()
              .getVirtualIpsList()
              .forEach(vip -> once(given, vip.getNetworkId() + " " + vip.getAddress()));
          for (PortConfig port : service.getEndpoint().getPortsList()) {
            if (Networks.isIngress(port)) {
              once(given, port.getProtocol() + " " + port.getPublishedPort());
            }
          }
        });
    for (Task task : bench.view().all(ObjectKind.TASK)) {
      if (!TaskAddresses.isDead(task)) {
        once(given, task.getNetworksList());
      }
    }
    bench.view().all(ObjectKind.NODE).forEach(node -> once(given, node.getAttachmentsList()));
  }

  private static void once(Set<String> given, List<NetworkAttachment> attachments) {
    for (NetworkAttachment attachment : attachments) {
      for (String address : attachment.getAddressesList()) {
        once(given, attachment.getNetwork().getId() + " " + address);
      }
    }
  }

  private static void once(Set<String> given, String what) {
    assertTrue(given.add(what), () -> what + " is given out twice");
  }
}
