package dev.swarmsim.simulator.docker.command;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ArgumentCountTest {
  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          '[OPTIONS]',                                    0, 0
          '[OPTIONS] PATH | -',                           1, 1
          '[SERVER]',                                     0, 1
          'NAME[:TAG]',                                   1, 1
          'CONTAINER [REPOSITORY[:TAG]]',                 1, 2
          '[CONTAINER:]SRC_PATH [CONTAINER:]DEST_PATH',   2, 2
          '[OPTIONS] CONTAINER COMMAND [ARG...]',         2, 2147483647
          """)
  void usageLineShowsHowManyArgumentsFit(String usage, int min, int max) {
    assertEquals(new ArgumentCount(min, max), ArgumentCount.shownBy(usage));
  }
}
