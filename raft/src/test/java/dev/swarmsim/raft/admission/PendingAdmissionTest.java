package dev.swarmsim.raft.admission;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.LogPosition;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

class PendingAdmissionTest {
  private static final Configuration THREE = voters(1, 2, 3);
  private static final long GROUP = 77;

  @Test
  void foundersThatAllRespondNeedNotWait() {
    assertTrue(asking(1, 2, 3).result(false).isPresent());
  }

  @Test
  void firstMajorityFoundsOneGroupAfterWaitingForTheRest() {
    assertEquals(Optional.empty(), asking(1, 2).result(false));
    assertEquals(group(asking(1, 2)), group(asking(2, 1)));
  }

  @Test
  void anyOtherMajorityWaitsForTheFirst() {
    assertEquals(Optional.empty(), asking(2, 3).result(true));
    assertEquals(Optional.empty(), asking(3, 2).result(true));
    assertEquals(List.of(new MemberId(1)), asking(3, 2).awaited());
  }

  @Test
  void soleFounderWaitsForMembersThatMayHaveJoined() {
    var admission = new PendingAdmission(empty(1), voters(1));

    assertEquals(Optional.empty(), admission.result(false));
    assertTrue(admission.result(true).isPresent());
  }

  @Test
  void foundingWithAnotherDirectoryGivesAnotherGroup() {
    var admission = new PendingAdmission(empty(1), THREE);
    var other = new Roster(new Directory(new MemberId(2), 9), OptionalLong.empty(), List.of());
    admission.add(new MemberId(2), new Introduction(other, LogPosition.ORIGIN, THREE));

    assertNotEquals(group(asking(1, 2)), group(admission));
  }

  @Test
  void lateFounderNeedsAMajorityOfTheOthers() {
    var admission = new PendingAdmission(empty(3), THREE);

    stored(admission, 3, 1, 5, THREE);
    assertEquals(Optional.empty(), admission.result(true));
    assertEquals(List.of(new MemberId(2)), admission.awaited());

    stored(admission, 3, 2, 5, THREE);
    assertEquals(OptionalLong.of(GROUP), group(admission));
  }

  @Test
  void firstMajorityCannotFoundBesideAnExistingGroup() {
    PendingAdmission admission = asking(1, 2);

    stored(admission, 1, 3, 5, THREE);

    assertEquals(Optional.empty(), admission.result(true));
  }

  @Test
  void majorityIsThatOfTheMostRecentLog() {
    var admission = new PendingAdmission(empty(4), Configuration.EMPTY);
    stored(admission, 4, 1, 5, voters(1, 2, 3, 4));

    stored(admission, 4, 2, 9, voters(2, 4, 5, 6));

    assertEquals(Optional.empty(), admission.result(true));
    assertEquals(List.of(new MemberId(5), new MemberId(6)), admission.awaited());
  }

  @Test
  void founderThatTheGroupNoLongerHasIsNotAdmitted() {
    var admission = new PendingAdmission(empty(3), THREE);

    stored(admission, 3, 1, 9, voters(1));

    assertEquals(Optional.empty(), admission.result(true));
  }

  @Test
  void leaderOfAnEarlierReleaseAdmitsAJoinerButItsCandidateDoesNot() {
    var admission = new PendingAdmission(empty(4), Configuration.EMPTY);

    admission.addEarlierRelease(new MemberId(1), false);
    assertEquals(Optional.empty(), admission.result(true));

    admission.addEarlierRelease(new MemberId(1), true);
    assertEquals(OptionalLong.of(Directory.NO_ID), group(admission));
  }

  @Test
  void memberThatJoinedWithAnEarlierReleaseAdoptsTheGroupsId() {
    Roster upgraded = Roster.withoutIds(new MemberId(4), List.of(new MemberId(1)));
    Roster leader = empty(1).inGroup(GROUP);

    assertFalse(leader.sharesGroupWith(upgraded));
    leader = leader.with(List.of(upgraded.own()));

    assertTrue(upgraded.sharesGroupWith(leader));
    assertEquals(leader.merged(upgraded).digest(), upgraded.merged(leader).digest());
  }

  /** Returns the admission of one of three founders, to which these empty ones have responded. */
  private static PendingAdmission asking(int self, int... others) {
    var admission = new PendingAdmission(empty(self), THREE);
    for (int other : others) {
      admission.add(new MemberId(other), new Introduction(empty(other), LogPosition.ORIGIN, THREE));
    }
    return admission;
  }

  private static void stored(
      PendingAdmission admission, int self, int by, long lastIndex, Configuration members) {
    Roster theirs = empty(by).inGroup(GROUP).with(List.of(empty(self).own()));
    admission.add(
        new MemberId(by), new Introduction(theirs, new LogPosition(lastIndex, 2), members));
  }

  private static OptionalLong group(PendingAdmission admission) {
    return admission.result(true).orElseThrow().group();
  }

  private static Roster empty(int member) {
    return new Roster(
        new Directory(new MemberId(member), 100 + member), OptionalLong.empty(), List.of());
  }

  private static Configuration voters(int... ids) {
    return Configuration.of(
        Arrays.stream(ids).mapToObj(id -> new Member(new MemberId(id), "m" + id, "")).toList());
  }
}
