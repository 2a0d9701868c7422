package dev.swarmsim.simulator.runner.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * The bugs that the default campaign finds are found again by the seeds that its table names.
 * {@code scripts/planted-bugs campaign} writes both.
 */
@Tag("slow")
class CampaignBugTest {
  @ParameterizedTest(name = "{0}")
  @MethodSource("known")
  void seedThatFoundABugFindsItAgain(String line) {
    String[] words = line.split(" ", 3);

    String check = CampaignBug.get(words[0]).planted().apply(Long.parseLong(words[1]));

    assertEquals(words[2], check, line);
  }

  static List<String> known() throws IOException {
    try (InputStream stream = CampaignBugTest.class.getResourceAsStream("campaign-seeds.txt")) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }
}
