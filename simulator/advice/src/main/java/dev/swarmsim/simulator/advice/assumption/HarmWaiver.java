package dev.swarmsim.simulator.advice.assumption;

import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.harm.Threshold;
import dev.swarmsim.simulator.base.text.Wildcards;
import java.util.List;
import java.util.stream.Stream;

/**
 * A waiver of {@code check}, as the other commands read it: it accepts the harm that its finding
 * predicts, and no other.
 *
 * @param rule a pattern for the rule
 * @param subject a pattern for its subject
 */
public record HarmWaiver(String rule, String subject, String line) {
  /**
   * @param lost for {@code survive}, the sort and the name of the failure, such as "zone" and
   *     "zone=a"
   */
  boolean accepts(Harm harm, Threshold command, List<String> lost) {
    String name = harm.subject().name();

    if (harm.is(Harm.Kind.QUORUM, Harm.Kind.QUORUM_GAP)) {
      // A failure may cost the quorum, but no procedure may leave it lost.
      return (command == Threshold.SURVIVE || harm.is(Harm.Kind.QUORUM_GAP))
          && (names("quorum", "cluster")
              || names("quorum", "swarm")
              || lost.stream().anyMatch(one -> one.contains("=") && names("quorum-zone", one)));
    }
    return (harm.lacksRoom()
            && !lost.isEmpty()
            && (names("no-room", lost.getFirst()) || names("no-room", name)))
        || rules(harm, command)
            .anyMatch(one -> names(one, name) || names(one, name + "." + harm.subject().kind()));
  }

  private boolean names(String otherRule, String otherSubject) {
    return Wildcards.match(rule, otherRule) && Wildcards.match(subject, otherSubject);
  }

  /**
   * Returns the rules whose findings predict a harm. Most of them predict it only for a node that
   * is away.
   */
  private static Stream<String> rules(Harm harm, Threshold command) {
    if (harm.is(Harm.Kind.DATA_LEFT)) {
      return Stream.of(harm.kind().finding(), "data-left-behind");
    }
    Stream<String> withoutNode =
        switch (harm.kind()) {
          case GAP -> Stream.of("single-replica", "not-spread", "single-place", "volume-tied");
          case REPLICAS, REPLACEMENT -> Stream.of("single-place", "volume-tied", "no-replacement");

          default -> Stream.empty();
        };
    return Stream.concat(
        Stream.of(harm.kind().finding()), command == Threshold.PLAN ? Stream.empty() : withoutNode);
  }
}
