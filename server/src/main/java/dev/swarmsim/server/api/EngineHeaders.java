package dev.swarmsim.server.api;

import dev.swarmsim.simulator.base.time.VirtualClock;
import dev.swarmsim.simulator.engine.EngineInfo;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;

/** Response headers, as recorded from a real Engine. */
final class EngineHeaders {
  private static final String SERVER = "Docker/" + EngineInfo.SERVER_VERSION + " (linux)";

  private static final DateTimeFormatter DATE =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss 'GMT'", Locale.ROOT)
          .withZone(ZoneOffset.UTC);

  /** Headers of every operation's response. */
  static final Map<String, String> SERVED =
      Map.of(
          "Api-Version",
          ApiVersion.NEWEST.toString(),
          "Docker-Experimental",
          "false",
          "Ostype",
          "linux",
          "Server",
          SERVER);

  /** Headers of the error for an unsupported API version. */
  static final Map<String, String> UNSERVED_VERSION =
      Map.of("Api-Version", ApiVersion.NEWEST.toString(), "Ostype", "linux", "Server", SERVER);

  private EngineHeaders() {}

  /** Returns the Date header for a virtual time. */
  static Map<String, String> date(long timeNanos) {
    return Map.of("Date", DATE.format(VirtualClock.EPOCH.plusNanos(timeNanos)));
  }
}
