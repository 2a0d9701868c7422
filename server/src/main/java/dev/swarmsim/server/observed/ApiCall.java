package dev.swarmsim.server.observed;

/**
 * What a request does, independent of ids and of its position among other requests.
 *
 * @param verb such as {@code create}, {@code patch-status} or {@code watch}
 */
public record ApiCall(String verb, ObjectName object) {
  public static final String WATCH = "watch";

  public boolean isWatch() {
    return verb.equals(WATCH);
  }

  @Override
  public String toString() {
    return verb + " " + object;
  }
}
