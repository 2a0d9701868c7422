package dev.swarmsim.raft.admission;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.quorum.QuorumRule;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Collects the other members' introductions, until they prove that an empty directory is its
 * member's first. There are two proofs:
 *
 * <ul>
 *   <li><b>Joining.</b> A majority of the other voters has stored the directory's id. Two such
 *       majorities overlap, so a second directory always meets a roster that has the first.
 *   <li><b>Founding.</b> The member is in the <i>first majority</i>, the founders with the lowest
 *       ids, and all of those have responded. Any majority would not do: after 1 and 2 have
 *       committed, an emptied 2 and a late 3 would look like a new group whose member 1 is absent.
 * </ul>
 */
public final class PendingAdmission {
  private final Roster roster;
  private final MemberId self;
  private final List<Member> founders;

  /** The latest of each member. */
  private final SortedMap<MemberId, Introduction> introductions = new TreeMap<>();

  /**
   * Begins without introductions.
   *
   * @param founders as in the member's options; empty for a joiner
   */
  public PendingAdmission(Roster roster, Configuration founders) {
    this.roster = roster;
    this.self = roster.own().member();
    this.founders = founders.voters();
  }

  /** Adds the introduction of a member whose roster does not contradict this directory. */
  public void add(MemberId from, Introduction introduction) {
    introductions.put(from, introduction);
  }

  /**
   * Adds a member of a release before 0.7.0, which can neither store nor contradict an id. It
   * counts as if it had stored it, so that members can join during an upgrade.
   *
   * @param leads whether it sends its log to this member
   */
  public void addEarlierRelease(MemberId from, boolean leads) {
    if (leads || !introductions.containsKey(from)) {
      // It names no membership, so a leader stands for all voters.
      var members =
          new Configuration(
              List.of(new Member(from, "", "")), List.of(), List.of(new Member(self, "", "")));
      Roster theirs = Roster.withoutIds(from, List.of()).with(List.of(roster.own()));
      add(
          from,
          new Introduction(theirs, LogPosition.ORIGIN, leads ? members : Configuration.EMPTY));
    }
  }

  /**
   * Returns the member's roster in its group, if the introductions admit it.
   *
   * @param waited whether the members of an existing group have had time to reach this one
   */
  public Optional<Roster> result(boolean waited) {
    return joined().or(() -> founded(waited));
  }

  /** Returns the members whose response is missing, for a message. */
  public List<MemberId> awaited() {
    Optional<Introduction> latest = latest();
    if (latest.isPresent()) {
      Configuration members = latest.get().configuration();
      return members.members().stream()
          .map(Member::id)
          .filter(id -> members.votes(id) && !id.equals(self) && !hasStored(id, latest.get()))
          .toList();
    }
    return firstMajority().stream()
        .filter(id -> !id.equals(self) && !introductions.containsKey(id))
        .toList();
  }

  // ---- Joining

  private Optional<Roster> joined() {
    Optional<Introduction> latest = latest().filter(this::admits);
    if (latest.isEmpty()) {
      return Optional.empty();
    }
    Roster result = roster.inGroup(latest.get().roster().group().orElseThrow());
    for (var other : introductions.entrySet()) {
      if (hasStored(other.getKey(), latest.get())) {
        result = result.with(other.getValue().roster().directories());
      }
    }
    return Optional.of(result);
  }

  /** Returns the introduction of the admitted member with the most recent log and membership. */
  private Optional<Introduction> latest() {
    return introductions.values().stream()
        .filter(one -> one.roster().admitted() && !one.configuration().voters().isEmpty())
        .max(Comparator.comparing(Introduction::last));
  }

  private boolean admits(Introduction latest) {
    Configuration members = latest.configuration();
    if (members.member(self).isEmpty()) {
      return false;
    }
    // The new voters of a joint change may all be empty, and must not wait for each other.
    return members.joint()
        ? hasMajority(members.outgoing(), latest, false)
            && hasMajority(members.voters(), latest, true)
        : hasMajority(members.voters(), latest, false);
  }

  private boolean hasMajority(List<Member> voters, Introduction latest, boolean emptyOnesCount) {
    int others = 0;
    int confirmed = 0;
    for (Member voter : voters) {
      if (!voter.id().equals(self)) {
        others++;
        if (hasStored(voter.id(), latest) || (emptyOnesCount && isEmpty(voter.id()))) {
          confirmed++;
        }
      }
    }
    return others == 0 ? emptyOnesCount : 2 * confirmed > others;
  }

  private boolean hasStored(MemberId member, Introduction latest) {
    Introduction theirs = introductions.get(member);
    return theirs != null
        && theirs.roster().admitted()
        && theirs.roster().sharesGroupWith(latest.roster())
        && theirs.roster().directories().contains(roster.own());
  }

  private boolean isEmpty(MemberId member) {
    return introductions.containsKey(member) && !introductions.get(member).roster().admitted();
  }

  // ---- Founding

  private Optional<Roster> founded(boolean waited) {
    List<MemberId> firstMajority = firstMajority();
    var directories = new ArrayList<Directory>();
    for (MemberId founder : firstMajority) {
      directoryOf(founder).ifPresent(directories::add);
    }
    if (!firstMajority.contains(self) || directories.size() < firstMajority.size()) {
      return Optional.empty();
    }
    // The id depends on the directories, so a founding with another one gives another group.
    long group = Roster.groupOf(directories);
    boolean mayBegin = waited || allFoundersResponded();
    Roster result = roster.inGroup(group);
    for (Introduction other : introductions.values()) {
      if (other.roster().admitted() && !other.roster().group().equals(OptionalLong.of(group))) {
        return Optional.empty();
      }
      mayBegin |= other.roster().admitted();
      result = result.with(other.roster().directories());
    }
    return mayBegin ? Optional.of(result) : Optional.empty();
  }

  private List<MemberId> firstMajority() {
    int size = founders.isEmpty() ? 0 : QuorumRule.MAJORITY.quorum(founders.size());
    return founders.subList(0, size).stream().map(Member::id).toList();
  }

  /** False for a sole founder: it has no other to ask, but its group may have grown. */
  private boolean allFoundersResponded() {
    return founders.size() > 1
        && founders.stream().allMatch(founder -> directoryOf(founder.id()).isPresent());
  }

  private Optional<Directory> directoryOf(MemberId member) {
    return member.equals(self)
        ? Optional.of(roster.own())
        : Optional.ofNullable(introductions.get(member)).map(one -> one.roster().own());
  }
}
