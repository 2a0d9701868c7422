package dev.swarmsim.scheduler.allocator;

import static dev.swarmsim.scheduler.allocator.AllocatorBench.ingress;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.network;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.on;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.overlay;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.publishing;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ALL-01, ALL-03 and ALL-04 of the behaviour catalogue, and what was recorded of addresses. */
class AllocatorTest {
  @Test
  void ingressGetsTheFirstSubnetAndId() {
    var bench = AllocatorBench.open();

    bench.create(ingress());
    bench.create(overlay("front"));
    bench.create(overlay("back"));

    assertEquals("10.0.0.0/24 gateway 10.0.0.1 vxlan 4096", bench.subnet("ingress"));
    assertEquals("10.0.1.0/24 gateway 10.0.1.1 vxlan 4097", bench.subnet("front"));
    assertEquals("10.0.2.0/24 gateway 10.0.2.1 vxlan 4098", bench.subnet("back"));
  }

  @Test
  void subnetsAreCutFromThePoolsOfTheCluster() {
    var bench = AllocatorBench.open("10.20.0.0/23", "10.40.0.0/24");

    bench.create(overlay("a"));
    bench.create(overlay("b"));
    bench.create(overlay("c"));
    bench.create(overlay("d"));

    assertEquals("10.20.0.0/24 gateway 10.20.0.1 vxlan 4096", bench.subnet("a"));
    assertEquals("10.20.1.0/24 gateway 10.20.1.1 vxlan 4097", bench.subnet("b"));
    assertEquals("10.40.0.0/24 gateway 10.40.0.1 vxlan 4098", bench.subnet("c"));
    assertFalse(bench.network("d").hasDriverState());
  }

  @Test
  void userSettingsAreHonouredAndAnOverlapWaitsSilently() {
    var bench = AllocatorBench.open();
    var ranged = overlay("sub", "10.55.0.0/24");
    ranged.getSpecBuilder().getIpamBuilder().getConfigsBuilder(0).setRange("10.55.0.128/25");
    ranged.getSpecBuilder().getIpamBuilder().getConfigsBuilder(0).setGateway("10.55.0.9");
    bench.create(ranged);
    bench.create(overlay("sub2", "10.55.0.0/16"));
    bench.create(service("web", "sub"));

    assertEquals("10.55.0.0/24 gateway 10.55.0.9 vxlan 4096", bench.subnet("sub"));
    assertEquals(List.of("sub-id 10.55.0.128/24"), bench.vips("web"));
    assertFalse(bench.network("sub2").hasDriverState());

    bench.remove(ObjectKind.SERVICE, "web");
    bench.remove(ObjectKind.NETWORK, "sub-id");

    assertEquals("10.55.0.0/16 gateway 10.55.0.1 vxlan 4097", bench.subnet("sub2"));
  }

  @Test
  void addressesGoToTheServiceThenItsTasksThenTheirNodes() {
    var bench = AllocatorBench.open();
    bench.create(ingress());
    bench.node("n1");
    bench.node("n2");
    bench.create(overlay("front"));

    bench.create(service("a", "front"));
    bench.create(bench.taskOf("a", "a1"));
    bench.create(bench.taskOf("a", "a2"));
    bench.assign("a1", "n1");
    bench.assign("a2", "n1");
    bench.create(service("b", "front"));

    assertEquals(List.of("front-id 10.0.1.2/24"), bench.vips("a"));
    assertEquals(List.of("front-id 10.0.1.3/24"), bench.addresses("a1"));
    assertEquals(List.of("front-id 10.0.1.4/24"), bench.addresses("a2"));
    assertEquals(List.of("ingress-id 10.0.0.2/24", "front-id 10.0.1.5/24"), bench.balancers("n1"));
    assertEquals(List.of("ingress-id 10.0.0.3/24"), bench.balancers("n2"));
    assertEquals(List.of("front-id 10.0.1.6/24"), bench.vips("b"));
  }

  @Test
  void publishedPortBringsServiceAndTasksIntoIngress() {
    var bench = AllocatorBench.open();
    bench.create(ingress());

    bench.create(publishing("web", 8080));
    bench.create(bench.taskOf("web", "t1"));

    assertEquals(List.of("ingress-id 10.0.0.2/24"), bench.vips("web"));
    assertEquals(List.of("ingress-id 10.0.0.3/24"), bench.addresses("t1"));
    assertEquals(bench.serviceNow("web").getEndpoint(), bench.taskNow("t1").getEndpoint());
  }

  @Test
  void roundRobinNeedsNoVirtualAddress() {
    var bench = AllocatorBench.open();
    bench.create(overlay("front"));
    var service = service("web", "front");
    service.getSpecBuilder().getEndpointBuilder().setMode(EndpointSpec.Mode.DNSRR);

    bench.create(service);
    bench.create(bench.taskOf("web", "t1"));

    assertEquals(List.of(), bench.vips("web"));
    assertEquals(
        List.of("front-id 10.0.1.2/24".replace("10.0.1", "10.0.0")), bench.addresses("t1"));
  }

  @Test
  void nodeLocalNetworksGetNoAddresses() {
    var bench = AllocatorBench.open();
    bench.create(network("host", "host"));

    bench.create(service("web", "host"));
    bench.create(bench.taskOf("web", "t1"));

    assertEquals("host", bench.network("host").getDriverState().getName());
    assertEquals(List.of("host-id "), bench.vips("web"));
    assertEquals(List.of("host-id "), bench.addresses("t1"));
    assertFalse(bench.isNew("t1"));
  }

  @Test
  void taskWithoutNetworksIsAllocated() {
    var bench = AllocatorBench.open();

    bench.create(service("web"));
    bench.create(bench.taskOf("web", "t1"));

    assertEquals("pending task scheduling", bench.taskNow("t1").getStatus().getMessage());
    assertEquals(TaskState.PENDING, bench.taskNow("t1").getStatus().getState());
  }

  @Test
  void missingDependenciesMayArriveInAnyOrder() {
    var bench = AllocatorBench.open();
    bench.withoutLeader(tx -> {
      var service = service("web", "front").build();
      tx.create(ObjectKind.SERVICE, service);
      tx.create(
          ObjectKind.TASK,
          dev.swarmsim.scheduler.model.Task.newBuilder()
              .setId("t1")
              .setServiceId("web")
              .setSpec(service.getSpec().getTask())
              .setDesiredState(TaskState.RUNNING)
              .build());
    });
    bench.newLeader();
    assertTrue(bench.isNew("t1"));

    bench.create(overlay("front"));
    bench.pass(Allocator.RETRY_NANOS);

    assertEquals(List.of("front-id 10.0.0.2/24"), bench.vips("web"));
    assertEquals(List.of("front-id 10.0.0.3/24"), bench.addresses("t1"));
  }

  @Test
  void freedAddressIsNotUsedImmediately() {
    var bench = AllocatorBench.open();
    bench.create(overlay("front"));
    bench.create(service("web", "front"));
    bench.create(bench.taskOf("web", "t1"));

    bench.end("t1");
    bench.create(bench.taskOf("web", "t2"));

    assertEquals(List.of("front-id 10.0.0.4/24"), bench.addresses("t2"));
  }

  @Test
  void finishedTaskReleasesItsAddress() {
    var bench = AllocatorBench.open();
    bench.create(overlay("tiny", "10.1.0.0/29"));
    bench.create(service("web", "tiny"));
    for (int task = 1; task <= 5; task++) {
      bench.create(bench.taskOf("web", "t" + task));
    }
    assertTrue(bench.isNew("t5"));

    bench.end("t2");

    assertEquals(List.of("tiny-id 10.1.0.4/29"), bench.addresses("t5"));
  }

  @Test
  void newLeaderRestoresAllAllocationsBeforeItAllocates() {
    var bench = AllocatorBench.open();
    bench.create(ingress());
    bench.create(overlay("front"));
    bench.node("n1");
    bench.create(service("a", "front"));
    bench.create(bench.taskOf("a", "a1"));
    bench.create(bench.taskOf("a", "a2"));
    bench.assign("a1", "n1");
    bench.end("a2");
    bench.withoutLeader(tx -> {
      tx.create(ObjectKind.NETWORK, overlay("back").build());
      tx.create(ObjectKind.SERVICE, service("b", "front", "back").build());
    });

    bench.newLeader();

    // The ended task's 10.0.1.4 is free, and a new leader begins at the bottom.
    assertEquals(List.of("front-id 10.0.1.4/24", "back-id 10.0.2.2/24"), bench.vips("b"));
    assertEquals(List.of("front-id 10.0.1.2/24"), bench.vips("a"));
    assertEquals(List.of("ingress-id 10.0.0.2/24", "front-id 10.0.1.5/24"), bench.balancers("n1"));
  }

  @Test
  void newLeaderWithNothingToDoWritesNothing() {
    var bench = AllocatorBench.open();
    bench.create(ingress());
    bench.create(overlay("front"));
    bench.node("n1");
    bench.create(publishing("p", 0));
    bench.create(service("a", "front"));
    bench.create(bench.taskOf("a", "a1"));
    bench.assign("a1", "n1");
    int before = bench.writes();

    bench.newLeader();

    assertEquals(before, bench.writes());
  }

  @Test
  void nodeLosesItsBalancerWithTheLastTaskThere() {
    var bench = AllocatorBench.open();
    bench.create(ingress());
    bench.node("n1");
    bench.create(overlay("front"));
    bench.create(overlay("unused"));
    bench.create(service("a", "front"));
    bench.create(bench.taskOf("a", "a1"));
    bench.assign("a1", "n1");
    assertEquals(2, bench.balancers("n1").size());

    bench.end("a1");

    assertEquals(List.of("ingress-id 10.0.0.2/24"), bench.balancers("n1"));
  }

  @Test
  void removingANetworkReleasesItsAddress() {
    var bench = AllocatorBench.open();
    bench.create(overlay("front"));
    bench.create(overlay("back"));
    bench.create(service("a", "front"));

    bench.service(
        "a", service -> service.getSpecBuilder().getTaskBuilder().addNetworks(on("back")));
    assertEquals(List.of("front-id 10.0.0.2/24", "back-id 10.0.1.2/24"), bench.vips("a"));
    bench.service("a", service -> service.getSpecBuilder().getTaskBuilder().removeNetworks(0));

    assertEquals(List.of("back-id 10.0.1.2/24"), bench.vips("a"));
  }

  @Test
  void oneBatchServesAHundredTasks() {
    var bench = AllocatorBench.open();
    bench.create(overlay("front"));
    bench.create(service("a", "front"));
    int before = bench.writes();

    bench.write(tx -> {
      for (int task = 0; task < 100; task++) {
        tx.create(ObjectKind.TASK, bench.taskOf("a", "t" + task).build());
      }
    });

    assertEquals(before + 1, bench.writes());
  }
}
