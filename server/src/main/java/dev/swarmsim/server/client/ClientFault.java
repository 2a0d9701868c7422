package dev.swarmsim.server.client;

import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** The faults between a client and the cluster. Each hits either one request or open streams. */
public enum ClientFault {
  LOSE_REQUEST(false, "closes the connection before the cluster gets the request"),
  LOSE_RESPONSE(false, "completes the request, and closes the connection instead of responding"),
  WITHHOLD_RESPONSE(false, "completes the request, and never responds"),
  CONFLICT(false, "changes the object just before a write that names its version"),
  LOSE_QUORUM(false, "takes the quorum away for 45 s, after the followers have received the write"),
  NO_QUORUM(
      false, "takes the quorum away for 45 s, and delivers the request once no manager leads"),
  BREAK_WATCH(true, "resets the connection"),
  EXPIRE_WATCH(true, "ends the watch, and rejects its version until the client reads again"),
  LAG_WATCH(true, "holds back all events"),
  RESUME_WATCH(true, "delivers the events that were held back");

  private final boolean hitsStreams;
  private final String effect;

  ClientFault(boolean hitsStreams, String effect) {
    this.hitsStreams = hitsStreams;
    this.effect = effect;
  }

  /** Returns the fault with a name such as {@code lose-response}, in any case. */
  public static Optional<ClientFault> named(String name) {
    return Stream.of(values()).filter(fault -> fault.toString().equalsIgnoreCase(name)).findFirst();
  }

  public boolean hitsStreams() {
    return hitsStreams;
  }

  public boolean takesQuorum() {
    return this == LOSE_QUORUM || this == NO_QUORUM;
  }

  /** Returns what it does, as a sentence without its subject. */
  public String effect() {
    return effect;
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
