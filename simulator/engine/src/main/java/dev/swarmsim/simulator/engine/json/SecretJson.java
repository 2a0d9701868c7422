package dev.swarmsim.simulator.engine.json;

import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.SecretSpec;
import dev.swarmsim.simulator.base.text.json.JsonException;
import java.util.Map;

/** Converts secrets to and from JSON. */
public final class SecretJson {
  private static final Shape SPEC =
      Shape.of(
          "SecretSpec",
          SecretSpec.getDefaultInstance(),
          NestedParts.flat("annotations", CommonShapes.ANNOTATIONS),
          ScalarParts.bytes("Data", "data"),
          NestedParts.object("Driver", "driver", CommonShapes.DRIVER),
          NestedParts.object("Templating", "templating", CommonShapes.DRIVER));

  private static final Shape SECRET =
      Shape.of(
          "Secret",
          Secret.getDefaultInstance(),
          ScalarParts.textAlways("ID", "id"),
          NestedParts.flat("meta", CommonShapes.META),
          NestedParts.objectAlways("Spec", "spec", SPEC));

  private SecretJson() {}

  /** Returns a secret, including its data if set. Managers remove the data from their replies. */
  public static Map<String, Object> of(Secret secret) {
    return SECRET.write(secret);
  }

  /**
   * Parses the output of {@link #of}.
   *
   * @throws JsonException if a field is invalid
   */
  public static Secret read(Object json) {
    return (Secret) SECRET.readRoot(json);
  }

  /**
   * Parses the body of {@code POST /secrets/create} and {@code /secrets/{id}/update}.
   *
   * @throws JsonException if a field is invalid
   */
  public static SecretSpec readSpec(Object body) {
    return (SecretSpec) SPEC.readRoot(body);
  }
}
