package dev.swarmsim.simulator.base.wording;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class PhraseTest {
  private static final Object[] ARGUMENTS = {"m1", 3, "5"};

  /** Also fails if a rewording reads like another phrase. */
  @ParameterizedTest
  @EnumSource
  void traceHasTheFirstWording(Phrase phrase) {
    assertEquals(phrase.wording().inTrace(ARGUMENTS), Phrase.inTrace(phrase.with(ARGUMENTS)));
  }

  /** Traces that are stored somewhere hold the sentences of the file: add lines, change none. */
  @Test
  void firstWordingsNeverChange() throws IOException {
    Set<String> known =
        Arrays.stream(Phrase.values())
            .map(phrase -> phrase.wording().inTrace("%s", "%s", "%s"))
            .collect(Collectors.toSet());

    try (InputStream file = PhraseTest.class.getResourceAsStream("in-traces.txt")) {
      String stored = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      stored.lines().forEach(line -> assertTrue(known.contains(line), line));
    }
  }
}
