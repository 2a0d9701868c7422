package dev.swarmsim.server;

import java.time.Duration;

/** Limit in real time that only ends a test that hangs. A slow machine does not reach it. */
public final class HangGuard {
  public static final int SECONDS = 240;
  public static final int MILLIS = SECONDS * 1000;
  public static final Duration TIMEOUT = Duration.ofSeconds(SECONDS);

  private HangGuard() {}
}
