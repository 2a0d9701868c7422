package dev.swarmsim.simulator.machine.net;

/**
 * Baseline loss, duplication and reordering of datagrams.
 *
 * @param loss probability that a datagram is lost, 0 to 1
 * @param duplicate probability that it arrives twice, 0 to 1
 * @param reorder whether datagrams may arrive out of order
 */
public record DatagramModel(double loss, double duplicate, boolean reorder) {
  public DatagramModel {
    if (!(loss >= 0 && loss <= 1 && duplicate >= 0 && duplicate <= 1)) {
      throw new IllegalArgumentException(
          "probabilities must be from 0 to 1: " + loss + ", " + duplicate);
    }
  }
}
