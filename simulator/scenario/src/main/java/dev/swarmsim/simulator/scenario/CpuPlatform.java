package dev.swarmsim.simulator.scenario;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The platform of a machine, or one that an image is built for.
 *
 * <p>Later releases add cases, so a switch needs a default.
 */
public enum CpuPlatform {
  AMD64("amd64", "", "x86_64"),
  ARM64("arm64", "", "aarch64"),
  /** A Raspberry Pi with a 32-bit system. */
  ARM_V7("arm", "/v7", "armv7l");

  private final String architecture;
  private final String variant;
  private final String kernelName;

  CpuPlatform(String architecture, String variant, String kernelName) {
    this.architecture = architecture;
    this.variant = variant;
    this.kernelName = kernelName;
  }

  /** Returns the platform for {@code linux/arm64}, or for a name that {@code uname -m} prints. */
  public static Optional<CpuPlatform> named(String word) {
    return Stream.of(values())
        .filter(one ->
            List.of(one.toString(), one.architecture + one.variant, one.kernelName).contains(word))
        .findFirst();
  }

  /** Returns the architecture as images name it, such as {@code arm64}. */
  public String architecture() {
    return architecture;
  }

  /** Returns the architecture as nodes report it, such as {@code aarch64}. */
  public String kernelName() {
    return kernelName;
  }

  /** Returns whether this processor runs an image with these platforms; empty means all. */
  public boolean runsOneOf(List<CpuPlatform> image) {
    return image.isEmpty() || image.contains(this) || (this == ARM64 && image.contains(ARM_V7));
  }

  /** Returns the name in scenario syntax, which is that of {@code docker build --platform}. */
  @Override
  public String toString() {
    return "linux/" + architecture + variant;
  }
}
