package dev.swarmsim.simulator.engine.imported;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.store.ObjectKind;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Extracts from private values what advice on routes and data needs: names of the swarm's own
 * services and networks, ports, and a few fixed words.
 */
public final class PublicParts {
  /** The variables that give the port on which a program listens. */
  public static final Pattern PORT_VARIABLE =
      Pattern.compile("(?:(?:LISTEN|HTTP|SERVER|APP)_)?PORT=(.*)");

  /** Traefik's option for the network of services that name none. */
  public static final Pattern PROXY_NETWORK =
      Pattern.compile("(?i)(?:docker|swarm)[._]network=([\\w.-]+)");

  /** The option with which Redis is a database, and not a cache. */
  public static final Pattern DURABLE = Pattern.compile("--appendonly[\\x00 ]yes");

  private static final Pattern PROXY_LABEL =
      Pattern.compile("(?i)(traefik|com\\.df)\\.((.*\\.)?port=\\d{1,5}|enable=(true|false))");
  static final Pattern LOCAL_VOLUME =
      Pattern.compile("type=(none|bind|tmpfs|ext4|xfs|btrfs|nfs4?)|o=r?bind");

  private final Set<String> services = new HashSet<>();
  private final Set<String> networks = new HashSet<>();
  private final SortedMap<String, String> parts = new TreeMap<>();
  private final HiddenValues key;

  private PublicParts(HiddenValues key) {
    this.key = key;
  }

  /**
   * Returns the parts of a swarm's values, by the placeholders that a key gives to these values.
   */
  public static SortedMap<String, String> of(StoreSnapshot objects, HiddenValues key) {
    var found = new PublicParts(key);
    for (Service service : objects.getServicesList()) {
      found.services.addAll(HostReference.namesOf(service.getSpec()));
      found.services.addAll(HostReference.namesOf(service.getPreviousSpec()));
    }
    objects
        .getNetworksList()
        .forEach(network -> found.networks.add(ObjectKind.NETWORK.name(network)));
    objects.getServicesList().forEach(service -> found.read(service.getId(), service.toBuilder()));
    objects.getConfigsList().forEach(config -> found.read(config.getId(), config.toBuilder()));
    return found.parts;
  }

  private void read(String ownerId, Message.Builder object) {
    PrivateFields.Replacement reader =
        (kind, name, value) -> {
          String part = part(kind, name, value.toStringUtf8());
          if (!part.isEmpty()) {
            parts.put(key.placeholder(ownerId, name, value), part);
          }
          return Optional.empty();
        };
    new PrivateFields(reader).replaceIn(object);
  }

  private String part(PrivateFields.Kind kind, String name, String value) {
    String entry = name + "=" + value;
    return switch (kind) {
      case LABEL ->
          PROXY_LABEL.matcher(entry).matches()
                  || (name.endsWith(".network") && networks.contains(value))
              ? value
              : "";
      case OPTION -> LOCAL_VOLUME.matcher(entry).matches() ? value : "";
      case ENVIRONMENT ->
          PORT_VARIABLE.matcher(name).matches() && value.matches("\\d{1,5}")
              ? value
              : references(name + value);
      case COMMAND, DATA -> references(value);
    };
  }

  private String references(String text) {
    var found = new StringJoiner(" ");
    if (DURABLE.matcher(text).find()) {
      found.add("--appendonly yes");
    }
    for (HostReference reference : HostReference.in(text)) {
      if (services.contains(reference.service())) {
        found.add(reference.url());
      }
    }
    Matcher option = PROXY_NETWORK.matcher(text);
    // The space keeps the option apart from the name of a variable.
    if (option.find() && networks.contains(option.group(1))) {
      found.add(" swarm.network=" + option.group(1));
    }
    return found.toString();
  }
}
