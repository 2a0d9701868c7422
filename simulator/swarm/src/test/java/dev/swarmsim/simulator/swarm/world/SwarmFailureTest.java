package dev.swarmsim.simulator.swarm.world;

import org.junit.jupiter.api.Test;

/** A disk error stops the manager and the agent, but not the daemon. */
final class SwarmFailureTest {
  @Test
  void containersSurviveAFullDisk() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --mode global nginx}
          - {at: 30s, full: m3, for: 2m}
          - {at: 31s, on: m1, docker: service create -d --name many --replicas 20 nginx}
          - {at: 40s, on: m3, docker: ps, shows: api}
          - {at: 4m, on: m3, docker: service ls, shows: [3/3, 20/20]}
        """);
  }

  @Test
  void managerRestartsAfterASingleError() {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api --mode global nginx}
          - {at: 30s, disk-error: m3, on: sync}
          - {at: 31s, on: m1, docker: network create -d overlay back}
          - {at: 60s, on: m3, docker: service ps api, shows: Running, lacks: Shutdown}
        """);
  }

  @Test
  void exitWhileTheAgentIsDownIsReported() {
    Swarm.holds(
        "managers: 1",
        """
        steps:
          - {at: 10s, on: m1, docker: service create -d --name api nginx}
          - {at: 30s, disk-error: m1, on: sync, times: 100, for: 20s}
          - {at: 31s, on: m1, docker: network create -d overlay back, may-fail: true}
          - {at: 40s, on: m1, docker: info, shows: ["Swarm: error", input/output error]}
          - {at: 41s, die: api.1}
          - {at: 90s, on: m1, docker: service ps --no-trunc api, shows: [non-zero exit, Running]}
        """);
  }
}
