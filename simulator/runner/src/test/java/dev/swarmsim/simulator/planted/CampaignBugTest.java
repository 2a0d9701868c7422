package dev.swarmsim.simulator.planted;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The bugs that the default campaign finds are found again by the seeds that its table names.
 * {@code scripts/planted-bugs campaign} writes both.
 */
@Tag("slow")
class CampaignBugTest {
  @Test
  void seedThatFoundABugFindsItAgain() throws IOException {
    List<String> known = known();

    assertFalse(known.isEmpty());
    assertEquals(known, known.stream().map(CampaignBugTest::again).toList());
  }

  private static String again(String line) {
    String[] words = line.split(" ", 3);
    String check = CampaignBug.get(words[0]).planted().apply(Long.parseLong(words[1]));
    return "%s %s %s".formatted(words[0], words[1], check);
  }

  private static List<String> known() throws IOException {
    try (InputStream stream = CampaignBugTest.class.getResourceAsStream("campaign-seeds.txt")) {
      return new String(stream.readAllBytes(), StandardCharsets.UTF_8).lines().toList();
    }
  }
}
