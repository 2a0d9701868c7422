package dev.swarmsim.simulator.engine.imported;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.engine.json.ServiceJson;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

class PrivateFieldsTest {
  private static final ValueMask MASK =
      new ValueMask() {
        @Override
        public String text(String name, String value) {
          return "hidden";
        }

        @Override
        public List<String> command(List<String> entrypoint, List<String> words) {
          return List.of("hidden");
        }
      };

  /** Gives each text of a message its path as its value, so that a new field is covered too. */
  private static Message filled(Message.Builder message, String path) {
    for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
      for (int i = 0; i < (field.isRepeated() ? 2 : 1); i++) {
        String inner = path + "." + field.getName() + i;
        Object value =
            switch (field.getJavaType()) {
              case STRING -> field.getName().equals("env") ? "A=" + inner : inner;
              case MESSAGE -> filled(message.newBuilderForField(field), inner);
              default -> null;
            };
        if (value != null && field.isRepeated()) {
          message.addRepeatedField(field, value);
        } else if (value != null) {
          message.setField(field, value);
        }
      }
    }
    return message.build();
  }

  private static List<String> markers(Object json) {
    return Pattern.compile("marker[\\w.]+")
        .matcher(json.toString())
        .results()
        .map(MatchResult::group)
        .sorted()
        .toList();
  }

  @Test
  void requestAndImportHideTheSameFieldsOfAService() {
    var spec = (ServiceSpec) filled(ServiceSpec.newBuilder(), "marker");
    ServiceSpec.Builder imported = spec.toBuilder();
    new PrivateFields((_, _, _) -> Optional.of("hidden")).replaceIn(imported);

    List<String> kept = markers(PrivateFields.hideInJson(ServiceJson.spec(spec), MASK));

    assertEquals(markers(ServiceJson.spec(imported.build())), kept);
    assertNotEquals(markers(ServiceJson.spec(spec)), kept);
  }
}
