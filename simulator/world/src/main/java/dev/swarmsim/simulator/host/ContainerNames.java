package dev.swarmsim.simulator.host;

import java.util.random.RandomGenerator;

/** Generates names for unnamed containers from an adjective and a scientist's surname. */
final class ContainerNames {
  private static final String[] MANNERS = {
    "amazing", "bold", "brave", "busy", "calm", "clever", "cool", "curious", "eager", "elegant",
    "fervent", "frosty", "gallant", "gifted", "happy", "hopeful", "jolly", "keen", "kind", "lucid",
    "magical", "nifty", "patient", "quirky", "serene", "sharp", "stoic", "tender", "vibrant", "wise"
  };
  private static final String[] PEOPLE = {
    "allen", "babbage", "bardeen", "bartik", "bohr", "curie", "dijkstra", "euler", "faraday",
    "franklin", "galileo", "gauss", "goldberg", "hamilton", "hopper", "hypatia", "kepler", "knuth",
    "lamport", "liskov", "lovelace", "meitner", "newton", "noether", "pascal", "perlman", "ritchie",
    "shannon", "turing", "wing"
  };

  private ContainerNames() {}

  static String draw(RandomGenerator dice) {
    return MANNERS[dice.nextInt(MANNERS.length)] + "_" + PEOPLE[dice.nextInt(PEOPLE.length)];
  }
}
