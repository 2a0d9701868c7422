package dev.swarmsim.raft.admission;

import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.wire.WireRoster;
import java.util.Collection;
import java.util.List;
import java.util.OptionalLong;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * The directories that one member knows. A roster only grows, so a removed member's id stays taken.
 *
 * @param own this member's directory
 * @param group the id of its group; empty until the member is admitted
 * @param directories sorted, and with {@code own}. A member that has lost its disk may have two
 */
public record Roster(Directory own, OptionalLong group, List<Directory> directories) {
  /** 2^64 divided by the golden ratio. Digests are compared between releases, so keep it. */
  private static final long MULTIPLIER = 0x9E3779B97F4A7C15L;

  public Roster {
    directories = Stream.concat(Stream.of(own), directories.stream()).distinct().sorted().toList();
  }

  /** Returns the roster for an empty directory. */
  public static Roster fresh(MemberId self, RandomGenerator random) {
    var own = new Directory(self, usableId(random.nextLong()));
    return new Roster(own, OptionalLong.empty(), List.of());
  }

  /** Returns the roster for a log from before 0.7.0, in which any member may have taken part. */
  public static Roster withoutIds(MemberId self, List<MemberId> members) {
    return new Roster(
        new Directory(self, Directory.NO_ID),
        OptionalLong.of(Directory.NO_ID),
        members.stream().map(member -> new Directory(member, Directory.NO_ID)).toList());
  }

  /** Returns whether the member may take part in its group. */
  public boolean admitted() {
    return group.isPresent();
  }

  /** Returns whether a member has had two directories, and so has lost one. */
  public boolean isLost(MemberId member) {
    return directories.stream().filter(listed -> listed.member().equals(member)).count() > 1;
  }

  /** Returns whether any directory of a member is listed. */
  public boolean lists(MemberId member) {
    for (Directory listed : directories) {
      if (listed.member().equals(member)) {
        return true;
      }
    }
    return false;
  }

  /** Returns whether the directory's member is listed with another directory. */
  public boolean contradicts(Directory directory) {
    return directories.stream()
        .anyMatch(
            listed -> listed.member().equals(directory.member()) && !listed.equals(directory));
  }

  /** Returns whether two admitted members belong to one group. */
  public boolean sharesGroupWith(Roster other) {
    return group.equals(other.group) || hasUpgraded(other) || other.hasUpgraded(this);
  }

  /** A member that has joined with an earlier release learns the group's id after its upgrade. */
  private boolean hasUpgraded(Roster other) {
    return other.group.equals(OptionalLong.of(Directory.NO_ID)) && directories.contains(other.own);
  }

  /** Returns this roster with more directories. */
  public Roster with(Collection<Directory> more) {
    return new Roster(own, group, Stream.concat(directories.stream(), more.stream()).toList());
  }

  /** Returns the union with the roster of another member of the group. */
  public Roster merged(Roster other) {
    long id = other.group.orElseThrow();
    return (id == Directory.NO_ID ? this : inGroup(id)).with(other.directories);
  }

  Roster inGroup(long id) {
    return new Roster(own, OptionalLong.of(id), directories);
  }

  /** Returns a hash that is equal on the members of a group that know the same directories. */
  public long digest() {
    return digest(group.orElse(1), directories);
  }

  /** Returns the id of the group that these directories found. */
  static long groupOf(List<Directory> founders) {
    return usableId(digest(1, founders));
  }

  private static long digest(long seed, List<Directory> directories) {
    long hash = seed;
    for (Directory directory : directories) {
      hash = (hash * MULTIPLIER + directory.member().value()) * MULTIPLIER + directory.id();
    }
    return hash;
  }

  private static long usableId(long random) {
    return random == Directory.NO_ID ? MULTIPLIER : random;
  }

  /** Converts to protobuf. */
  public WireRoster toWire() {
    WireRoster.Builder wire = WireRoster.newBuilder().setOwn(toWire(own));
    group.ifPresent(wire::setGroup);
    directories.forEach(directory -> wire.addDirectories(toWire(directory)));
    return wire.build();
  }

  private static WireRoster.Directory toWire(Directory directory) {
    return WireRoster.Directory.newBuilder()
        .setMember(directory.member().value())
        .setId(directory.id())
        .build();
  }

  /**
   * Converts from protobuf.
   *
   * @throws IllegalArgumentException if a member's id is invalid
   */
  public static Roster fromWire(WireRoster wire) {
    return new Roster(
        fromWire(wire.getOwn()),
        wire.hasGroup() ? OptionalLong.of(wire.getGroup()) : OptionalLong.empty(),
        wire.getDirectoriesList().stream().map(Roster::fromWire).toList());
  }

  private static Directory fromWire(WireRoster.Directory wire) {
    return new Directory(new MemberId(wire.getMember()), wire.getId());
  }
}
