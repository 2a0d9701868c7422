package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import java.util.List;
import java.util.function.Consumer;

/**
 * Normalizes top-level networks, volumes, secrets and configs (docker/cli, loader).
 *
 * @param directory the directory that file names are relative to
 * @param log receives deprecation warnings
 */
record Definitions(FormatVersion version, String directory, Consumer<String> log) {
  /** Normalizes one entry of a section such as {@code volumes}. */
  Mapping normalize(String section, String key, Mapping definition) throws ComposeException {
    String kind = section.substring(0, section.length() - 1);
    boolean external =
        definition.flag("external") || definition.entries().get("external") instanceof Mapping;
    Mapping out =
        definition.has("labels")
            ? definition.with(
                "labels", Canonical.pairs(definition.get("labels").orElseThrow(), "="))
            : definition;
    out = ZeroValues.drop(out, KeyPath.ROOT.child(section).child(key));
    if (external) {
      return external(kind, key, out);
    }
    if (!out.has("file")) {
      return out;
    }
    if (out.has("driver")) {
      throw new ComposeException(
          out.place(),
          "%1$s %2$s: %1$s.driver and %1$s.file conflict; only use %1$s.driver"
              .formatted(kind, key));
    }
    return out.with("file", Scalar.string(Paths.resolve(directory, out.text("file")), out.place()));
  }

  private Mapping external(String kind, String key, Mapping definition) throws ComposeException {
    Place place = definition.place();
    for (String option : List.of("driver", "driver_opts", "labels")) {
      if (kind.equals("volume")
          && (option.equals("driver")
              ? definition.has(option)
              : !definition.mapping(option).entries().isEmpty())) {
        throw new ComposeException(
            place,
            "conflicting parameters \"external\" and \"%s\" specified for volume \"%s\""
                .formatted(option, key));
      }
    }
    String name = definition.mapping("external").text("name");
    if (name.isEmpty()) {
      name = definition.has("name") ? definition.text("name") : key;
    } else if (definition.has("name")) {
      throw new ComposeException(
          place,
          "%1$s %2$s: %1$s.external.name and %1$s.name conflict; only use %1$s.name"
              .formatted(kind, key));
    } else if (!version.predates(KeyPath.ROOT.child(kind + "s").child(key), "name")) {
      log.accept(
          "%1$s %2$s: %1$s.external.name is deprecated in favor of %1$s.name".formatted(kind, key));
    }
    return definition
        .with("external", Scalar.flag(true, place))
        .with("name", Scalar.string(name, place));
  }
}
