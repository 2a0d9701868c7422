package dev.swarmsim.simulator.container;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.simulator.container.files.UnixPaths;
import dev.swarmsim.simulator.container.settings.ForeignPrograms;
import dev.swarmsim.simulator.container.settings.StartChecks;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.ImageName;
import dev.swarmsim.simulator.engine.catalog.CatalogEntry;
import dev.swarmsim.simulator.engine.image.Image;
import dev.swarmsim.simulator.engine.image.ImageConfig;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.engine.registry.Htpasswd;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Decides what a container runs, given its spec and its image.
 *
 * <p>The programs of public images are not executed. Their entrypoint scripts are assumed to run
 * their arguments, and their default command is modelled as a server that runs until it is stopped.
 */
public final class ImageProgram {
  /** Default commands that read standard input, and so exit immediately without it. */
  private static final Set<String> INTERPRETERS =
      Set.of("/bin/bash", "/bin/sh", "bash", "irb", "jshell", "node", "python3", "sh", "zsh");

  /** Ports that well-known servers open without exposing them, or for a flag that has no number. */
  private static final Pattern UNEXPOSED_PORTS =
      Pattern.compile(
          "traefik:8080|mongo:2701[89]|prom/alertmanager:9094|influxdb:8088|tomcat:8005"
              + "|nginxproxy/nginx-proxy:443|redis:26379");

  /** Tags that name only a version or a base system. Others, such as fpm, may have other ports. */
  private static final Pattern PLAIN_TAG =
      Pattern.compile(
          "([-.0-9v]|latest|stable|mainline|lts|alpine|slim|bullseye|bookworm|trixie|jammy|noble)*+");

  /** An argument or a variable that may set a port, but not one of Kubernetes for a service. */
  private static final Pattern PORT_SETTING =
      Pattern.compile("(-[^=]*=[^:]*:?)?\\d{2,5}|(?!.*_(SERVICE|TCP|UDP)_PORT)\\w*PORT\\w*=\\d+");

  /** Mount points that hold no configuration which a server reads by default. */
  private static final Pattern WITHOUT_CONFIGURATION =
      Pattern.compile(
          "/etc/(hostname|hosts|localtime|resolv.conf|timezone)|/(dev|run|tmp|var/(cache|lib/postgresql|log|run)"
              + "|usr/share/nginx/html|usr/local/apache2/htdocs|docker-entrypoint-initdb.d)(/.*)?");

  private final Image image;
  private final Container created;
  private final ContainerSpec given;
  private ContainerSpec configured;
  private ContainerSpec modelled;
  private boolean foreign;

  ImageProgram(Image image, Container created) {
    this.image = image;
    this.created = created;
    this.given = created.task().getSpec().getContainer();
  }

  public Image image() {
    return image;
  }

  /** Returns the repository of the public image that the container is based on; empty for none. */
  public String repository() {
    return image.origin().map(name -> ImageName.of(name).repository()).orElse("");
  }

  /** Returns the stop signal of the container or else of its image; empty for SIGTERM. */
  public String stopSignal() {
    return given.getStopSignal().isEmpty()
        ? image.config().process().getStopSignal()
        : given.getStopSignal();
  }

  /** Returns the container's spec, completed by the image. */
  ContainerSpec configured() {
    if (configured == null) {
      configured = image.config().applyTo(given);
    }
    return configured;
  }

  /** The scenario describes how the tasks of a public image behave, including their health. */
  private boolean isPublicTask() {
    return image.isPublic() && !created.isOwn();
  }

  /** Returns the spec that decides on the health check. */
  ContainerSpec healthSpec() {
    return isPublicTask() ? given : configured();
  }

  /** Returns the container with the command that the shell evaluates; a server has none. */
  Container model(Container now) {
    if (!foreign && isPublicTask() && !hasCommand() && !given.getOpenStdin()) {
      return now;
    }
    if (modelled == null) {
      modelled = configured().toBuilder().clearCommand().clearArgs().addAllArgs(words()).build();
    }
    return now.with(
        now.task().toBuilder()
            .setSpec(now.task().getSpec().toBuilder().setContainer(modelled))
            .build());
  }

  /** Models the failure of docker-init instead of the command, if these files lack its program. */
  void checkUnderInit(Map<String, String> files) {
    if (given.getInit()) {
      StartChecks.initFailure(created, image, () -> new TreeMap<>(files))
          .ifPresent(words ->
              modelled =
                  configured().toBuilder().clearCommand().clearArgs().addAllArgs(words).build());
    }
  }

  /** Models runc's failure to execute a program that is built for another processor. */
  void failToExecute() {
    String name =
        CommandModel.words(configured()).stream().findFirst().orElse("/docker-entrypoint.sh");
    foreign = true;
    modelled =
        configured().toBuilder()
            .clearCommand()
            .clearArgs()
            .addAllArgs(
                List.of(
                    "sh",
                    "-c",
                    "echo 'exec %s: exec format error' >&2; exit 1"
                        .formatted(name.replace("'", "'\\''"))))
            .build();
  }

  private boolean hasCommand() {
    return given.getCommandCount() + given.getArgsCount() > 0;
  }

  private Optional<CatalogEntry> origin() {
    return image.origin().map(ImageName::of).flatMap(CatalogEntry::of);
  }

  /** Returns whether the image is, or is based on, a public one that is not well known. */
  boolean hasUnknownBase() {
    return image.origin().isPresent() && origin().isEmpty();
  }

  /** Returns whether the image is known to be Debian or Ubuntu, or to be based on one of them. */
  boolean extendsDebian() {
    return ForeignPrograms.extendsDebian(image);
  }

  /** Returns the working directory of the public image, in which that may have files. */
  String publicDirectory() {
    return originConfig().process().getDir();
  }

  /** Returns whether a step of its build was assumed, and may have written files that it lacks. */
  boolean hasAssumedLayers() {
    return !image.isPublic()
        && image.layers().stream()
            .anyMatch(layer -> layer.origin().isEmpty() && !layer.markers().isEmpty());
  }

  /** Returns whether the container runs what a well-known image runs by default. */
  boolean runsWellKnownDefault() {
    return origin().isPresent() && words().isEmpty();
  }

  /** Returns whether the container runs the server of a well-known image. */
  boolean runsWellKnownServer() {
    return runsServerOf(originConfig());
  }

  /** Returns whether the image declares a volume at, above or below a directory. */
  boolean keepsDataIn(String directory) {
    return image.config().volumes().stream()
        .anyMatch(volume -> UnixPaths.isIn(directory, volume) || UnixPaths.isIn(volume, directory));
  }

  /** Returns whether the image is known not to have a program. */
  boolean lacks(String name) {
    return ForeignPrograms.lacks(image, name)
        || StartChecks.isMissingInBusyBox(created, image, name);
  }

  private ImageConfig originConfig() {
    return image.isPublic()
        ? image.config()
        : origin().map(CatalogEntry::config).orElse(ImageConfig.EMPTY);
  }

  private boolean keepsEntrypoint(ImageConfig origin) {
    List<String> entrypoint = configured().getCommandList();
    return entrypoint.equals(origin.process().getCommandList())
        && (entrypoint.isEmpty() || !image.files().containsKey(entrypoint.getFirst()));
  }

  /** Returns whether the container runs the server of a well-known image, with any options. */
  private boolean runsServerOf(ImageConfig origin) {
    List<String> arguments = configured().getArgsList();
    return !origin.ports().isEmpty()
        && keepsEntrypoint(origin)
        && (arguments.isEmpty()
            || ForeignPrograms.isBare(image)
            || arguments.getFirst().startsWith("-")
            || origin.process().getArgsList().indexOf(arguments.getFirst()) == 0);
  }

  private List<String> words() {
    ImageConfig origin = originConfig();
    if (runsServerOf(origin)) {
      return List.of();
    }
    boolean inherited = keepsEntrypoint(origin);
    List<String> words = inherited ? configured().getArgsList() : CommandModel.words(configured());
    if (words.equals(List.of("/hello")) && repository().equals("hello-world")) {
      return List.of("echo", String.join("\n", origin().orElseThrow().startupLines()));
    }
    if (inherited && !hasCommand() && words.equals(origin.process().getArgsList())) {

      // Scenarios use a bare alpine as a stand-in for a server, so it exits only in the foreground.
      return words.size() == 1
              && INTERPRETERS.contains(words.getFirst())
              && (UnsupportedCommands.isAwaited(created) || !image.isPublic())
          ? List.of("sh")
          : List.of();
    }
    if (words.size() == 4
        && words.getFirst().equals("htpasswd")
        && words.get(1).matches("-(Bbn|Bnb|bBn|bnB|nBb|nbB)")) {
      return List.of("echo", Htpasswd.line(words.get(2), words.get(3), created.id()) + "\n");
    }
    return PythonScripts.asShell(words, image.files(), configured().getDir()).orElse(words);
  }

  /** Returns the lines that the image's server prints when it starts. */
  List<String> startupLines() {
    return origin()
        .filter(entry -> !foreign && runsServerOf(entry.config()))
        .map(CatalogEntry::startupLines)
        .orElse(List.of());
  }

  /**
   * Returns whether the container's server may listen on a port: one that is exposed, published, or
   * named in its command or environment. Any port may if the image exposes none.
   */
  public boolean mayListenOn(int port) {
    List<String> exposed = image.config().ports();
    return exposed.isEmpty()
        || exposed.contains(port + "/tcp")
        || Stream.concat(
                created.task().getEndpoint().getPortsList().stream(),
                created.task().getEndpoint().getSpec().getPortsList().stream())
            .anyMatch(published -> published.getTargetPort() == port)
        || Stream.concat(
                CommandModel.words(configured()).stream(), configured().getEnvList().stream())
            .anyMatch(Pattern.compile("(?<!\\d)" + port + "(?!\\d)").asPredicate());
  }

  /**
   * Returns whether the container is known not to listen on a port: it runs the server of a
   * well-known image, and has no configuration that may name the port. A health check or a probe
   * assumes a server on any other port.
   */
  public boolean rulesOut(int port) {
    return !mayListenOn(port)
        && !UNEXPOSED_PORTS.matcher(repository() + ":" + port).matches()
        && runsPlainServer();
  }

  /**
   * Returns whether it is known to listen on a port: it runs the server of a well-known image that
   * exposes the port, and nothing may have moved that.
   */
  public boolean surelyListensOn(int port) {
    return image.config().ports().contains(port + "/tcp")
        && runsPlainServer()
        && Stream.concat(CommandModel.words(given).stream(), given.getEnvList().stream())
            .noneMatch(PORT_SETTING.asMatchPredicate());
  }

  private boolean runsPlainServer() {
    // Manifests often name the server as the command, which bypasses the image's entrypoint.
    boolean namesServer =
        given.getCommandCount() > 0
            && image.config().process().getArgsList().indexOf(given.getCommand(0)) == 0;
    return image.isPublic()
        && PLAIN_TAG.matcher(ImageName.of(given.getImage()).tag()).matches()
        && (runsWellKnownServer() || namesServer)
        && !mayReadConfiguration();
  }

  private boolean mayReadConfiguration() {
    var paths = new ArrayList<String>();
    given.getMountsList().forEach(mount -> paths.add(mount.getTarget()));
    given.getConfigsList().forEach(config -> paths.add(config.getFile().getName()));
    given.getSecretsList().stream()
        .map(secret -> UnixPaths.resolve("/run/secrets", secret.getFile().getName()))
        .forEach(paths::add);
    paths.replaceAll(path -> UnixPaths.resolve("/", path));
    paths.removeAll(image.config().volumes());
    return !paths.stream().allMatch(WITHOUT_CONFIGURATION.asMatchPredicate())
        || CommandModel.words(given).stream()
            .anyMatch(word -> word.matches("(?s).*(/|\\.conf).*") || HiddenValues.isHidden(word))
        || given.getEnvList().stream()
            .anyMatch(entry ->
                entry.matches("(?s)[^=]*CONF[^=]*=.*")
                    || HiddenValues.isHidden(entry.substring(entry.indexOf('=') + 1)));
  }
}
