package dev.swarmsim.simulator.check;

import static dev.swarmsim.scheduler.model.StoreAction.Kind.CREATE;
import static dev.swarmsim.scheduler.model.StoreAction.Kind.DELETE;
import static dev.swarmsim.scheduler.model.StoreAction.Kind.UPDATE;
import static dev.swarmsim.simulator.check.Writes.config;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.raft.Input;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the check of acknowledged writes on constructed histories. */
class AcknowledgedWritesLastTest {
  private final History history = new History("acknowledged-writes-last");
  private final Writes writes = new Writes(history);

  @Test
  void writeThatIsCommittedMayBeAcknowledged() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));
    writes.commits(3, UPDATE, config("a", 2));
    writes.acknowledgesUpdate(1, config("a", 2));
    writes.commits(4, DELETE, config("a", 2));
    writes.acknowledgesRemoval("a");

    assertEquals(List.of(), history.violations());
  }

  @Test
  void lateResponseStillFindsItsEntry() {
    writes.commits(2, CREATE, config("a", 1));
    writes.commits(3, UPDATE, config("a", 2));
    writes.acknowledgesCreation(config("a", 1));

    assertEquals(List.of(), history.violations());
  }

  @Test
  void acknowledgedWriteWithoutAnEntryIsReported() {
    writes.acknowledgesCreation(config("a", 1));

    assertEquals(
        List.of(
            "the creation of config name-of-a was acknowledged by m1, but is in no committed"
                + " entry"),
        history.violations());
  }

  @Test
  void updateThatExistsOnlyInTheResponseIsReported() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesUpdate(1, config("a", 2));

    assertEquals(
        List.of(
            "version 2 of config name-of-a was acknowledged by m1, but is in no committed entry"),
        history.violations());
  }

  @Test
  void leaderWithoutTheEntryIsReported() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));

    history.elect("m2", "m3");

    assertEquals(
        List.of(
            "m2 leads term 2 without entry 2: the creation of config name-of-a was acknowledged"),
        history.violations());
  }

  @Test
  void unacknowledgedEntryIsIgnored() {
    writes.commits(2, CREATE, config("a", 1));

    history.elect("m2", "m3");

    assertEquals(List.of(), history.violations());
  }

  @Test
  void divergedHistoryIsReported() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));

    history.append("m2", "m3", History.entry(2, 5, "other"), 2);

    assertEquals(
        List.of(
            "m2 committed another history up to entry 2, in which the creation of config name-of-a"
                + " was acknowledged"),
        history.violations());
  }

  @Test
  void newLeaderWithoutTheObjectIsReported() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));
    writes.forget();

    history.elect("m1", "m3");
    writes.shows("m1", 4, CREATE, config("b", 3));

    assertEquals(
        List.of(
            "the creation of config name-of-a was acknowledged, but the new leader m1 has a store"
                + " that does not have it"),
        history.violations());
  }

  @Test
  void newLeaderWithARemovedObjectIsReported() {
    writes.commits(2, CREATE, config("a", 1));
    writes.commits(3, DELETE, config("a", 1));
    writes.acknowledgesRemoval("a");
    writes.restores(config("a", 1));

    history.elect("m1", "m3");
    writes.shows("m1", 5, CREATE, config("b", 4));

    assertEquals(1, history.violations().size());
    assertTrue(
        history.violations().getFirst().endsWith("still has it, though it was removed in entry 3"),
        history.violations().toString());
  }

  @Test
  void changeOfAnOldVersionIsReported() {
    writes.commits(2, CREATE, config("a", 1));
    writes.commits(3, UPDATE, config("a", 2));
    writes.acknowledgesUpdate(1, config("a", 2));
    writes.forget();
    writes.shows("m1", 0, CREATE, config("b", 1));

    writes.shows("m1", 4, UPDATE, config("a", 3));

    assertEquals(
        List.of(
            "entry 4 changes version 0 of config a, but version 2 of config name-of-a was"
                + " acknowledged"),
        history.violations());
  }

  @Test
  void diskThatLosesSyncedDataExcusesTheGroup() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));

    history.restarts("m1");
    history.elect("m2", "m3");

    assertEquals(List.of(), history.violations());
  }

  @Test
  void diskOfAMemberWithoutTheEntryExcusesNothing() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));

    history.restarts("m2");
    history.elect("m2", "m3");

    assertEquals(
        List.of(
            "m2 leads term 2 without entry 2: the creation of config name-of-a was acknowledged"),
        history.violations());
  }

  @Test
  void earlierDiskLossDoesNotExcuseLaterWrites() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));
    history.restarts("m3");
    history.append("m3", "m2", History.entry(2, 1, CREATE + "a1"), 1);

    writes.commits(3, CREATE, config("b", 1));
    writes.acknowledgesCreation(config("b", 1));
    history.elect("m2", "m3");

    assertEquals(
        List.of(
            "m2 leads term 2 without entry 3: the creation of config name-of-b was acknowledged"),
        history.violations());
  }

  @Test
  void repromotedManagerIsNotTreatedAsDataLoss() {
    writes.commits(2, CREATE, config("a", 1));
    writes.acknowledgesCreation(config("a", 1));

    history.rejoins("m1");
    history.elect("m2", "m3");

    assertEquals(
        List.of(
            "m2 leads term 2 without entry 2: the creation of config name-of-a was acknowledged"),
        history.violations());
  }

  @Test
  void wakeStepsReportNothing() {
    history.step("m1", new Input.Woken());

    assertEquals(List.of(), history.violations());
  }
}
