package dev.swarmsim.cli.operate.remote;

import dev.swarmsim.simulator.engine.imported.ImportException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.net.UnknownHostException;
import java.nio.channels.Channels;
import java.nio.channels.SocketChannel;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The address of an Engine, as in {@code DOCKER_HOST}. */
public final class DockerHost {
  private static final Pattern TCP =
      Pattern.compile(
          "(?<host>[\\w.-]*|\\[[\\p{XDigit}:.]+])(?::(?<port>\\d{1,5})?)?(?<path>/[\\w./~%-]*)?");
  private static final int MAX_PORT = 65_535;

  private final String scheme;
  private final String address;
  private final Optional<ClientTls> tls;
  private final Map<String, String> environment;

  DockerHost(String url, Optional<ClientTls> tls, Map<String, String> environment) {
    String[] parts = url.strip().split("://", 2);
    this.scheme = parts.length == 2 ? parts[0] : url.isBlank() && tls.isEmpty() ? "unix" : "tcp";
    String rest = parts[parts.length - 1];
    this.address = rest.isEmpty() && scheme.equals("unix") ? "/var/run/docker.sock" : rest;
    this.tls = tls;
    this.environment = environment;
  }

  EngineStream connect() throws IOException {
    return switch (scheme) {
      case "unix" -> {
        SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(address));
        yield new EngineStream.OfSocket(
            Channels.newInputStream(channel), Channels.newOutputStream(channel));
      }
      case "tcp" -> connectTcp();
      case "ssh" -> new SshStream(address, environment);
      default ->
          throw new ImportException(
              "the address must start with unix://, tcp:// or ssh://; or import the saved output of"
                  + " docker inspect");
    };
  }

  private Matcher tcp() {
    Matcher url = TCP.matcher(address);
    if (!url.matches()
        || (url.group("port") != null && Integer.parseInt(url.group("port")) > MAX_PORT)) {
      throw new ImportException("expected tcp://HOST[:PORT]");
    }
    return url;
  }

  private String hostname() {
    return tcp().group("host").isEmpty() ? "localhost" : tcp().group("host");
  }

  private int port() {
    return Optional.ofNullable(tcp().group("port"))
        .map(Integer::parseInt)
        .orElse(tls.isPresent() && address.isEmpty() ? 2376 : 2375);
  }

  private EngineStream connectTcp() throws IOException {
    var target = new InetSocketAddress(hostname(), port());
    if (target.isUnresolved()) {
      throw new UnknownHostException("unknown host " + hostname());
    }
    var plain = new Socket();
    try {
      plain.connect(target);
      Socket socket = tls.isPresent() ? tls.get().secure(plain, hostname()) : plain;
      return new EngineStream.OfSocket(socket.getInputStream(), socket.getOutputStream());
    } catch (IOException failed) {
      plain.close();
      throw failed;
    }
  }

  /** Returns the value of the Host header. */
  String authority() {
    return scheme.equals("tcp") ? hostname() + ":" + port() : "api.moby.localhost";
  }

  /** Returns the path below which a proxy serves the API, without a final slash. */
  String basePath() {
    return scheme.equals("tcp")
        ? Objects.toString(tcp().group("path"), "").replaceFirst("/$", "")
        : "";
  }

  /** Returns the URL, without a password. */
  @Override
  public String toString() {
    return scheme + "://" + address.replaceFirst(":.*@", "@");
  }
}
