package dev.swarmsim.scheduler.allocator;

import static dev.swarmsim.scheduler.allocator.AllocatorBench.ingress;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.on;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.overlay;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.publishing;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.List;
import org.junit.jupiter.api.Test;

class AllocationExplanationTest {
  private final AllocatorBench bench = AllocatorBench.open();

  @Test
  void fullNetworkIsExplainedWithCounts() {
    bench.create(overlay("tiny", "10.1.0.0/29"));
    bench.node("n1");
    bench.create(service("web", "tiny"));
    for (int task = 1; task <= 3; task++) {
      bench.create(bench.taskOf("web", "t" + task));
    }
    bench.assign("t1", "n1");
    bench.create(bench.taskOf("web", "t4"));

    assertTrue(bench.isNew("t4"));
    assertEquals(
        "network tiny has 0 of 5 addresses free (1 virtual address, 3 tasks, 1 node load balancer)",
        task("t4"));
    assertEquals("", task("t1"));
  }

  @Test
  void fullSlash24HoldsTwoHundredAndFiftyThree() {
    bench.create(overlay("front"));
    bench.create(service("web", "front"));
    bench.write(tx -> {
      for (int task = 0; task < 260; task++) {
        tx.create(ObjectKind.TASK, bench.taskOf("web", "t%03d".formatted(task)).build());
      }
    });

    assertEquals(
        "network front has 0 of 253 addresses free"
            + " (1 virtual address, 252 tasks, 0 node load balancers)",
        task("t259"));
  }

  @Test
  void portAboveTheMaximumIsNeverAllocated() {
    bench.create(ingress());
    bench.create(publishing("a", 70_000));
    bench.create(publishing("b", -1));

    assertEquals("port 70000 is out of range; the maximum is 65535", explained("a"));
    assertEquals("port 4294967295 is out of range; the maximum is 65535", explained("b"));
  }

  @Test
  void takenPortNamesItsHolder() {
    bench.create(ingress());
    bench.create(publishing("a", 8080));
    bench.create(publishing("b", 8080));
    bench.create(bench.taskOf("b", "b1"));

    assertEquals("port 8080/tcp is published by service a", explained("b"));
    assertEquals(
        "service b is not allocated yet: port 8080/tcp is published by service a", task("b1"));
    assertEquals("", explained("a"));
  }

  @Test
  void overlapNamesTheOtherNetwork() {
    bench.create(overlay("sub", "10.55.0.0/24"));
    bench.create(overlay("sub2", "10.55.0.0/24"));
    bench.create(service("g", "sub2"));

    assertEquals(
        "network sub2 has no subnet: its subnet 10.55.0.0/24 overlaps 10.55.0.0/24 of network sub",
        explained("g"));
  }

  @Test
  void missingNetworksAreNamed() {
    bench.create(publishing("p", 8080));
    bench.create(service("g", "gone"));

    assertEquals(
        "it publishes a port in ingress mode, and there is no ingress network", explained("p"));
    assertEquals("network gone-id does not exist", explained("g"));
  }

  @Test
  void exhaustedPoolsAreNamed() {
    var small = AllocatorBench.open("10.1.0.0/24");
    small.create(overlay("a"));
    small.create(overlay("b"));
    small.create(service("web", "b"));

    assertEquals(
        "network b has no subnet: no subnet is left in the pools 10.1.0.0/24, or its VXLAN ID is"
            + " in use",
        AllocationExplanation.join(
            AllocationExplanation.of(small.view(), small.serviceNow("web"))));
  }

  @Test
  void addressRequestedTwiceIsNamed() {
    bench.create(overlay("front"));
    var first = service("a", "front");
    first.getSpecBuilder().getTaskBuilder().setNetworks(0, on("front").addAddresses("10.0.0.9"));
    bench.create(first);
    bench.create(bench.taskOf("a", "a1"));
    bench.create(bench.taskOf("a", "a2"));

    assertEquals(List.of("front-id 10.0.0.9/24"), bench.addresses("a1"));
    assertEquals("address 10.0.0.9 of network front is in use or outside its subnet", task("a2"));
  }

  @Test
  void pendingAllocationIsRetriedAfterFiveMinutes() {
    bench.create(publishing("a", 8080));

    assertEquals(1 + Allocator.RETRY_NANOS, bench.deadlineNanos());
  }

  private String task(String id) {
    return AllocationExplanation.join(AllocationExplanation.of(bench.view(), bench.taskNow(id)));
  }

  private String explained(String id) {
    return AllocationExplanation.join(AllocationExplanation.of(bench.view(), bench.serviceNow(id)));
  }
}
