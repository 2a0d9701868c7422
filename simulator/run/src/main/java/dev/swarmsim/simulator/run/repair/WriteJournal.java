package dev.swarmsim.simulator.run.repair;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * The users' committed writes in all Raft groups of a world, and the origin of each group. It says
 * what a copy of the data lacks. No real cluster can know that.
 */
public final class WriteJournal {
  /** The oldest writes are forgotten beyond this. Each takes well under 1 KiB. */
  private static final int MAX_WRITES = 20_000;

  /** What a write does to an object. */
  public enum Verb {
    CREATED,
    CHANGED,
    REMOVED
  }

  private record Write(long group, String object, Verb verb) {}

  private final Map<Long, DataVersion> origins = new TreeMap<>();

  /** The position of the last write for each group, object and verb, in the order of time. */
  private final SequencedMap<Write, Long> writes = new LinkedHashMap<>();

  /** Notes that a group begins with the data of another. Any other group begins empty. */
  public void forked(long group, DataVersion origin) {
    origins.put(group, origin);
  }

  /**
   * Notes a committed write.
   *
   * @param object such as {@code service web}
   */
  public void wrote(DataVersion at, String object, Verb verb) {
    DataVersion origin = origins.get(at.group());
    // A member that starts applies its old log again.
    if (origin == null || at.position() > origin.position()) {
      writes.putLast(new Write(at.group(), object, verb), at.position());
      if (writes.size() > MAX_WRITES) {
        writes.pollFirstEntry();
      }
    }
  }

  /** Follows the forks of a group back, and returns the original group of its data. */
  public long root(long group) {
    DataVersion origin = origins.get(group);
    return origin == null ? group : root(origin.group());
  }

  private boolean has(DataVersion version, long group, long position) {
    if (version.group() == group) {
      return position <= version.position();
    }
    DataVersion origin = origins.get(version.group());
    // Positions continue across a fork, and a new member may have only a part of the older ones.
    return origin != null && position <= version.position() && has(origin, group, position);
  }

  /** Returns the objects that exist in a version. */
  public Set<String> objects(DataVersion version) {
    var objects = new LinkedHashSet<String>();
    writes.forEach((write, position) -> {
      if (has(version, write.group(), position) && write.verb() == Verb.REMOVED) {
        objects.remove(write.object());
      } else if (has(version, write.group(), position)) {
        objects.add(write.object());
      }
    });
    return objects;
  }

  /**
   * Returns the last write of each object, if a version lacks it, as in "service a was created".
   */
  public List<String> lacks(DataVersion version) {
    var last = new LinkedHashMap<String, Write>();
    writes.keySet().forEach(write -> last.put(write.object(), write));
    Set<String> objects = objects(version);
    var lacking = new ArrayList<String>();
    for (Write write : last.values()) {
      boolean exists = objects.contains(write.object());
      if (has(version, write.group(), writes.get(write))) {
        continue;
      }
      if (write.verb() != Verb.REMOVED) {
        lacking.add(write.object() + (exists ? " was changed" : " was created"));
      } else if (exists) {
        lacking.add(write.object() + " was removed");
      }
    }
    return lacking;
  }
}
