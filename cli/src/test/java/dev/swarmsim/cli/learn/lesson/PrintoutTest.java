package dev.swarmsim.cli.learn.lesson;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

class PrintoutTest {
  @Test
  void columnsThatDoNotFitAreLeftOutWhole() {
    String table = "ID      MANAGER STATUS   ENGINE VERSION\nabc *   Leader           20.10.24\n";

    assertEquals(
        List.of("ID      MANAGER STATUS", "abc *   Leader"),
        Printout.lines(table.lines().toList(), 30));
  }

  @Test
  void longErrorIsWrappedBetweenWords() {
    assertEquals(
        List.of("Error: nobody", "  leads here"),
        Printout.lines(List.of("Error: nobody leads here"), 14));
  }
}
