package dev.swarmsim.simulator.swarm.world;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what an operator sees during an outage. The joins were compared with dockerd 20.10.24. */
class OutageSymptomsTest {
  private static final String STATE = "\"info -f '{{.Swarm.LocalNodeState}} {{.Swarm.Error}}'\"";

  @ParameterizedTest
  @ValueSource(strings = {"isolate: n1", "crash: m1", "pause: m1"})
  void joinWithoutAResponseTimesOutAndThenFails(String fault) {
    Swarm.holds(
        "managers: 1, spare: 1",
        """
        steps:
          - {at: 5s, on: m1, docker: swarm join-token -q worker, as: TOKEN}
          - {at: 9s, %1$s, for: 50s}
          - {at: 10s, on: n1, docker: swarm join --token $TOKEN m1, refused: Timeout was reached}
          - {at: 32s, on: n1, docker: %2$s, shows: pending}
          - {at: 33s, on: n1, docker: node ls, refused: Worker nodes can't be used}
          - {at: 34s, on: n1, docker: swarm init, refused: already part of a swarm}
          - {at: 46s, on: n1, docker: %2$s, shows: "error rpc error: code = DeadlineExceeded"}
          - {at: 90s, on: n1, docker: swarm join --token $TOKEN m1, refused: already part}
          - {at: 91s, on: n1, docker: swarm leave}
          - {at: 93s, on: n1, docker: swarm join --token $TOKEN m1}
        """
            .formatted(fault, STATE));
  }

  @ParameterizedTest
  @CsvSource({"info, active", "swarm leave, inactive"})
  void joinContinuesInTheBackgroundUnlessTheNodeLeaves(String command, String state) {
    Swarm.holds(
        "managers: 1, spare: 1",
        """
        steps:
          - {at: 5s, on: m1, docker: swarm join-token -q worker, as: TOKEN}
          - {at: 9s, isolate: n1, for: 26s}
          - {at: 10s, on: n1, docker: swarm join --token $TOKEN m1, refused: Timeout was reached}
          - {at: 33s, on: n1, docker: %s}
          - {at: 50s, on: n1, docker: info, shows: "Swarm: %s"}
        """
            .formatted(command, state));
  }

  @Test
  void initialWorkerJoinsAfterALongOutage() {
    Swarm.holds(
        "managers: 1, workers: 1",
        """
        steps:
          - {at: 0s, isolate: w1, for: 50s}
          - {at: 2m, on: m1, docker: node ls, shows: w1}
        """);
  }

  @Test
  void cutBetweenTwoWorkersLastsWhileAThirdNodeReachesBoth() {
    Swarm.holds(
        "managers: 1, workers: 2",
        """
        steps:
          - {at: 5s, on: m1, docker: service create -d --name web --mode global -p 80:80 nginx}
          - {at: 30s, partition: [[w1], [w2]]}
          - {at: 90s, on: w1, request: 80, times: 3, shows: no answer}
          - {at: 100s, isolate: w2, for: 30s}
          - {at: 101s, on: w1, request: 80, times: 3, shows: no answer}
          - {at: 110s, on: w1, request: 80, times: 3, lacks: no answer}
        """);
  }

  @Test
  void nameOfAContainerBehindACutResolvesButDoesNotRespond() {
    Swarm.holds(
        "managers: 2, workers: 1",
        """
        steps:
          - {at: 20s, on: m1, docker: network create -d overlay --attachable n}
          - {at: 21s, on: m1, docker: service create -d --hostname db --constraint node.role==worker --network n postgres}
          - {at: 22s, on: m2, docker: run -d --name box --network n busybox sleep 1d}
          - {at: 40s, partition: [[m2], [w1]]}
          - {at: 60s, on: m2, docker: exec box nc -zv -w 1 db 5432, refused: timed out}
        """);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          shutdown: [m2, m3], for: 5s     | it is locked
          crash: [m2, m3]                 | its machine is off
          pause: [m2, m3], for: 5m        | its daemon is paused
          isolate: m1                     | the link between them is cut
          """)
  void explainSaysWhyAManagerDoesNotVote(String fault, String reason) {
    Swarm.holds(
        "managers: 3",
        """
        steps:
          - {at: 10s, on: m1, docker: swarm update --autolock=true}
          - {at: 20s, %s}
          - {at: 2m, explain: elections, shows: "m2 has not replied to the candidate: %s"}
        """
            .formatted(fault, reason));
  }
}
