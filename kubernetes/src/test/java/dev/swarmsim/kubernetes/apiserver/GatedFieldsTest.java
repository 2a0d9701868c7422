package dev.swarmsim.kubernetes.apiserver;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.patch.MergePatch;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.TreeEncoder;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

/** Which fields behind feature gates are kept, dropped or rejected. */
class GatedFieldsTest {
  private static final Tree WITH_IMAGE_VOLUME =
      object(
          ApiKind.POD,
          "spec: {containers: [{name: a, image: x}], volumes: [{name: v, image: {reference: w}}]}");

  private final LoneServer server = new LoneServer(ControllerTable.create(false));

  private static Tree object(ApiKind kind, String fields) {
    return MergePatch.plain(
        kind.named(kind.isNamespaced() ? "default" : "", "gated"), Yaml.tree("{" + fields + "}"));
  }

  /** Returns a value as a client receives it. */
  private static Object valueAt(ApiKind kind, Tree object, String path) {
    var json = new StringBuilder();
    TreeEncoder.write(kind.type(), object, true, json);
    Object value = Yaml.tree(json.toString());
    for (String key : path.split("\\.", -1)) {
      Object holder = value instanceof List<?> items ? items.getFirst() : value;
      value = holder instanceof Tree tree ? tree.get(key) : null;
    }
    return value;
  }

  @ParameterizedTest(name = "{0} {3}")
  @CsvFileSource(resources = "gated-fields.txt", delimiter = '|', quoteCharacter = '~')
  void fieldIsTreatedAsByTheRealServer(
      ApiKind kind, String fields, String status, String path, String expected) {
    ApiResult result = server.call(ApiRequest.create(kind, object(kind, fields)));
    if (status != null) {
      Tree patch = Yaml.tree("{" + status + "}");
      result = server.call(ApiRequest.patch(kind, result.body(), patch).at("status"));
    }

    if (expected.startsWith("rejected: ")) {
      assertEquals(expected, result.message().replaceFirst(".* is invalid", "rejected"));
    } else {
      assertTrue(result.succeeded(), result.message());
      assertEquals(
          expected.equals("absent") ? null : Yaml.tree("{value: " + expected + "}").get("value"),
          valueAt(kind, result.body(), path));
    }
  }

  @Test
  void droppedImageVolumeGetsAWarning() {
    assertEquals(
        List.of(
            "swarmsim drops each volume of the type image with its mounts, as Kubernetes 1.34 does"
                + " while its feature gate is off"),
        server.call(ApiRequest.create(ApiKind.POD, WITH_IMAGE_VOLUME)).warnings());
  }

  @Test
  void updateKeepsTheImageVolumeOfAStoredObject() {
    Tree stored =
        server.must(
            ApiRequest.create(ApiKind.POD, WITH_IMAGE_VOLUME)
                .with(ApiRequest.ACKNOWLEDGED, "true"));

    ApiResult result =
        server.call(ApiRequest.patch(ApiKind.POD, stored, Tree.EMPTY.withLabel("a", "b")));

    assertEquals("w", result.body().trees("spec.volumes").getFirst().text("image.reference"));
    assertTrue(result.warnings().getFirst().endsWith("but does not simulate it"));
  }
}
