package dev.swarmsim.simulator.engine;

import dev.swarmsim.scheduler.model.ServiceSpec;
import java.nio.charset.StandardCharsets;
import java.util.Base64;

/**
 * Credentials for a registry. Clients also send those of real registries, so the password is
 * dropped unless the address is {@linkplain RegistryAddress#isLocal local}.
 */
public record RegistryLogin(RegistryAddress server, String username, String password) {
  public static final RegistryLogin NONE = new RegistryLogin(RegistryAddress.HUB, "", "");

  public RegistryLogin {
    password = server.isLocal() ? password : "";
  }

  /** Decodes the result of {@link #basic}; anonymous if it is malformed. */
  public static RegistryLogin ofBasic(RegistryAddress server, String encoded) {
    try {
      String[] pair =
          new String(Base64.getDecoder().decode(encoded), StandardCharsets.UTF_8).split(":", 2);
      return pair.length == 2 ? new RegistryLogin(server, pair[0], pair[1]) : NONE;
    } catch (IllegalArgumentException malformed) {
      return NONE;
    }
  }

  public boolean isAnonymous() {
    return username.isEmpty();
  }

  /** Returns {@code username:password} in Base64, as in HTTP basic authentication. */
  public String basic() {
    return Base64.getEncoder()
        .encodeToString((username + ":" + password).getBytes(StandardCharsets.UTF_8));
  }

  /**
   * Stores the credentials in a service for its nodes' pulls ({@code --with-registry-auth}).
   * Without any, those of the previous spec are kept.
   */
  public ServiceSpec attachTo(ServiceSpec spec, ServiceSpec previous) {
    String auth =
        password.isEmpty() ? previous.getTask().getContainer().getRegistryAuth() : basic();
    ServiceSpec.Builder changed = spec.toBuilder();
    changed.getTaskBuilder().getContainerBuilder().setRegistryAuth(auth);
    return changed.build();
  }

  @Override
  public String toString() {
    return username + "@" + server.authority();
  }
}
