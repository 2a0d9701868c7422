package dev.swarmsim.cli.remote;

import dev.swarmsim.simulator.imported.ImportException;
import dev.swarmsim.simulator.imported.JsonTree;
import dev.swarmsim.simulator.json.Json;
import dev.swarmsim.simulator.json.JsonException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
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
      description = "Docker context to use.")
  private Optional<String> context = Optional.empty();

  @Option(
      names = "--config",
      paramLabel = "DIR",
      description = "Docker's configuration (default: DOCKER_CONFIG or ~/.docker).")
  private Optional<Path> config = Optional.empty();

  @Option(names = "--tls", description = "Use TLS without verifying the Engine.")
  private boolean tls;

  @Option(names = "--tlsverify", description = "Use TLS and verify the Engine.")
  private boolean verify;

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
    Function<String, Optional<String>> variable =
        name -> Optional.ofNullable(environment.get(name)).filter(value -> !value.isEmpty());
    Path directory =
        config
            .or(() -> variable.apply("DOCKER_CONFIG").map(Path::of))
            .orElseGet(
                () ->
                    Path.of(
                        variable.apply("HOME").orElseGet(() -> System.getProperty("user.home")),
                        ".docker"));
    Optional<String> url = host.or(() -> variable.apply("DOCKER_HOST"));
    String name =
        context
            .or(() -> url.map(given -> DEFAULT_CONTEXT))
            .or(() -> variable.apply("DOCKER_CONTEXT"))
            .orElseGet(
                () ->
                    existing(directory.resolve("config.json"))
                        .map(file -> json(file).text("currentContext"))
                        .orElse(""));
    if (!name.isEmpty() && !name.equals(DEFAULT_CONTEXT)) {
      return ofContext(directory.resolve("contexts"), name, environment);
    }
    boolean verifies = verify || variable.apply("DOCKER_TLS_VERIFY").isPresent();
    if (!tls && !verifies && variable.apply("DOCKER_TLS").isEmpty()) {
      return new DockerHost(url.orElse(""), Optional.empty(), environment);
    }
    Path files = variable.apply("DOCKER_CERT_PATH").map(Path::of).orElse(directory);
    var secured =
        new ClientTls(
            Optional.of(authority.orElse(files.resolve("ca.pem"))),
            certificate.or(() -> existing(files.resolve("cert.pem"))),
            key.or(() -> existing(files.resolve("key.pem"))),
            verifies);
    return new DockerHost(url.orElse(""), Optional.of(secured), environment);
  }

  private static DockerHost ofContext(Path contexts, String name, Map<String, String> environment) {
    String id = sha256(name);
    JsonTree endpoint =
        existing(contexts.resolve("meta").resolve(id).resolve("meta.json"))
            .map(file -> json(file).at("Endpoints", "docker"))
            .filter(found -> found.has("Host"))
            .orElseThrow(
                () ->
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
      String text = Files.readString(file).replace("\ufeff", "");
      return new JsonTree(text.isBlank() ? null : Json.parse(text));
    } catch (IOException | JsonException invalid) {
      throw new ImportException(
          "cannot read " + file + " (" + invalid.getMessage() + "); name the manager with -H");
    }
  }
}
