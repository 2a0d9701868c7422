package dev.swarmsim.simulator.docker.stackfile;

import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Mapping;
import dev.swarmsim.simulator.docker.stackfile.ComposeValue.Scalar;
import dev.swarmsim.simulator.engine.ImageNameValidator;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Loads compose files as `docker stack deploy -c FILE -c FILE` does: paths in them are relative to
 * the directory of the first.
 */
public final class ComposeLoader {

  private static final List<String> SECTIONS =
      List.of("services", "networks", "volumes", "secrets", "configs");

  private final Function<String, Optional<String>> files;
  private final Function<String, Optional<String>> environment;
  private final Consumer<String> log;
  private final UnsetVariable.Handler unset;

  /**
   * Creates a loader.
   *
   * @param files returns the text of a file; empty if it is missing
   * @param environment returns the value of a variable; empty if it is unset
   * @param log receives the warnings that docker logs while loading
   */
  public ComposeLoader(
      Function<String, Optional<String>> files,
      Function<String, Optional<String>> environment,
      Consumer<String> log) {
    this(files, environment, log, UnsetVariable.Handler.NONE);
  }

  /** Creates a loader that passes each use of a variable that is not set to a handler. */
  public ComposeLoader(
      Function<String, Optional<String>> files,
      Function<String, Optional<String>> environment,
      Consumer<String> log,
      UnsetVariable.Handler unset) {
    this.unset = unset;
    this.files = files;
    this.environment = environment;
    this.log = log;
  }

  /**
   * Loads files and merges them, later ones over earlier ones.
   *
   * @param names as the user named them, at least one
   * @throws ComposeException if one cannot be read or docker refuses it
   */
  public Compose load(List<String> names) throws ComposeException {
    return load(names, true);
  }

  /** Like {@link #load(List)}, but substitutes variables only if requested. */
  public Compose load(List<String> names, boolean interpolate) throws ComposeException {
    var read = new ArrayList<Mapping>();
    var warnings = new ArrayList<String>();
    for (String name : names) {
      String text =
          files
              .apply(name)
              .orElseThrow(() ->
                  new ComposeException(
                      new Place(name, 0, 0), "open %s: no such file or directory".formatted(name)));
      Mapping file = ComposeYaml.read(name, text);
      if (CloudStackfile.is(name, file)) {
        warnings.add(CloudStackfile.warning(name, file));
        file = CloudStackfile.toCompose(file);
      }
      read.add(file);
    }
    String directory = Paths.directory(names.getFirst());
    Mapping merged = null;
    for (Mapping file : read) {
      checkSameVersion(read.getFirst(), file);
      Properties.refuseForbidden(file);
      Mapping filled = interpolate ? new Interpolation(environment, unset).apply(file) : file;
      FormatVersion version = FormatVersion.of(file);
      UnusableScalars.rejectNonFinite(filled);
      SchemaCheck.check(filled, version);
      UnusableScalars.rejectDates(filled);
      Mapping done = normalize(filled, version, directory);
      merged = merged == null ? done : Merge.files(merged, done);
    }
    warnings.addAll(Properties.warnings(read));
    return new Compose(merged, warnings);
  }

  /**
   * Rejects services without an image. Docker checks this after printing its warnings.
   *
   * @throws ComposeException naming the first such service
   */
  public static void checkImages(Compose compose) throws ComposeException {
    for (var service : compose.section("services").entrySet()) {
      String image = service.getValue().text("image");
      String complaint =
          image.isEmpty() ? "no image specified" : ImageNameValidator.errorMessage(image);
      if (!complaint.isEmpty()) {
        throw new ComposeException(
            service.getValue().place(),
            "invalid image reference for service %s: %s".formatted(service.getKey(), complaint));
      }
    }
  }

  private Mapping normalize(Mapping file, FormatVersion version, String directory)
      throws ComposeException {
    var definitions = new Definitions(version, directory, log);
    Mapping top = file.with("version", Scalar.string(FormatVersion.declared(file), file.place()));
    for (String name : SECTIONS) {
      Mapping section = file.mapping(name);
      Map<String, ComposeValue> entries = new LinkedHashMap<>();
      for (String key : section.entries().keySet()) {
        entries.put(
            key,
            name.equals("services")
                ? service(key, section.mapping(key), directory)
                : definitions.normalize(name, key, section.mapping(key)));
      }
      top = top.with(name, new Mapping(entries, section.place()));
    }
    return top;
  }

  private ComposeValue service(String key, Mapping service, String directory)
      throws ComposeException {
    Function<String, Optional<String>> ofBare =
        name -> unset.valueFor(new UnsetVariable(name, Optional.of(key), false));
    var canonical =
        new Canonical(
            new ServiceEnvironment(files, directory, environment, ofBare),
            new VolumeForms(Paths.resolve(Paths.HOME, directory), Paths.HOME),
            log);
    return ZeroValues.drop(canonical.service(service), KeyPath.ROOT.child("services").child(key));
  }

  private static void checkSameVersion(Mapping first, Mapping file) throws ComposeException {
    String expected = FormatVersion.declared(first);
    String actual = FormatVersion.declared(file);
    if (!expected.equals(actual)) {
      throw new ComposeException(
          file.place(),
          "version mismatched between two composefiles : " + expected + " and " + actual);
    }
  }
}
