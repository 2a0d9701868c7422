package dev.swarmsim.simulator.container.host;

import java.util.random.RandomGenerator;

/** Generates names for unnamed containers from an adjective and a scientist's surname. */
final class ContainerNames {
  private static final String[] ADJECTIVES = {
    "amazing", "bold", "brave", "busy", "calm", "clever", "cool", "curious", "eager", "elegant",
    "fervent", "frosty", "gallant", "gifted", "happy", "hopeful", "jolly", "keen", "kind", "lucid",
    "magical", "nifty", "patient", "quirky", "serene", "sharp", "stoic", "tender", "vibrant", "wise"
  };
  private static final String[] SURNAMES = {
    "allen", "babbage", "bardeen", "bartik", "bohr", "curie", "dijkstra", "euler", "faraday",
    "franklin", "galileo", "gauss", "goldberg", "hamilton", "hopper", "hypatia", "kepler", "knuth",
    "lamport", "liskov", "lovelace", "meitner", "newton", "noether", "pascal", "perlman", "ritchie",
    "shannon", "turing", "wing"
  };

  private ContainerNames() {}

  static String draw(RandomGenerator random) {
    return ADJECTIVES[random.nextInt(ADJECTIVES.length)]
        + "_"
        + SURNAMES[random.nextInt(SURNAMES.length)];
  }
}
