package dev.swarmsim.kubernetes.etcd;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class MemberTableTest {
  private static final EtcdPeer A = started(1);
  private static final EtcdPeer B = started(2);
  private static final EtcdPeer C = started(3);
  private static final EtcdPeer NEW = EtcdPeer.unstarted(4, -4, "https://d:2380", false);
  private static final EtcdPeer LEARNER = EtcdPeer.unstarted(5, 5, "https://e:2380", true);

  private static EtcdPeer started(int number) {
    return new EtcdPeer(
        number, number, "https://m" + number + ":2380", "m" + number, "client", false);
  }

  private static MemberTable table(EtcdPeer... members) {
    return new MemberTable(List.of(members), List.of());
  }

  private static MemberChange change(MemberChange.Kind kind, EtcdPeer peer) {
    return new MemberChange("cp1 -7", kind, peer);
  }

  private static Optional<EtcdError> objection(
      MemberTable table, MemberChange.Kind kind, EtcdPeer peer, EtcdPeer... up) {
    return table.objection(kind, peer, List.of(up)::contains, List.of(up)::contains);
  }

  @Test
  void strictCheckAllowsASecondMemberButNoThirdBeforeItStarts() {
    assertEquals(Optional.empty(), objection(table(A), MemberChange.Kind.ADD, NEW, A));
    assertEquals(
        Optional.of(EtcdError.NOT_ENOUGH_STARTED),
        objection(table(A, NEW), MemberChange.Kind.ADD, B, A));
  }

  @Test
  void deadMemberBlocksEveryAdditionButCanBeRemoved() {
    MemberTable three = table(A, B, C);

    assertEquals(
        Optional.of(EtcdError.UNHEALTHY), objection(three, MemberChange.Kind.ADD, LEARNER, A, B));
    assertEquals(
        Optional.of(EtcdError.UNHEALTHY), objection(three, MemberChange.Kind.REMOVE, B, A, B));
    assertEquals(Optional.empty(), objection(three, MemberChange.Kind.REMOVE, C, A, B));
  }

  @Test
  void committedChangesAreRejectedByTheTableAlone() {
    MemberTable table = table(A, LEARNER);
    var second = EtcdPeer.unstarted(6, 6, "https://f:2380", true);

    assertEquals(
        Optional.of(EtcdError.TOO_MANY_LEARNERS),
        table.rejection(change(MemberChange.Kind.ADD, second)));
    assertEquals(
        Optional.of(EtcdError.URL_EXISTS),
        table.rejection(change(MemberChange.Kind.ADD, NEW.at(A.peerUrl()))));
    assertEquals(
        Optional.of(EtcdError.NOT_A_LEARNER),
        table.rejection(change(MemberChange.Kind.PROMOTE, A)));
    assertEquals(
        Optional.of(EtcdError.NOT_FOUND), table.rejection(change(MemberChange.Kind.REMOVE, B)));
  }

  @Test
  void removedMemberCannotBeAddedAgain() {
    MemberTable removed = table(A, B).after(change(MemberChange.Kind.REMOVE, B));

    assertEquals(List.of(A), removed.members());
    assertEquals(
        Optional.of(EtcdError.NOT_FOUND), removed.rejection(change(MemberChange.Kind.ADD, B)));
  }

  @Test
  void tableAndChangeSurviveTheirEncoding() {
    MemberTable table = table(A, B, NEW, LEARNER).after(change(MemberChange.Kind.REMOVE, NEW));
    MemberChange change = change(MemberChange.Kind.ADD, NEW);

    assertEquals(table, MemberTable.decode(table.encode()));
    assertEquals(change, MemberChange.decode(change.encode()));
    assertTrue(MemberChange.beginsWith(change.encode()[0]));
    assertFalse(
        MemberChange.beginsWith(
            StoreCodec.encode(new StoreTransaction("", List.of(), 0), new RevisionStore())[0]));
  }
}
