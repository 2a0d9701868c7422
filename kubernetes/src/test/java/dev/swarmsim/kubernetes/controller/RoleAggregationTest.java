package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.labelled;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.node;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static dev.swarmsim.kubernetes.controller.Workloads.describe;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the rules of aggregated cluster roles. */
class RoleAggregationTest {
  private final Sync sync = new Sync(new RoleAggregation());

  private static Tree role(String name, String label, String resources) {
    return labelled(Sync.object(ApiKind.CLUSTER_ROLE, name, ""), label)
        .put(
            "rules",
            words(resources).stream()
                .map(one -> flow("verbs: [get], resources: [%s]".formatted(one)))
                .toList());
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          roles in the order of their names            | x   |              | pods jobs nodes
          selectors in their own order, each rule once | y x |              | jobs secrets pods nodes
          rules of its own are replaced                | y   | events       | jobs secrets
          and removed if no role matches               | z   | events       | ''
          the right rules need no write                | y   | jobs secrets |
          """)
  void roleHasTheRulesOfThoseThatItSelects(
      String claim, String selected, String before, String after) {
    sync.given(
        role("b", "x", "nodes"), role("a", "x", "pods jobs"), role("c", "y", "jobs secrets"));
    sync.given(
            role("all", "y", before)
                .with(
                    "aggregationRule.clusterRoleSelectors",
                    words(selected).stream()
                        .map(one -> Tree.EMPTY.with("matchLabels.app", one))
                        .toList()))
        .run("/all");

    assertEquals(
        after,
        describe(
            sync.requests().stream()
                .map(request ->
                    request.tree().trees("rules").stream()
                        .map(rule -> rule.texts("resources").getFirst())
                        .collect(Collectors.joining(" ")))),
        claim);
  }

  @Test
  void anyRoleQueuesOnlyTheAggregatedOnes() {
    sync.given(
            role("all", "y", null)
                .with("aggregationRule.clusterRoleSelectors", List.of(Tree.EMPTY)))
        .takeQueued();
    assertEquals(List.of(), sync.given(node("a", "")).takeQueued());
    assertEquals(List.of("/all"), sync.given(role("a", "x", "pods")).takeQueued());
    assertEquals(List.of(), sync.run("/a").summary());
  }
}
