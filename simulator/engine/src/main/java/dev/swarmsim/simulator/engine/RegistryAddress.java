package dev.swarmsim.simulator.engine;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The address of a registry.
 *
 * @param authority the host with an optional port; {@code docker.io} for Docker Hub
 */
public record RegistryAddress(String authority) {
  public static final RegistryAddress HUB = new RegistryAddress("docker.io");

  private static final Pattern PORT = Pattern.compile(":(\\d{1,5})$");
  private static final int HTTP_PORT = 80;

  /** Returns the registry that an image name refers to. */
  public static RegistryAddress of(ImageName name) {
    String first = name.repository().substring(0, Math.max(0, name.repository().indexOf('/')));
    return first.contains(".") || first.contains(":") || first.equals("localhost")
        ? new RegistryAddress(first)
        : HUB;
  }

  /** Parses the server of a login, which may be a URL. An empty one is Docker Hub. */
  public static RegistryAddress parse(String server) {
    String authority = server.replaceFirst("^https?://", "").split("/", 2)[0];
    return authority.isEmpty() || authority.endsWith(".docker.io")
        ? HUB
        : new RegistryAddress(authority);
  }

  /**
   * Returns the name of an image's repository inside its registry, such as {@code library/nginx}.
   */
  public static String path(ImageName name) {
    String repository = name.repository();
    if (!of(name).equals(HUB)) {
      return repository.substring(repository.indexOf('/') + 1);
    }
    return repository.contains("/") ? repository : "library/" + repository;
  }

  /** Returns a repository with its registry, such as {@code docker.io/library/nginx}. */
  public static String qualified(ImageName name) {
    return of(name).authority + "/" + path(name);
  }

  public String host() {
    return PORT.matcher(authority).replaceFirst("");
  }

  public int port() {
    Matcher port = PORT.matcher(authority);
    return port.find() ? Integer.parseInt(port.group(1)) : HTTP_PORT;
  }

  /**
   * Returns whether the host can be a simulated machine: an IPv4 address or a name without dots.
   */
  public boolean isLocal() {
    return !equals(HUB) && (!host().contains(".") || host().matches("[0-9.]+"));
  }
}
