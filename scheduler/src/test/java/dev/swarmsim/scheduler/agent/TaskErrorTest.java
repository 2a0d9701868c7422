package dev.swarmsim.scheduler.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The errors of tasks, in dockerd's words. */
class TaskErrorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "task: non-zero exit (137): dockerexec: unhealthy container|UNHEALTHY",
        "task: non-zero exit (1)|EXITED",
        "No such image: addresses:1|NO_IMAGE",
        "node is missing network attachments, ip addresses may be exhausted|NO_ADDRESS",
        "starting container failed: no available IPv4 addresses on this network's address pools:"
            + " a|NO_ADDRESS",
        "starting container failed: exec: /image: no such file or directory|NOT_STARTED",
        "invalid mount config: bind source path does not exist: /srv/images/addresses|OTHER"
      })
  void namesAndPathsDoNotDecideTheKind(String error, TaskError kind) {
    assertEquals(kind, TaskError.of(error));
  }
}
