package dev.swarmsim.simulator.engine.builder;

import java.util.List;
import java.util.Map;

/** The automatic build arguments that describe a platform, such as {@code TARGETARCH}. */
final class Platforms {
  static final String NATIVE = "linux/amd64";

  /** The argument that carries the value of {@code --platform}. */
  static final String TARGET = "TARGETPLATFORM";

  private Platforms() {}

  /** Returns the four arguments with a prefix, for {@code OS/ARCH} or {@code OS/ARCH/VARIANT}. */
  static Map<String, String> arguments(String prefix, String platform) {
    List<String> parts = List.of((platform + "//").split("/", -1));
    return Map.of(
        prefix + "PLATFORM", platform,
        prefix + "OS", parts.get(0),
        prefix + "ARCH", parts.get(1),
        prefix + "VARIANT", parts.get(2));
  }

  /** Completes a platform of which only the system or the architecture is given. */
  static String completed(String platform) {
    if (platform.contains("/")) {
      return platform;
    }
    return platform.matches("linux|windows") ? platform + "/amd64" : "linux/" + platform;
  }

  static boolean isNative(String platform) {
    return platform.isEmpty() || completed(platform).matches("linux/(amd64|x86_64)");
  }
}
