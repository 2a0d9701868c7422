package dev.swarmsim.simulator.container.local;

import com.google.protobuf.ByteString;
import dev.swarmsim.scheduler.mesh.Dns;
import dev.swarmsim.scheduler.model.Task;
import dev.swarmsim.simulator.base.archive.ArchiveException;
import dev.swarmsim.simulator.base.archive.FileContent;
import dev.swarmsim.simulator.base.archive.FileTrees;
import dev.swarmsim.simulator.container.ContainerLifecycle;
import dev.swarmsim.simulator.container.RegistryProcess;
import dev.swarmsim.simulator.container.Route;
import dev.swarmsim.simulator.container.tool.ContainerNetwork;
import dev.swarmsim.simulator.container.tool.HttpCall;
import dev.swarmsim.simulator.container.tool.HttpReply;
import dev.swarmsim.simulator.container.tool.KnownServer;
import dev.swarmsim.simulator.engine.Container;
import dev.swarmsim.simulator.engine.registry.RegistryRequest;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;

/** Decides on which ports a container listens, and what it responds. No real server runs. */
public final class ContainerServers {
  private static final Set<String> WITHOUT_HTTP =
      Set.of("cassandra", "mariadb", "memcached", "mongo", "mysql", "postgres", "redis");
  private static final Map<String, String> DOCUMENT_ROOTS =
      Map.of("nginx", "/usr/share/nginx/html", "httpd", "/usr/local/apache2/htdocs");

  private ContainerServers() {}

  /**
   * Returns whether the container accepts the connection. A shell script such as a sleep does not.
   */
  public static boolean listens(Route.Open route) {
    return route.container().runsServer() && route.container().program().mayListenOn(route.port());
  }

  /** Returns whether the server on an open port is known, and not only assumed. */
  public static boolean isCertain(Route.Open route) {
    return route.container().program().surelyListensOn(route.port()) || isModelled(route);
  }

  /** Returns a connection to the server on an open port. */
  public static ContainerNetwork.Accepted accept(
      Route.Open route, long roundTripNanos, Function<HttpCall, Optional<HttpReply>> http) {
    return new ContainerNetwork.Accepted(
        roundTripNanos,
        isCertain(route) ? new KnownServer(route.container().program().repository(), http) : http);
  }

  /** Returns whether the status of {@code GET /} is known: in a plain nginx or httpd. */
  public static boolean hasKnownFrontPage(Route.Open route) {
    return isCertain(route) && DOCUMENT_ROOTS.containsKey(route.container().program().repository());
  }

  /** Returns whether a health check or a probe finds or assumes a server on a port. */
  public static boolean mayListen(ContainerLifecycle container, int port) {
    return container.runsServer() && !container.program().rulesOut(port);
  }

  /**
   * Returns whether the responses on a port are the real ones: those of a registry, or of a web
   * server that has the user's files and its default configuration.
   */
  public static boolean isModelled(Route.Open route) {
    ContainerLifecycle container = route.container();
    String root = DOCUMENT_ROOTS.get(container.program().repository());
    if (root == null) {
      return RegistryProcess.of(container)
          .filter(registry -> registry.port() == route.port())
          .isPresent();
    }
    if (route.port() != 80 || hasMounts(container)) {
      return false;
    }
    SortedMap<String, String> files = container.files().all();
    SortedMap<String, String> site = FileTrees.moved(files, root, "/");
    return !site.isEmpty()
        && site.values().stream().noneMatch(FileContent::isOmitted)
        && !hasConfiguration(files);
  }

  /** Returns the response to a request; empty if the container does not speak HTTP. */
  public static Optional<HttpReply> respond(Route.Open route, HttpCall call) {
    if (WITHOUT_HTTP.contains(route.container().program().repository())) {
      return Optional.empty();
    }
    var request =
        RegistryRequest.of(
            call.method(),
            call.target(),
            call.headers().getOrDefault("authorization", ""),
            FileContent.of(call.body().toByteArray()));
    return Optional.of(reply(route, request, call.headers()));
  }

  /**
   * Returns the response of a registry, a file of a web server, or else a line that names the
   * container.
   */
  public static HttpReply reply(
      Route.Open route, RegistryRequest request, Map<String, String> headers) {
    try {
      return RegistryProcess.of(route.container())
          .filter(registry -> registry.port() == route.port())
          .map(registry ->
              registry.handle(request).unlessCached(headers.getOrDefault("if-none-match", "")))
          .map(response -> reply(response.status(), response.headers(), response.body()))
          .or(() -> document(route, request.path()))
          .orElseGet(() -> identity(route));
    } catch (ArchiveException unreadable) {
      return HttpReply.text(500, unreadable.getMessage() + "\n");
    }
  }

  private static HttpReply reply(int status, Map<String, String> headers, String content) {
    return FileContent.isOmitted(content)
        ? HttpReply.text(501, FileContent.whyOmitted("this file") + "\n")
        : new HttpReply(status, headers, ByteString.copyFrom(FileContent.bytes(content)));
  }

  /**
   * Serves a file of the user, or says that there is none. The content of the image's own pages is
   * not known, and no configuration is read.
   */
  private static Optional<HttpReply> document(Route.Open route, String path) {
    ContainerLifecycle container = route.container();
    String root = DOCUMENT_ROOTS.get(container.program().repository());
    if (root == null) {
      return Optional.empty();
    }
    SortedMap<String, String> files = container.files().all();
    SortedMap<String, String> site = FileTrees.moved(files, root, "/");
    String name = FileTrees.resolve("/", path);
    String file = site.containsKey(name) ? name : FileTrees.resolve(name, "index.html");
    if (site.containsKey(file)) {
      return Optional.of(
          reply(200, Map.of("Content-Type", contentType(file, site.get(file))), site.get(file)));
    }
    String page = name.equals("/") ? file : name;
    boolean ofImage =
        page.matches("/(index|50x)\\.html") && container.files().isUnknown(root + page);
    // Without files of the user, a mount or a configuration may have any page.
    boolean isKnown =
        !site.isEmpty()
            || (container.program().surelyListensOn(route.port())
                && !hasMounts(container)
                && !hasConfiguration(files));
    return Optional.of(HttpReply.text(404, "404 Not Found\n")).filter(_ -> isKnown && !ofImage);
  }

  private static boolean hasMounts(ContainerLifecycle container) {
    return container.task().getSpec().getContainer().getMountsCount() > 0;
  }

  private static boolean hasConfiguration(SortedMap<String, String> files) {
    return files.keySet().stream()
        .anyMatch(path ->
            path.endsWith(".conf")
                ? !path.equals("/etc/resolv.conf")
                : path.startsWith("/etc/nginx/"));
  }

  private static String contentType(String file, String content) {
    if (!FileContent.isText(content)) {
      return "application/octet-stream";
    }
    return switch (file.substring(file.lastIndexOf('.') + 1)) {
      case "html", "htm" -> "text/html";
      case "css" -> "text/css";
      case "js" -> "application/javascript";
      case "json" -> "application/json";
      default -> "text/plain";
    };
  }

  private static HttpReply identity(Route.Open route) {
    Container container = route.container().container().orElseThrow();
    return HttpReply.placeholder(
        name(container), route.node(), container.task().getSpec().getContainer().getImage());
  }

  /** Returns the name of a standalone container, or else that of its task. */
  public static String name(Container container) {
    return container.isOwn() ? container.name() : name(container.task());
  }

  /** Returns the service and slot of a task. */
  public static String name(Task task) {
    String name = Dns.containerName(task);
    return name.substring(0, name.lastIndexOf('.'));
  }
}
