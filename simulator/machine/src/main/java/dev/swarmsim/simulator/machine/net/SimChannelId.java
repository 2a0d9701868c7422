package dev.swarmsim.simulator.machine.net;

import io.netty.channel.ChannelId;

/**
 * Deterministic channel id from a counter. Netty's default ids use the clock, the process id and
 * randomness, so a hash set of channels would iterate differently in each run.
 */
record SimChannelId(long number) implements ChannelId {
  private static final long serialVersionUID = 1L;

  @Override
  public String asShortText() {
    return Long.toString(number);
  }

  @Override
  public String asLongText() {
    return asShortText();
  }

  @Override
  public int compareTo(ChannelId other) {
    return other instanceof SimChannelId id
        ? Long.compare(number, id.number)
        : asLongText().compareTo(other.asLongText());
  }
}
