package dev.swarmsim.simulator.engine.json;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.GenericResource;
import dev.swarmsim.scheduler.model.NodeSpec;
import dev.swarmsim.scheduler.model.Placement;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskSpec;
import dev.swarmsim.simulator.base.text.json.Json;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;

/** Objects round-trip from the model to JSON and back. */
class RoundTripProperties {
  private static final int DEPTH = 6;

  @Property(tries = 300, seed = "20261124")
  void serviceSpecsRoundTrip(@ForAll long seed) {
    var spec =
        ((ServiceSpec) random(ServiceSpec.newBuilder(), new RandomValues(seed), DEPTH)).toBuilder();
    if (spec.getModeCase() == ServiceSpec.ModeCase.MODE_NOT_SET) {
      spec.getReplicatedBuilder().setReplicas(1);
    }
    spec.getTaskBuilder().getPlacementBuilder();
    if (spec.getTask().hasContainer()) {
      // Credentials never appear in JSON.
      spec.getTaskBuilder().getContainerBuilder().clearRegistryAuth();
    }

    Object json = Json.parse(Json.compact(ServiceJson.spec(spec.build())));

    assertEquals(spec.build(), ServiceJson.readSpec(json));
  }

  @Property(tries = 100, seed = "20261124")
  void nodeSpecsRoundTrip(@ForAll long seed) {
    // The API's spec has no membership.
    NodeSpec spec =
        ((NodeSpec) random(NodeSpec.newBuilder(), new RandomValues(seed), DEPTH))
            .toBuilder().clearMembershipPending().build();

    Object json = Json.parse(Json.compact(NodeJson.spec(spec)));

    assertEquals(spec, NodeJson.readSpec(json));
  }

  @Property(tries = 100, seed = "20261124")
  void secretsRoundTrip(@ForAll long seed) {
    var spec = (SecretSpec) random(SecretSpec.newBuilder(), new RandomValues(seed), DEPTH);
    var secret = dev.swarmsim.scheduler.model.Secret.newBuilder().setId("x").setSpec(spec);
    secret.getMetaBuilder().setVersion(7).setCreatedAt(1_500_000_000L).setUpdatedAt(1);

    Object json = Json.parse(Json.compact(SecretJson.of(secret.build())));

    assertEquals(secret.build(), SecretJson.read(json));
  }

  private record RandomValues(SplittableRandom random) {
    RandomValues(long seed) {
      this(new SplittableRandom(seed));
    }

    boolean coin() {
      return random.nextBoolean();
    }
  }

  /** A message with about half of its fields set, none of them to what Docker takes for unset. */
  private static Message random(Message.Builder message, RandomValues rng, int depth) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      boolean kept = !field.getName().equals("addresses") && !field.getName().equals("isolation");
      if (rng.coin() && kept && depth > 0) {
        if (field.isRepeated()) {
          message.addRepeatedField(field, value(message, field, rng, depth));
        } else {
          message.setField(field, value(message, field, rng, depth));
        }
      }
    }
    return tidy(message);
  }

  /** Clears what the JSON does not distinguish. */
  private static Message tidy(Message.Builder message) {
    if (message instanceof GenericResource.Builder piece) {
      return GenericResource.newBuilder().setKind("gpu").setCount(1 + piece.getCount()).build();
    }
    if (message instanceof TaskSpec.Builder task) {
      // Limits have no generic resources, reservations no number of processes.
      if (task.hasLimits()) {
        task.getLimitsBuilder().clearGeneric();
      }
      if (task.hasReservations()) {
        task.getReservationsBuilder().clearPids();
      }
      // Only what is empty can have been omitted, and only networks can come from the service.
      task.setResourcesOmitted(
          task.getResourcesOmitted() && !task.hasLimits() && !task.hasReservations());
      task.setNetworksFromService(task.getNetworksFromService() && task.getNetworksCount() > 0);
    }
    if (message instanceof PortConfig.Builder port) {
      // Only the ports of standalone containers have these.
      port.clearHostIp().clearLastPublishedPort();
    }
    if (message instanceof Placement.Builder placement && placement.getOmitted()) {
      return Placement.newBuilder().setOmitted(true).build();
    }
    if (message instanceof ServiceSpec.Builder service
        && (service.getTask().getNetworksCount() == 0
            || service.getTask().getNetworksFromService())) {
      // The top-level networks are unused only beside those of the template.
      service.clearUnusedNetworks();
    }
    FieldDescriptor annotations = message.getDescriptorForType().findFieldByName("annotations");
    if (annotations != null && ((Message) message.getField(annotations)).getSerializedSize() == 0) {
      message.clearField(annotations);
    }
    return message.build();
  }

  private static Object value(
      Message.Builder message, FieldDescriptor field, RandomValues rng, int depth) {
    return switch (field.getJavaType()) {
      case INT -> 1 + rng.random().nextInt(1000);
      case LONG -> 1 + rng.random().nextLong(Long.MAX_VALUE - 1);
      case FLOAT -> rng.random().nextInt(1, 100) / 100f;
      case DOUBLE -> 0.5;
      case BOOLEAN -> true;
      case STRING -> "t" + rng.random().nextInt(1000);
      case BYTE_STRING -> com.google.protobuf.ByteString.copyFromUtf8("data" + rng.coin());
      case ENUM ->
          field
              .getEnumType()
              .getValues()
              .get(rng.random().nextInt(field.getEnumType().getValues().size()));
      case MESSAGE -> entryOrMessage(message.newBuilderForField(field), field, rng, depth);
    };
  }

  private static Message entryOrMessage(
      Message.Builder inner, FieldDescriptor field, RandomValues rng, int depth) {
    if (!field.isMapField()) {
      return random(inner, rng, depth - 1);
    }
    var type = inner.getDescriptorForType();
    return inner
        .setField(type.findFieldByName("key"), "k" + rng.random().nextInt(9))
        .setField(type.findFieldByName("value"), "v")
        .build();
  }
}
