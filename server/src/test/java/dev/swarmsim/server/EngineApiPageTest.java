package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.api.EngineApi;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/**
 * {@code docs/generated/engine-api.md} lists the served operations; {@code -Dgolden.rewrite=true}
 * rewrites it.
 */
class EngineApiPageTest {
  private static final Path PAGE = Path.of("..", "docs", "generated", "engine-api.md");
  private static final String INTRODUCTION =
      """
      # Engine API operations

      The operations of the published Engine API specification, and which of them
      [`swarmsim serve`](../guides/live-cluster.md) supports. Any other path or method returns 404, `page not found`.
      For differences in behaviour, see [differences from Docker](../reference/differences.md).

      `DescribedResponsesTest` checks responses, including errors, against the specifications of 1.41 and 1.50 and against
      the keys and types recorded from a real Engine. A difference that is not listed below fails the build.
      `EngineApiPageTest` generates this page; the reasons are in
      [its resources](../../server/src/test/resources/engine-api/README.md).
      """;

  @Test
  void pageNamesEveryOperationThatIsServedAndWhyTheOthersAreNot() throws IOException {
    Deviations reasons = Deviations.read("not-served.txt");
    String page =
        INTRODUCTION
            + operations(reasons)
            + differences("Differences from the specification", "deviations.txt")
            + differences("Differences from recorded responses", "recorded-deviations.txt");

    if (Boolean.getBoolean("golden.rewrite")) {
      Files.writeString(PAGE, page);
    }

    assertEquals(Files.readString(PAGE), page, "run this test with -Dgolden.rewrite=true");
    assertEquals(List.of(), reasons.unused(), "reasons for nothing");
  }

  private static String operations(Deviations reasons) {
    ApiDescription old = ApiDescription.of("1.41");
    ApiDescription description = ApiDescription.of("1.50");
    var all = new TreeSet<>(old.operations().keySet());
    all.addAll(description.operations().keySet());
    List<String> served = EngineApi.operations();
    List<String> rejected = EngineApi.unsimulatedOperations();
    var lines = new ArrayList<String>();
    int count = 0;
    for (String operation : sorted(all)) {
      var known = description.operations().containsKey(operation) ? description : old;
      String since = old.operations().containsKey(operation) ? "" : "added after 1.41";
      boolean completed = served.contains(operation);
      count += completed ? 1 : 0;
      String why =
          completed
              ? since
              : rejected.contains(operation)
                  ? "returns 501 with an explanation"
                  : reasons.reason(operation).orElse("**no reason given**");
      lines.add(
          "| `%s` | %s | %s | %s |"
              .formatted(
                  operation,
                  known.operations().get(operation).summary().strip().replaceAll("\\s+", " "),
                  completed ? "yes" : "no",
                  why));
    }
    return "\n## %s of %s operations are supported\n\n"
            .formatted(Integer.toString(count), Integer.toString(all.size()))
        + "| operation | summary | supported | note |\n|---|---|---|---|\n"
        + String.join("\n", lines)
        + "\n";
  }

  /** By path, then by method. */
  private static List<String> sorted(Set<String> operations) {
    return operations.stream()
        .sorted(
            java.util.Comparator.comparing((String operation) -> operation.split(" ", 2)[1])
                .thenComparing(operation -> operation))
        .toList();
  }

  private static String differences(String title, String file) {
    return "\n## "
        + title
        + "\n\n| response | reason |\n|---|---|\n"
        + String.join("\n", Deviations.read(file).lines())
        + "\n";
  }
}
