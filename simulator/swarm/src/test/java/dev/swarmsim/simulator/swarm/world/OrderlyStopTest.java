package dev.swarmsim.simulator.swarm.world;

import org.junit.jupiter.api.Test;

/** A daemon that is stopped in an orderly way stops its containers. */
final class OrderlyStopTest {
  @Test
  void quickRestartFindsNoTaskContainer() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --constraint node.role==worker nginx}
          - {at: 30s, stop: w1, for: 2s}
          - {at: 60s, on: m1, docker: service ps --no-trunc api, shows: ["No such container: api.1.", Running]}
          - {at: 61s, on: w1, docker: ps -a, lacks: Exited}
        """);
  }

  @Test
  void replacedTaskShutsDownWithoutError() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --constraint node.role==worker nginx}
          - {at: 30s, shutdown: w1, for: 1m}
          - {at: 2m, on: m1, docker: "service ps --format {{.CurrentState}} api", shows: [Shutdown, Running], lacks: Failed}
        """);
  }

  @Test
  void restartWaitsForTheGracePeriod() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --constraint node.role==worker --stop-grace-period 20s alpine sleep 9999}
          - {at: 30s, stop: w1, for: 1s}
        expect:
          at:
            - {time: 45s, that: "up(workers) == 0"}
            - {time: 55s, that: "up(workers) == 1"}
        """);
  }

  @Test
  void negativeStopTimeoutWaitsForTheExit() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, on: w1, docker: run -d --stop-timeout -1 alpine sleep 60}
          - {at: 30s, stop: w1, for: 1s}
        expect:
          at:
            - {time: 60s, that: "up(workers) == 0"}
            - {time: 80s, that: "up(workers) == 1"}
        """);
  }

  @Test
  void powerLossInterruptsTheStop() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --constraint node.role==worker alpine sleep 9999}
          - {at: 30s, stop: w1, for: 2s}
          - {at: 31s, crash: w1, for: 2s}
          - {at: 60s, on: m1, docker: service ps --no-trunc api, shows: non-zero exit (255)}
        """);
  }

  @Test
  void standaloneContainersFollowTheirPolicy() {
    Swarm.holds(
        "managers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: run -d --name kept --restart unless-stopped nginx}
          - {at: 10s, on: m1, docker: run -d --name once nginx}
          - {at: 10s, on: m1, docker: run -d --name gone --rm nginx}
          - {at: 30s, stop: m1, for: 5s}
          - {at: 60s, on: m1, docker: "ps -a --format {{.Names}}={{.Status}}", shows: [kept=Up, once=Exited (0)], lacks: gone}
        """);
  }
}
