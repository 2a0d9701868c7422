package dev.swarmsim.simulator.campaign;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.simulator.base.stored.Build;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class LogHeaderTest {
  @Test
  void builtInCampaignOfAnotherVersionIsResumed() {
    assertDoesNotThrow(() -> resumeChanged(DefaultCampaign.NAME));
  }

  @Test
  void changedCampaignFileIsNotResumed() {
    assertThrows(IOException.class, () -> resumeChanged("mine.yaml"));
  }

  private static void resumeChanged(String file) throws IOException {
    header(new LogHeader.Source(file, "0", List.of(), Optional.empty()))
        .checkResumedBy(header(LogHeader.Source.of(file, DefaultCampaign.scenario())), false);
  }

  private static LogHeader header(LogHeader.Source source) {
    return new LogHeader(new Build("0.1.0", "", ""), new TreeMap<>(Map.of("campaign", source)));
  }
}
