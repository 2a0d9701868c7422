package dev.swarmsim.raft;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What comes of bugs that random faults seldom make anything of: tests that play it out. */
final class ScriptedBugs {
  private record Script(String bug, String test) {}

  private ScriptedBugs() {}

  /** A line for each. */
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
