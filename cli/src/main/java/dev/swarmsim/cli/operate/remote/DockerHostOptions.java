package dev.swarmsim.cli.operate.remote;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonException;
import dev.swarmsim.simulator.engine.imported.ImportException;
import dev.swarmsim.simulator.engine.imported.JsonTree;
import dev.swarmsim.simulator.scenario.FileText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/**
 * The docker command's connection options, with its precedence: {@code --context} or {@code -H},
 * {@code DOCKER_HOST}, {@code DOCKER_CONTEXT}, the current context, the default socket (docker/cli,
 * {@code resolveContextName}).
 */
public final class DockerHostOptions {
  private static final String DEFAULT_CONTEXT = "default";

  @Option(
      names = {"-H", "--host"},
      paramLabel = "URL",
      description = "Manager to read: unix://, tcp:// or ssh:// (default: as for docker).")
  private Optional<String> host = Optional.empty();

  @Option(
      names = {"-c", "--context"},
      paramLabel = "NAME",
      description = "Context of docker, or of kubectl, to use.")
  private Optional<String> context = Optional.empty();

  @Option(
      names = "--config",
      paramLabel = "DIR",
      description = "Docker's configuration (default: DOCKER_CONFIG or ~/.docker).")
  private Optional<Path> config = Optional.empty();

  @Option(names = "--tls", description = "Use TLS without verifying the Engine.")
  private Optional<Boolean> tls = Optional.empty();

  @Option(names = "--tlsverify", description = "Use TLS and verify the Engine.")
  private Optional<Boolean> verify = Optional.empty();

  @Option(
      names = "--tlscacert",
      paramLabel = "FILE",
      description = "CA (default: ca.pem in DOCKER_CERT_PATH or ~/.docker).")
  private Optional<Path> authority = Optional.empty();

  @Option(
      names = "--tlscert",
      paramLabel = "FILE",
      description = "Client certificate (default: cert.pem there).")
  private Optional<Path> certificate = Optional.empty();

  @Option(
      names = "--tlskey",
      paramLabel = "FILE",
      description = "Client key (default: key.pem there).")
  private Optional<Path> key = Optional.empty();

  /** Returns the value of {@code --context}, which kubectl has too. */
  public Optional<String> context() {
    return context;
  }

  /** Returns whether an option was given that only docker has. */
  public boolean hasDockerOptions() {
    return Stream.of(host, config, tls, verify, authority, certificate, key)
        .anyMatch(Optional::isPresent);
  }

  /** Returns whether the command line names an Engine. */
  public boolean namesEngine() {
    return host.isPresent() || context.isPresent();
  }

  /**
   * Finds the Engine without connecting to it.
   *
   * @throws ImportException if the options conflict or a context is unreadable
   */
  public DockerHost resolve(Map<String, String> environment) {
    if (host.isPresent() && context.isPresent()) {
      throw new ImportException("use either --host or --context, not both");
    }
    Path directory = directory(environment);
    Optional<String> url = host.or(() -> variable(environment, "DOCKER_HOST"));
    String name =
        context
            .or(() -> url.map(_ -> DEFAULT_CONTEXT))
            .or(() -> variable(environment, "DOCKER_CONTEXT"))
            .orElseGet(() ->
                existing(directory.resolve("config.json"))
                    .map(file -> json(file).text("currentContext"))
                    .orElse(""));
    if (!name.isEmpty() && !name.equals(DEFAULT_CONTEXT)) {
      return ofContext(directory.resolve("contexts"), name, environment);
    }
    boolean verifies = verify.orElse(variable(environment, "DOCKER_TLS_VERIFY").isPresent());
    // As in docker, any --tlsverify turns TLS on, even --tlsverify=false.
    if (verify.isEmpty()
        && !verifies
        && !tls.orElse(variable(environment, "DOCKER_TLS").isPresent())) {
      return new DockerHost(url.orElse(""), Optional.empty(), environment);
    }
    Path files = variable(environment, "DOCKER_CERT_PATH").map(Path::of).orElse(directory);
    var secured =
        new ClientTls(
            Optional.of(authority.orElse(files.resolve("ca.pem"))),
            certificate.or(() -> existing(files.resolve("cert.pem"))),
            key.or(() -> existing(files.resolve("key.pem"))),
            verifies);
    return new DockerHost(url.orElse(""), Optional.of(secured), environment);
  }

  /**
   * Returns the extra headers of each request.
   *
   * @param warnings receives the reason if the configuration is unreadable
   * @throws ImportException if a header is malformed
   */
  public Map<String, String> headers(Map<String, String> environment, Consumer<String> warnings) {
    Optional<String> custom = variable(environment, CustomHeaders.VARIABLE);
    if (custom.isPresent()) {
      // As in docker, they replace those of the configuration.
      return CustomHeaders.parse(custom.get());
    }
    Path file = directory(environment).resolve("config.json");
    var configured = new TreeMap<String, String>();
    try {
      existing(file)
          .ifPresent(found ->
              json(found)
                  .at("HttpHeaders")
                  .fields()
                  .forEach((name, value) -> configured.put(name, String.valueOf(value))));
    } catch (ImportException unreadable) {
      warnings.accept("warning: cannot read " + file + ", so its HttpHeaders are not sent");
      return Map.of();
    }
    return CustomHeaders.checked(configured);
  }

  /** Returns the API version that {@code DOCKER_API_VERSION} fixes, such as {@code 1.44}. */
  public static Optional<String> apiVersion(Map<String, String> environment) {
    Optional<String> version =
        variable(environment, "DOCKER_API_VERSION").map(text -> text.replaceFirst("^v", ""));
    if (version.filter(text -> !text.matches("\\d+\\.\\d+")).isPresent()) {
      throw new ImportException("DOCKER_API_VERSION must be a version such as 1.44, or unset");
    }
    return version;
  }

  private Path directory(Map<String, String> environment) {
    return config
        .or(() -> variable(environment, "DOCKER_CONFIG").map(Path::of))
        .orElseGet(() ->
            Path.of(
                variable(environment, "HOME").orElseGet(() -> System.getProperty("user.home")),
                ".docker"));
  }

  private static Optional<String> variable(Map<String, String> environment, String name) {
    return Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
  }

  private static DockerHost ofContext(Path contexts, String name, Map<String, String> environment) {
    String id = sha256(name);
    JsonTree endpoint =
        existing(contexts.resolve("meta").resolve(id).resolve("meta.json"))
            .map(file -> json(file).at("Endpoints", "docker"))
            .filter(found -> found.has("Host"))
            .orElseThrow(() ->
                new ImportException(
                    "no Docker context \"%s\" in %s; docker context ls lists them"
                        .formatted(name, contexts)));
    Path files = contexts.resolve("tls").resolve(id).resolve("docker");
    var secured =
        new ClientTls(
            existing(files.resolve("ca.pem")),
            existing(files.resolve("cert.pem")),
            existing(files.resolve("key.pem")),
            !endpoint.flag("SkipTLSVerify"));
    boolean usesTls =
        secured.authority().isPresent() || secured.certificate().isPresent() || !secured.verifies();
    return new DockerHost(
        endpoint.text("Host"), usesTls ? Optional.of(secured) : Optional.empty(), environment);
  }

  private static String sha256(String text) {
    try {
      return HexFormat.of()
          .formatHex(
              MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
    } catch (GeneralSecurityException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static Optional<Path> existing(Path file) {
    return Optional.of(file).filter(Files::exists);
  }

  private static JsonTree json(Path file) {
    try {
      String text = FileText.of(Files.readAllBytes(file));
      return new JsonTree(text.isBlank() ? null : Json.parse(text));
    } catch (IOException | JsonException invalid) {
      throw new ImportException(
          "cannot read " + file + " (" + invalid.getMessage() + "); name the manager with -H");
    }
  }
}
