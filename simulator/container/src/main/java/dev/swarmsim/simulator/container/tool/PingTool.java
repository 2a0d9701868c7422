package dev.swarmsim.simulator.container.tool;

import static dev.swarmsim.simulator.base.text.Durations.SECOND_NANOS;

import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * BusyBox's {@code ping}. It resolves the name once, and sends a packet in each later step.
 *
 * @param address empty until the name is resolved
 */
record PingTool(Arguments arguments, String address, int sent, RoundTrips trips)
    implements NetworkTool {
  private static final int USUAL_DATA_BYTES = 56;
  private static final int MAX_DATA_BYTES = 65_507;
  private static final int HEADER_BYTES = 8;

  record Arguments(
      String host,
      long count,
      long intervalNanos,
      long lingerNanos,
      boolean quiet,
      int dataBytes) {}

  record RoundTrips(int count, long minNanos, long sumNanos, long maxNanos) {
    RoundTrips with(long nanos) {
      return new RoundTrips(
          count + 1, Math.min(minNanos, nanos), sumNanos + nanos, Math.max(maxNanos, nanos));
    }
  }

  static PingTool of(List<String> words) {
    var options = new ToolOptions(words, "4 n q c= i= s= w= W=");
    int dataBytes = options.text("s").map(ToolOptions::count).orElse(USUAL_DATA_BYTES);
    ToolOptions.require(dataBytes <= MAX_DATA_BYTES, "-s");
    long interval = Math.max(SECOND_NANOS / 100, options.nanos("i").orElse(SECOND_NANOS));
    long deadline = options.nanos("w").orElse(Long.MAX_VALUE);
    int requested =
        options.text("c").map(ToolOptions::count).filter(n -> n > 0).orElse(Integer.MAX_VALUE);
    long count = Math.min(requested, Math.ceilDiv(deadline, interval));
    long linger =
        Math.min(options.nanos("W").orElse(10 * SECOND_NANOS), deadline - (count - 1) * interval);
    return new PingTool(
        new Arguments(
            options.operands(1, 1).getFirst(),
            count,
            interval,
            linger,
            options.has("q"),
            dataBytes),
        "",
        0,
        new RoundTrips(0, Long.MAX_VALUE, 0, 0));
  }

  @Override
  public String host() {
    return arguments.host();
  }

  @Override
  public ToolStep step(ContainerNetwork network) {
    if (address.isEmpty()) {
      return resolve(network);
    }
    OptionalLong trip = network.pingNanos(address, arguments.dataBytes());
    long nanos = trip.orElse(0);
    var next =
        new PingTool(arguments, address, sent + 1, trip.isPresent() ? trips.with(nanos) : trips);
    String line =
        trip.isEmpty() || arguments.quiet()
            ? ""
            : "%s bytes from %s: seq=%s ttl=64 time=%s ms\n"
                .formatted(arguments.dataBytes() + HEADER_BYTES, address, sent, millis(nanos));
    if (next.sent < arguments.count()) {
      return next.following(nanos, line, Math.max(0, arguments.intervalNanos() - nanos));
    }
    boolean reached = next.trips.count() > 0;
    return ToolStep.exit(reached ? 0 : 1, line + next.interrupted(), "")
        .after(trip.orElse(reached ? SECOND_NANOS : arguments.lingerNanos()));
  }

  private ToolStep resolve(ContainerNetwork network) {
    List<String> found = network.resolve(host());
    return found.isEmpty()
        ? ToolStep.exit(1, "", "ping: bad address '%s'\n".formatted(host()))
        : new PingTool(arguments, found.getFirst(), 0, trips)
            .following(
                0,
                "PING %s (%s): %s data bytes\n"
                    .formatted(host(), found.getFirst(), arguments.dataBytes()),
                0);
  }

  private ToolStep following(long waitNanos, String line, long pauseNanos) {
    return new ToolStep(waitNanos, line, "", Map.of(), 0, pauseNanos, Optional.of(this));
  }

  @Override
  public String interrupted() {
    int received = trips.count();
    String times =
        received == 0
            ? ""
            : "round-trip min/avg/max = %s/%s/%s ms\n"
                .formatted(
                    millis(trips.minNanos()),
                    millis(trips.sumNanos() / received),
                    millis(trips.maxNanos()));
    return "\n--- %s ping statistics ---\n".formatted(host())
        + "%s packets transmitted, %s packets received, %s%% packet loss\n"
            .formatted(sent, received, (sent - received) * 100L / Math.max(1, sent))
        + times;
  }

  private static String millis(long nanos) {
    return BigDecimal.valueOf(nanos / 1000, 3).toPlainString();
  }
}
