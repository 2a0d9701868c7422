package dev.swarmsim.raft;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** What comes of bugs that random faults seldom make anything of: tests that play it out. */
final class Scripts {
  private record Script(String bug, String test) {}

  private Scripts() {}

  /** A line for each. */
  static String page() {
    return Stream.of(
            new Script("M01", "FigureTest.countingItWouldLoseACommittedEntryAsFigure8Shows"),
            new Script("M02", "PromiseTest.aVoteThatLeavesBeforeItIsDurableIsGivenTwice"),
            new Script("M03", "PromiseTest.aCandidacyThatLeavesBeforeItIsDurableIsForgotten"),
            new Script("M16", "FollowerTest.withoutThatBoundAnUnverifiedTailIsCommitted"),
            new Script(
                "M22b", "ScriptedBugTest.ifSomebodyWereTheOldLeaderWouldAnswerWithWhatIsOld"),
            new Script(
                "M22c", "ScriptedBugTest.withoutThatAllowanceItIsTrustedWhenAFastVoterIsFree"),
            new Script(
                "M26", "ScriptedBugTest.ifItDidNotTwoQuorumsWithoutACommonMemberCouldCommit"),
            new Script("M34", "ScriptedBugTest.ifItDidACommittedEntryWouldBeLost"),
            new Script("M41", "FollowerTest.withoutThatRuleAnUnverifiedTailIsAcknowledged"),
            new Script("M53d", "ReadTest.replyToAHeartbeatOfAnOlderTermConfirmsNoRead"))
        .map(script -> "- %s: `%s`\n".formatted(script.bug(), script.test()))
        .collect(Collectors.joining());
  }
}
