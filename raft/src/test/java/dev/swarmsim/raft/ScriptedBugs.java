package dev.swarmsim.raft;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Planted bugs whose consequences random faults rarely reach, with the scripted tests that show
 * them.
 */
final class ScriptedBugs {
  private record Script(String bug, String test) {}

  private ScriptedBugs() {}

  /** Returns one line for each bug. */
  static String page() {
    return Stream.of(
            new Script("M01", "FigureTest.countingItWouldLoseACommittedEntryAsFigure8Shows"),
            new Script("M02", "PromiseTest.voteSentBeforeItIsDurableCanBeGrantedTwice"),
            new Script("M03", "PromiseTest.candidacySentBeforeItIsDurableCanBeLost"),
            new Script("M16", "FollowerTest.withoutThatBoundAnUnverifiedTailIsCommitted"),
            new Script("M22b", "ScriptedBugTest.electionDuringALeaseCausesAStaleRead"),
            new Script(
                "M22c", "ScriptedBugTest.leaseWithoutDriftAllowanceOutlastsAFastVotersPromise"),
            new Script("M26", "ScriptedBugTest.changeWithoutThatWaitAllowsDisjointQuorums"),
            new Script("M34", "ScriptedBugTest.lateSnapshotThatTruncatesLosesACommittedEntry"),
            new Script("M41", "FollowerTest.withoutThatRuleAnUnverifiedTailIsAcknowledged"),
            new Script("M53d", "ReadTest.replyToAHeartbeatOfAnOlderTermConfirmsNoRead"))
        .map(script -> "- %s: `%s`\n".formatted(script.bug(), script.test()))
        .collect(Collectors.joining());
  }
}
