package dev.swarmsim.simulator.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.engine.Container;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The checks find addresses and ports that an Engine has allocated twice. */
class EndpointConflictsTest {
  private static Container container(
      String name, Container.State state, String driver, int number) {
    Task.Builder task = Task.newBuilder();
    task.addNetworksBuilder()
        .addAddresses("172.17.0." + number + "/16")
        .getNetworkBuilder()
        .setId("n")
        .getDriverStateBuilder()
        .setName(driver);
    task.getEndpointBuilder()
        .addPortsBuilder()
        .setPublishMode(PortConfig.PublishMode.HOST)
        .setPublishedPort(number);
    return new Container(name, name, task.build(), "", state, 0, 0, 0, 0);
  }

  private static List<String> violated(Container.State peerState, String driver, int peerNumber) {
    Container started = container("a", Container.State.RUNNING, driver, 2);
    var all = List.of(started, container("b", peerState, driver, peerNumber));
    var found = new ArrayList<String>();
    new Checks(Checks.names(), violation -> found.add(violation.check()))
        .attached(new ContainerAttachment(0, "w1", started, () -> all, () -> all));
    return found;
  }

  @Test
  void sharedPortAndAddressAreViolations() {
    assertEquals(
        List.of("unique-ports", "unique-addresses"),
        violated(Container.State.RUNNING, "bridge", 2));
  }

  @Test
  void distinctOrReleasedEndpointsAreNoViolation() {
    assertEquals(List.of(), violated(Container.State.RUNNING, "bridge", 3));
    assertEquals(List.of(), violated(Container.State.EXITED, "bridge", 2));
  }

  @Test
  void overlayAddressesOfTasksAreLeftToTheStoreCheck() {
    assertEquals(List.of("unique-ports"), violated(Container.State.RUNNING, "overlay", 2));
  }
}
