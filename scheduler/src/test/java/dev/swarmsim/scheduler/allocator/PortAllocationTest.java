package dev.swarmsim.scheduler.allocator;

import static dev.swarmsim.scheduler.allocator.AllocatorBench.ingress;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.port;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.publishing;
import static dev.swarmsim.scheduler.allocator.AllocatorBench.service;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.List;
import org.junit.jupiter.api.Test;

/** ALL-06, ALL-07, ALL-09 and ALL-10 of the behaviour catalogue. */
class PortAllocationTest {
  private final AllocatorBench bench = AllocatorBench.open();

  PortAllocationTest() {
    bench.create(ingress());
  }

  @Test
  void serviceWaitsUntilItsPortIsFree() {
    bench.create(publishing("a", 8080));
    bench.create(publishing("b", 8080));
    bench.create(bench.taskOf("b", "b1"));
    assertFalse(bench.serviceNow("b").hasEndpoint());
    assertTrue(bench.isNew("b1"));

    bench.remove(ObjectKind.SERVICE, "a");

    assertEquals(List.of(8080), bench.ports("b"));
    assertFalse(bench.isNew("b1"));
  }

  @Test
  void samePortOnAnotherProtocolIsAnotherPort() {
    bench.create(publishing("a", 8080));
    var udp = publishing("b", 8080);
    udp.getSpecBuilder()
        .getEndpointBuilder()
        .getPortsBuilder(0)
        .setProtocol(PortConfig.Protocol.UDP);

    bench.create(udp);

    assertEquals(List.of(8080), bench.ports("b"));
  }

  @Test
  void unsetPortsAreNumberedFrom30000AndAFreedNumberIsNotUsedImmediately() {
    bench.create(publishing("a", 0));
    bench.create(publishing("b", 0));
    bench.remove(ObjectKind.SERVICE, "a");
    bench.create(publishing("c", 0));

    assertEquals(List.of(30_001), bench.ports("b"));
    assertEquals(List.of(30_002), bench.ports("c"));
  }

  @Test
  void updateKeepsTheNumberOfAPortThatStays() {
    var service = publishing("a", 0);
    service.getSpecBuilder().getEndpointBuilder().addPorts(port(22, 2200));
    bench.create(service);

    bench.service(
        "a", updated -> updated.getSpecBuilder().getEndpointBuilder().setPorts(1, port(22, 2222)));

    // Those with a number come first.
    assertEquals(List.of(2222, 30_000), bench.ports("a"));
  }

  @Test
  void updateOfSomethingElseKeepsTheOrderOfThePorts() {
    var service = publishing("a", 0);
    service.getSpecBuilder().getEndpointBuilder().addPorts(port(22, 2200));
    bench.create(service);

    bench.service("a", updated -> updated.getSpecBuilder().getTaskBuilder().setForceUpdate(1));

    assertEquals(List.of(30_000, 2200), bench.ports("a"));
  }

  @Test
  void oneMorePortChangesTheChosenNumbersAsInDocker() {
    bench.create(publishing("a", 0));

    bench.service(
        "a", service -> service.getSpecBuilder().getEndpointBuilder().addPorts(port(22, 2222)));

    assertEquals(List.of(30_001, 2222), bench.ports("a"));
  }

  @Test
  void chosenNumberCanBlockALaterFixedOneAsInDocker() {
    var service = service("a");
    service.getSpecBuilder().getEndpointBuilder().addPorts(port(80, 0)).addPorts(port(81, 30_000));

    bench.create(service);

    assertEquals(List.of(), bench.ports("a"));
  }

  @Test
  void chosenNumbersSurviveTheLeader() {
    bench.create(publishing("a", 0));
    bench.create(publishing("b", 0));

    bench.newLeader();
    bench.create(publishing("c", 0));

    assertEquals(List.of(30_000), bench.ports("a"));
    assertEquals(List.of(30_001), bench.ports("b"));
    assertEquals(List.of(30_002), bench.ports("c"));
  }

  @Test
  void hostPortsAreCopiedAndShareNumbers() {
    for (String name : List.of("a", "b")) {
      var service = publishing(name, 8080);
      service
          .getSpecBuilder()
          .getEndpointBuilder()
          .getPortsBuilder(0)
          .setPublishMode(PortConfig.PublishMode.HOST);
      bench.create(service);
    }

    assertEquals(List.of(8080), bench.ports("a"));
    assertEquals(List.of(8080), bench.ports("b"));
    assertEquals(List.of(), bench.vips("a"));
  }

  @Test
  void changeToAUsedPortKeepsTheOldOneUntilTheNewIsFree() {
    bench.create(publishing("a", 8080));
    bench.create(publishing("b", 8081));

    bench.service(
        "b",
        service ->
            service
                .getSpecBuilder()
                .getEndpointBuilder()
                .getPortsBuilder(0)
                .setPublishedPort(8080));
    assertEquals(List.of(8081), bench.ports("b"));
    bench.remove(ObjectKind.SERVICE, "a");

    assertEquals(List.of(8080), bench.ports("b"));
  }

  @Test
  void serviceWithoutPublishedPortsLeavesIngress() {
    bench.create(publishing("a", 8080));
    assertEquals(1, bench.vips("a").size());

    bench.service("a", service -> service.getSpecBuilder().clearEndpoint());

    assertEquals(List.of(), bench.vips("a"));
    assertEquals(List.of(), bench.ports("a"));
  }
}
