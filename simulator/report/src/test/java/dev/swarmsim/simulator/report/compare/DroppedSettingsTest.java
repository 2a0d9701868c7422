package dev.swarmsim.simulator.report.compare;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.swarmsim.scheduler.Defaults;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting of a service changes its translation, or is listed as dropped. */
class DroppedSettingsTest {
  /** The fields that are no setting of a service. */
  private static final Set<String> NO_SETTINGS =
      Set.of(
          // How the client has written the spec.
          "task.resources_omitted",
          "task.networks_from_service",
          "task.placement.omitted",
          // Only standalone containers have these.
          "endpoint.ports.host_ip",
          "endpoint.ports.last_published_port");

  /** The messages whose fields are translated one by one. Others are dropped as a whole. */
  private static final Pattern OPENED =
      Pattern.compile(
          "annotations|task|replicated|replicated_job|update|rollback|endpoint(\\.ports)?"
              + "|task\\.(container(\\.health_check)?|limits|reservations|restart|placement)");

  private static ServiceSpec plain() {
    var spec = ServiceSpec.newBuilder().setUpdate(Defaults.UPDATE).setRollback(Defaults.UPDATE);
    spec.getAnnotationsBuilder().setName("web");
    spec.getReplicatedBuilder().setReplicas(1);
    spec.getEndpointBuilder().addPortsBuilder().setTargetPort(80).setPublishedPort(80);
    spec.getTaskBuilder()
        .getContainerBuilder()
        .setImage("nginx")
        .getHealthCheckBuilder()
        .addTest("CMD")
        .addTest("true");
    return spec.build();
  }

  static Stream<String> settings() {
    return paths(ServiceSpec.getDescriptor(), "").filter(path -> !NO_SETTINGS.contains(path));
  }

  private static Stream<String> paths(Descriptor type, String prefix) {
    return type.getFields().stream()
        .flatMap(field -> {
          String path = prefix + field.getName();
          return OPENED.matcher(path).matches()
              ? paths(field.getMessageType(), path + ".")
              : Stream.of(path);
        });
  }

  private static Message changed(Message message, String path) {
    String[] names = path.split("\\.", 2);
    FieldDescriptor field = message.getDescriptorForType().findFieldByName(names[0]);
    Message.Builder copy = message.toBuilder();
    if (names.length == 1) {
      return field.isRepeated()
          ? copy.addRepeatedField(field, unusual(copy, field)).build()
          : copy.setField(field, unusual(copy, field)).build();
    }
    return field.isRepeated()
        ? copy.setRepeatedField(
                field, 0, changed((Message) message.getRepeatedField(field, 0), names[1]))
            .build()
        : copy.setField(field, changed((Message) message.getField(field), names[1])).build();
  }

  private static Object unusual(Message.Builder owner, FieldDescriptor field) {
    return switch (field.getJavaType()) {
      case INT -> 7;
      case LONG -> 7_000_000_000L;
      case FLOAT -> 0.5f;
      case DOUBLE -> 0.5;
      case BOOLEAN -> true;
      case STRING -> "node.labels.a==b";
      case BYTE_STRING -> ByteString.copyFromUtf8("a");
      case ENUM -> field.getEnumType().getValues().get(1);
      case MESSAGE -> {
        Message.Builder part = owner.newBuilderForField(field);
        List<FieldDescriptor> fields = field.getMessageType().getFields();
        yield fields.isEmpty() ? part.build() : changed(part.build(), fields.getFirst().getName());
      }
    };
  }

  private static List<Object> translation(ServiceSpec spec) {
    var manifest = new ServiceManifest(spec, spec.getEndpoint().getPortsList());
    return List.of(
        manifest.workload(), manifest.service(), manifest.omitted(), DroppedSettings.of(spec));
  }

  @ParameterizedTest
  @MethodSource("settings")
  void settingIsTranslatedOrListed(String path) {
    assertNotEquals(translation(plain()), translation((ServiceSpec) changed(plain(), path)));
  }

  @Test
  void dockersDefaultsAreNotListed() {
    assertEquals(List.of(), DroppedSettings.of(plain()));
  }

  @Test
  void dollarSignsReachTheContainerUnchanged() {
    var spec = plain().toBuilder();
    spec.getTaskBuilder().getContainerBuilder().addArgs("echo $$ $(HOME) $HOME");

    assertEquals(
        List.of("echo $$$ $$(HOME) $HOME"),
        new ServiceManifest(spec.build(), List.of())
            .workload()
            .orElseThrow()
            .trees("spec.template.spec.containers")
            .getFirst()
            .texts("args"));
  }
}
