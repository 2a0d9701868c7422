package dev.swarmsim.simulator.scenario;

import java.util.Comparator;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * An Engine plugin, as {@code docker plugin install} would add it.
 *
 * @param kind the kind of driver that it provides
 * @param name its name or alias, with or without a tag
 */
public record InstalledPlugin(Kind kind, String name) {
  static final Comparator<InstalledPlugin> ORDER =
      Comparator.comparing(InstalledPlugin::kind).thenComparing(InstalledPlugin::name);

  private static final Pattern LOG_NAME = Pattern.compile("\\b(log|loki)");
  private static final Pattern NETWORK_NAME = Pattern.compile("\\b(net\\b|network|weave)");

  /** Returns a volume plugin, unless a word of the name suggests a log or network plugin. */
  public static InstalledPlugin named(String name) {
    if (LOG_NAME.matcher(name).find()) {
      return new InstalledPlugin(Kind.LOG, name);
    }
    return new InstalledPlugin(
        NETWORK_NAME.matcher(name).find() ? Kind.NETWORK : Kind.VOLUME, name);
  }

  /** Returns a plugin's name as the Engine reports it: with the tag {@code latest} by default. */
  public static String tagged(String name) {
    return name.lastIndexOf(':') > name.lastIndexOf('/') ? name : name + ":latest";
  }

  /** The kinds of drivers. */
  public enum Kind {
    LOG,
    NETWORK,
    VOLUME;

    /** Returns its key in a scenario. */
    public String key() {
      return name().toLowerCase(Locale.ROOT);
    }
  }
}
