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
 * {@code docs/generated/engine-api.md} says what is served; {@code -Dgolden.rewrite=true} writes it
 * anew.
 */
class EngineApiPageTest {
  private static final Path PAGE = Path.of("..", "docs", "generated", "engine-api.md");
  private static final String INTRODUCTION =
      """
      # The Engine API, operation by operation

      What `swarmsim serve` answers, of what the published descriptions of the API name; written by the tests
      (`EngineApiPageTest`). Every answer that the tests provoke, refusals included, is held against the descriptions of 1.41
      and 1.50 and against the keys and types of a real Engine's recorded answers (`DescribedAnswersTest`); what
      differs on purpose is listed below, and a difference that is not listed fails the build. Any other path or method
      answers 404, `page not found`.
      """;

  @Test
  void thePageNamesEveryOperationThatIsServedAndWhyTheOthersAreNot() throws IOException {
    Deviations reasons = Deviations.read("not-served.txt");
    String page =
        INTRODUCTION
            + operations(reasons)
            + differences("Other than described", "deviations.txt")
            + differences("Other than recorded", "recorded-deviations.txt");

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
    List<String> refused = EngineApi.refusedOperations();
    var lines = new ArrayList<String>();
    int count = 0;
    for (String operation : sorted(all)) {
      var known = description.operations().containsKey(operation) ? description : old;
      String since = old.operations().containsKey(operation) ? "" : "since 1.42 or later";
      boolean answered = served.contains(operation);
      count += answered ? 1 : 0;
      String why =
          answered
              ? since
              : refused.contains(operation)
                  ? "refused in words (501)"
                  : reasons.reason(operation).orElse("**no reason given**");
      lines.add(
          "| `%s` | %s | %s | %s |"
              .formatted(
                  operation,
                  known.operations().get(operation).summary().strip().replaceAll("\\s+", " "),
                  answered ? "yes" : "no",
                  why));
    }
    return "\n## %s of %s operations are served\n\n"
            .formatted(Integer.toString(count), Integer.toString(all.size()))
        + "| operation | what | served | remark |\n|---|---|---|---|\n"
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
        + "\n\n| answer | why |\n|---|---|\n"
        + String.join("\n", Deviations.read(file).lines())
        + "\n";
  }
}
