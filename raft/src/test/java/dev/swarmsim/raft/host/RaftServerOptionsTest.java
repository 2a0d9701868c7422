package dev.swarmsim.raft.host;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.swarmsim.raft.Configuration;
import dev.swarmsim.raft.Member;
import dev.swarmsim.raft.MemberId;
import dev.swarmsim.raft.RaftConfig;
import java.lang.reflect.RecordComponent;
import java.util.List;
import org.junit.jupiter.api.Test;

class RaftServerOptionsTest {
  private static final Member SELF = new Member(new MemberId(1), "127.0.0.1:7101", "");
  private static final Configuration FOUNDERS = Configuration.of(List.of(SELF));

  @Test
  void conversionAndBuilderKeepEveryComponent() throws ReflectiveOperationException {
    RaftSettings defaults =
        RaftSettings.founder(SELF.id(), "tickets", FOUNDERS, new Storage.Memory());
    var settings =
        new RaftSettings(
            SELF.id(),
            SELF.address(),
            "tickets",
            FOUNDERS,
            RaftConfig.docker(),
            defaults.storage(),
            7,
            defaults.links(),
            defaults.maxFrameBytes() + 1,
            new RaftMetrics() {});
    RaftServerOptions built =
        RaftServerOptions.founder(SELF.id(), "tickets", FOUNDERS, defaults.storage())
            .raft(settings.raft())
            .snapshotEveryEntries(7)
            .maxFrameBytes(settings.maxFrameBytes())
            .metrics(settings.metrics())
            .build();

    for (RaftServerOptions options : List.of(built, settings.toOptions().but().build())) {
      for (RecordComponent component : RaftSettings.class.getRecordComponents()) {
        assertEquals(
            component.getAccessor().invoke(settings),
            RaftServerOptions.class.getMethod(component.getName()).invoke(options),
            component.getName());
      }
    }
  }

  @Test
  void builderRejectsAFrameSmallerThanAMessage() {
    var builder =
        RaftServerOptions.joiner(SELF, "tickets", new Storage.Memory()).maxFrameBytes(1024);

    assertThrows(IllegalArgumentException.class, builder::build);
  }
}
