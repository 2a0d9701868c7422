package dev.swarmsim.server.observed;

/**
 * What a request does, independent of ids and of its position among other requests.
 *
 * @param verb such as {@code create}, {@code patch-status} or {@code watch}
 */
public record ApiCall(String verb, ObjectName object) {
  public static final String WATCH = "watch";
  private static final String OPEN_WATCH = "open-watch";

  /** Returns the watch of a kind, which is given in the plural. */
  public static ApiCall watch(String plural) {
    return new ApiCall(WATCH, new ObjectName(plural, ""));
  }

  /** Returns the read with which this watch begins. A streaming list has no other. */
  public ApiCall opening() {
    return new ApiCall(OPEN_WATCH, object);
  }

  public boolean opensWatch() {
    return verb.equals(OPEN_WATCH);
  }

  public boolean isList() {
    return verb.equals("list");
  }

  public boolean isRead() {
    return isList() || opensWatch() || verb.startsWith("get");
  }

  public boolean isWrite() {
    return !isRead() && !isWatch();
  }

  /** Returns whether it reads or writes a lease, as leader election does. */
  public boolean isLease() {
    return object.kind().equals("lease");
  }

  public boolean isWatch() {
    return verb.equals(WATCH);
  }

  @Override
  public String toString() {
    return verb + " " + object;
  }
}
