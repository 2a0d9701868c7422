package dev.swarmsim.kubernetes.schema;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import dev.swarmsim.kubernetes.object.Tree;
import io.kubernetes.client.proto.Meta;
import io.kubernetes.client.proto.Runtime.TypeMeta;
import io.kubernetes.client.proto.Runtime.Unknown;
import io.kubernetes.client.proto.V1;
import io.kubernetes.client.proto.V1Admissionregistration;
import io.kubernetes.client.proto.V1Apiextensions;
import io.kubernetes.client.proto.V1Apps;
import io.kubernetes.client.proto.V1Authentication;
import io.kubernetes.client.proto.V1Authorization;
import io.kubernetes.client.proto.V1Autoscaling;
import io.kubernetes.client.proto.V1Batch;
import io.kubernetes.client.proto.V1Certificates;
import io.kubernetes.client.proto.V1Coordination;
import io.kubernetes.client.proto.V1Discovery;
import io.kubernetes.client.proto.V1Events;
import io.kubernetes.client.proto.V1Flowcontrol;
import io.kubernetes.client.proto.V1Networking;
import io.kubernetes.client.proto.V1Node;
import io.kubernetes.client.proto.V1Policy;
import io.kubernetes.client.proto.V1Rbac;
import io.kubernetes.client.proto.V1Resource;
import io.kubernetes.client.proto.V1Scheduling;
import io.kubernetes.client.proto.V1Storage;
import io.kubernetes.client.proto.V2Autoscaling;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks the table's protobuf numbers against the descriptors of Kubernetes' own Java client. */
class ProtobufNumbersTest {
  private static final Map<String, Descriptor> MESSAGES =
      Stream.of(
              Meta.getDescriptor(),
              V1.getDescriptor(),
              V1Admissionregistration.getDescriptor(),
              V1Apiextensions.getDescriptor(),
              V1Certificates.getDescriptor(),
              V1Events.getDescriptor(),
              V1Flowcontrol.getDescriptor(),
              V1Node.getDescriptor(),
              V1Rbac.getDescriptor(),
              V1Resource.getDescriptor(),
              V2Autoscaling.getDescriptor(),
              V1Apps.getDescriptor(),
              V1Authentication.getDescriptor(),
              V1Authorization.getDescriptor(),
              V1Autoscaling.getDescriptor(),
              V1Batch.getDescriptor(),
              V1Coordination.getDescriptor(),
              V1Discovery.getDescriptor(),
              V1Networking.getDescriptor(),
              V1Policy.getDescriptor(),
              V1Scheduling.getDescriptor(),
              V1Storage.getDescriptor())
          .flatMap(file -> file.getMessageTypes().stream())
          .collect(Collectors.toMap(Descriptor::getFullName, Function.identity()));

  @Test
  void everyFieldHasTheNameArityAndTypeOfItsNumber() {
    var wrong = new ArrayList<String>();
    for (SchemaType type : SchemaTable.types()) {
      Descriptor message =
          MESSAGES.get(type.fullName().replace("io.k8s.", "k8s.io.").replace('-', '_'));
      if (type.fullName().contains("kube-aggregator")) {
        // The client has no descriptors of APIService.
        continue;
      }
      for (SchemaField field : type.fields()) {
        FieldDescriptor real = find(message, field.number());
        if (real == null || !agrees(field, real)) {
          wrong.add(
              "%s.%s is %s"
                  .formatted(type.name(), field.name(), real == null ? "unknown" : real.toProto()));
        }
      }
    }
    assertEquals(List.of(), wrong);
  }

  private static FieldDescriptor find(Descriptor message, String number) {
    String[] steps = number.split("\\.", 2);
    FieldDescriptor field =
        message == null ? null : message.findFieldByNumber(Integer.parseInt(steps[0]));
    return field == null || steps.length == 1 ? field : find(field.getMessageType(), steps[1]);
  }

  private static boolean agrees(SchemaField field, FieldDescriptor real) {
    FieldDescriptor element = real.isMapField() ? real.getMessageType().findFieldByNumber(2) : real;
    String type =
        element.getType() == FieldDescriptor.Type.MESSAGE
            ? element.getMessageType().getName()
            : element.getType().name();
    SchemaField.Arity arity =
        real.isMapField()
            ? SchemaField.Arity.MAP
            : real.isRepeated() ? SchemaField.Arity.LIST : SchemaField.Arity.ONE;
    // The first two are kept as plain JSON, and the third is a list in JSON.
    boolean sameType =
        List.of("JSONSchemaProps", "WebhookConversion", "ExtraValue").contains(type)
            || type.equalsIgnoreCase(field.type() == null ? field.element() : field.type().name());
    return real.getName().equalsIgnoreCase(field.name()) && arity == field.arity() && sameType;
  }

  @Test
  void podOfTheClientIsDecoded() {
    V1.Pod pod =
        V1.Pod.newBuilder()
            .setMetadata(Meta.ObjectMeta.newBuilder().setName("web").putLabels("app", "web"))
            .setSpec(
                V1.PodSpec.newBuilder()
                    .setPriority(-1)
                    .addVolumes(
                        V1.Volume.newBuilder()
                            .setName("v")
                            .setVolumeSource(
                                V1.VolumeSource.newBuilder()
                                    .setHostPath(
                                        V1.HostPathVolumeSource.newBuilder().setPath("/data")))))
            .build();
    Unknown envelope =
        Unknown.newBuilder()
            .setTypeMeta(TypeMeta.newBuilder().setApiVersion("v1").setKind("Pod"))
            .setRaw(pod.toByteString())
            .build();
    assertEquals(
        ApiKind.POD
            .named("", "web")
            .withLabel("app", "web")
            .with("spec.priority", -1)
            .plus("spec.volumes", Tree.of("name", "v").with("hostPath.path", "/data")),
        ProtobufDecoder.decode(
            ByteString.copyFromUtf8("k8s\0").concat(envelope.toByteString()).toByteArray(),
            _ -> null));
  }
}
