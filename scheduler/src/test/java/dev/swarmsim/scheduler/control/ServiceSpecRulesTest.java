package dev.swarmsim.scheduler.control;

import static dev.swarmsim.scheduler.control.Requests.error;
import static dev.swarmsim.scheduler.control.Requests.invalid;
import static dev.swarmsim.scheduler.control.Requests.port;
import static dev.swarmsim.scheduler.control.Requests.spec;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.scheduler.model.ControlError;
import dev.swarmsim.scheduler.model.ControlError.Code;
import dev.swarmsim.scheduler.model.EndpointSpec;
import dev.swarmsim.scheduler.model.PortConfig.PublishMode;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Each rule of a service spec rejects with Docker's code and message. */
final class ServiceSpecRulesTest {
  @Test
  void plainSpecIsAccepted() {
    ServiceSpecRules.check(spec("web"));
    ServiceSpecRules.check(spec("Web_1-x"));
    ServiceSpecRules.check(spec("a".repeat(63)));
  }

  @Test
  void nameIsADnsLabelOfAtMostSixtyThreeCharacters() {
    assertEquals(invalid("meta: name must be provided"), rejection(named("")));
    for (String name :
        new String[] {"-web", "web-", "we b", "we.b", "wéb", "a".repeat(99_999) + "!"}) {
      assertEquals(
          invalid("name must be valid as a DNS name component"), rejection(named(name)), name);
    }
    assertEquals(invalid("name must be 63 characters or fewer"), rejection(named("a".repeat(64))));
  }

  @Test
  void imageMustBePresentAndValid() {
    assertEquals(
        invalid("ContainerSpec: image reference must be provided"),
        rejection(spec -> spec.getTaskBuilder().getContainerBuilder().clearImage()));
    assertEquals(
        invalid("ContainerSpec: \"BAD IMAGE\" is not a valid repository/tag"),
        rejection(spec -> spec.getTaskBuilder().getContainerBuilder().setImage("BAD IMAGE")));
    assertEquals(
        invalid("TaskSpec: missing runtime"),
        rejection(spec -> spec.getTaskBuilder().clearContainer()));
  }

  @Test
  void serviceHasAMode() {
    assertEquals(invalid("Unrecognized service mode"), rejection(ServiceSpec.Builder::clearMode));
    assertEquals(
        invalid("Number of replicas must be non-negative"),
        rejection(spec -> spec.getReplicatedBuilder().setReplicas(-1)));
  }

  @Test
  void reservationsAndLimitsHaveAMinimum() {
    assertEquals(
        invalid("invalid cpu value 0.0001: Must be at least 0.001"),
        rejection(spec -> spec.getTaskBuilder().getReservationsBuilder().setNanoCpus(100_000)));
    assertEquals(
        invalid("invalid cpu value -1: Must be at least 0.001"),
        rejection(spec -> spec.getTaskBuilder().getLimitsBuilder().setNanoCpus(-1_000_000_000)));
    assertEquals(
        invalid("invalid cpu value 1.5e-05: Must be at least 0.001"),
        rejection(spec -> spec.getTaskBuilder().getLimitsBuilder().setNanoCpus(15_000)));
    assertEquals(
        invalid("invalid memory value 1048576: Must be at least 4MiB"),
        rejection(spec -> spec.getTaskBuilder().getReservationsBuilder().setMemoryBytes(1 << 20)));
  }

  @Test
  void minimumAmountsAreAccepted() {
    accepted(spec ->
        spec.getTaskBuilder()
            .getReservationsBuilder()
            .setNanoCpus(1_000_000)
            .setMemoryBytes(4 << 20));
  }

  @Test
  void timesAreNotNegative() {
    assertEquals(
        invalid("TaskSpec: restart-delay cannot be negative"),
        rejection(spec -> spec.getTaskBuilder().getRestartBuilder().setDelay(-1)));
    assertEquals(
        invalid("TaskSpec: restart-window cannot be negative"),
        rejection(spec -> spec.getTaskBuilder().getRestartBuilder().setWindow(-1)));
    assertEquals(
        invalid("TaskSpec: update-delay cannot be negative"),
        rejection(spec -> spec.getUpdateBuilder().setDelay(-1)));
    assertEquals(
        invalid("TaskSpec: update-monitor cannot be negative"),
        rejection(spec -> spec.getUpdateBuilder().setMonitor(-1)));
  }

  @Test
  void rollbackConfigIsNotValidated() {
    accepted(spec -> spec.getRollbackBuilder().setDelay(-1).setMaxFailureRatio(5));
  }

  @Test
  void failureRatioIsBetweenZeroAndOne() {
    var rejected =
        invalid("TaskSpec: update-maxfailureratio cannot be less than 0 or bigger than 1");

    assertEquals(rejected, rejection(spec -> spec.getUpdateBuilder().setMaxFailureRatio(1.5f)));
    assertEquals(rejected, rejection(spec -> spec.getUpdateBuilder().setMaxFailureRatio(-0.1f)));
    accepted(spec -> spec.getUpdateBuilder().setMaxFailureRatio(1f));
  }

  @Test
  void constraintIsAKeyAnOperatorAndAValue() {
    assertEquals(
        error(Code.UNKNOWN, "constraint expected one operator from ==, !="),
        rejection(constrained("node.role=manager")));
    assertEquals(error(Code.UNKNOWN, "key '1x' is invalid"), rejection(constrained("1x == y")));
    assertEquals(error(Code.UNKNOWN, "value '' is invalid"), rejection(constrained("node.id==")));
    for (String good :
        new String[] {" node.Labels.zone == a ", "_foo!=bar", "engine.labels.x==a b"}) {
      accepted(constrained(good));
    }
  }

  @Test
  void publishedPortMustBeUnique() {
    assertEquals(
        invalid("EndpointSpec: duplicate published ports provided"),
        rejection(spec ->
            spec.getEndpointBuilder()
                .addPorts(port(PublishMode.INGRESS, 80))
                .addPorts(port(PublishMode.HOST, 80))));
    accepted(spec ->
        spec.getEndpointBuilder()
            .addPorts(port(PublishMode.INGRESS, 0))
            .addPorts(port(PublishMode.INGRESS, 0)));
  }

  @Test
  void dnsRoundRobinCannotPublishThroughIngress() {
    assertEquals(
        invalid("EndpointSpec: port published with ingress mode can't be used with dnsrr mode"),
        rejection(spec ->
            spec.getEndpointBuilder()
                .setMode(EndpointSpec.Mode.DNSRR)
                .addPorts(port(PublishMode.INGRESS, 80))));
    accepted(spec ->
        spec.getEndpointBuilder()
            .setMode(EndpointSpec.Mode.DNSRR)
            .addPorts(port(PublishMode.HOST, 80)));
  }

  private static Consumer<ServiceSpec.Builder> named(String name) {
    return spec -> spec.getAnnotationsBuilder().setName(name);
  }

  private static Consumer<ServiceSpec.Builder> constrained(String constraint) {
    return spec -> spec.getTaskBuilder().getPlacementBuilder().addConstraints(constraint);
  }

  private static void accepted(Consumer<ServiceSpec.Builder> change) {
    var spec = spec("web").toBuilder();
    change.accept(spec);
    ServiceSpecRules.check(spec.build());
  }

  private static ControlError rejection(Consumer<ServiceSpec.Builder> change) {
    return assertThrows(ControlException.class, () -> accepted(change)).toError();
  }
}
