package dev.swarmsim.server.observed;

import java.util.Comparator;

/**
 * The name of an object, or of all objects of a kind.
 *
 * @param kind in lower case, such as {@code deployment}
 * @param name begins with the namespace and a slash, unless that is the default; may be empty
 */
public record ObjectName(String kind, String name) implements Comparable<ObjectName> {
  private static final Comparator<ObjectName> ORDER =
      Comparator.comparing(ObjectName::kind).thenComparing(ObjectName::name);

  @Override
  public int compareTo(ObjectName other) {
    return ORDER.compare(this, other);
  }

  @Override
  public String toString() {
    return name.isEmpty() ? kind : kind + "/" + name;
  }
}
