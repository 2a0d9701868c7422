package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.server.observed.ObservedObject;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Checks which effects commands have, after a rest that the line {@code ---} marks. */
class EffectsTest {
  private static final Map<String, String> FILES =
      Map.of(
          "one.txt",
          "1",
          "two.txt",
          "2",
          "db.yaml",
          """
          {apiVersion: v1, kind: Pod, metadata: {name: db},
           spec: {containers: [{name: db, image: nginx, envFrom: [{secretRef: {name: key}}]}]}}
          """);

  @TempDir private Path directory;

  private List<String> effects(String script) throws IOException, ScenarioException {
    var commands = new ArrayList<>(script.lines().toList());
    int prepared = commands.indexOf("---");
    commands.remove("---");
    try (var stepped = new SteppedCluster(directory, commands, FILES)) {
      SweptCluster cluster = stepped.cluster();
      stepped.play(prepared);
      cluster.run(_ ->
          new ProgramTraffic(cluster, Optional.empty(), call -> call, new IgnorePatterns(List.of()))
              .beginPhase(0));
      stepped.play(commands.size() - prepared);

      var lines = new ArrayList<String>();
      cluster
          .ask(_ -> cluster.observer().effects().counts())
          .forEach((effect, count) ->
              lines.add(count.total() + " " + effect.type() + " " + effect.object()));
      return lines;
    }
  }

  @Test
  void rolloutIsOneRestartHoweverManyPodsItReplaces() throws Exception {
    assertEquals(
        List.of("1 RESTARTED deployment/web", "1 SCALED_DOWN deployment/web"),
        effects(
            """
            kubectl create deployment web --image nginx --replicas 3
            ---
            kubectl set image deployment/web nginx=nginx:2
            kubectl set image deployment/web nginx=nginx:2
            kubectl scale deployment web --replicas 1
            """));
  }

  @Test
  void podsThatAClientDeletesAreRestartsOfTheirWorkload() throws Exception {
    assertEquals(
        List.of("2 RESTARTED deployment/web"),
        effects(
            """
            kubectl create deployment web --image nginx --replicas 2
            ---
            kubectl delete pods -l app=web
            """));
  }

  @Test
  void podsThatTheClusterEvictsAreNoEffect() throws Exception {
    assertEquals(
        List.of(),
        effects(
            """
            kubectl create deployment web --image nginx --replicas 2
            kubectl run alone --image nginx
            ---
            kubectl taint nodes w1 w2 closed=yes:NoExecute
            """));
  }

  @Test
  void jobThatIsCreatedAgainRunsTwice() throws Exception {
    assertEquals(
        List.of("2 RUN job/migrate", "1 DELETED job/migrate"),
        effects(
            """
            ---
            kubectl create job migrate --image busybox -- true
            kubectl delete job migrate
            kubectl create job migrate --image busybox -- true
            """));
  }

  @Test
  void secretMayChangeOnlyUntilAPodUsesIt() throws Exception {
    assertEquals(
        List.of("1 CREATED pod/db", "1 SECRET_CHANGED secret/key"),
        effects(
            """
            ---
            kubectl create secret generic key --from-literal a=1
            kubectl patch secret key -p '{"stringData":{"a":"2"}}'
            kubectl apply -f db.yaml
            kubectl delete secret key
            kubectl create secret generic key --from-literal a=3
            """));
  }

  @Test
  void secretThatLastedThroughARestIsInUseButMayGrow() throws Exception {
    assertEquals(
        List.of("1 SECRET_CHANGED secret/changed"),
        effects(
            """
            kubectl create secret generic grown --from-literal a=1
            kubectl create secret generic changed --from-literal a=1
            ---
            kubectl patch secret grown -p '{"stringData":{"b":"2"}}'
            kubectl patch secret changed -p '{"stringData":{"a":"2"}}'
            """));
  }

  @Test
  void onlyANewConfigMayBeDeletedFreely() throws Exception {
    assertEquals(
        List.of("1 DELETED config/old"),
        effects(
            """
            docker config create old one.txt
            ---
            docker config create new one.txt
            docker config rm old new
            """));
  }

  @Test
  void serviceRestartsOnlyIfItsTasksChange() throws Exception {
    assertEquals(
        List.of("1 SCALED_DOWN service/web", "2 RESTARTED service/web"),
        effects(
            """
            docker service create -d --name web --replicas 2 nginx
            ---
            docker service update -d --label-add a=b web
            docker service scale -d web=1
            docker service update -d --force web
            docker service update -d --force web
            """));
  }

  @Test
  void jobOfASwarmRunsAtEachUpdateAndUsesItsSecret() throws Exception {
    assertEquals(
        List.of("2 RUN service/job", "1 DELETED service/job", "1 SECRET_CHANGED secret/key"),
        effects(
            """
            ---
            docker secret create key one.txt
            docker service create -d --name job --mode replicated-job --secret key busybox true
            docker service update -d --label-add a=b job
            docker service rm job
            docker secret rm key
            docker secret create key two.txt
            """));
  }

  @Test
  void containersAndVolumesHaveEffectsButRestartPoliciesHaveNone() throws Exception {
    assertEquals(
        List.of("1 RUN container/web", "1 RESTARTED container/web", "1 DELETED volume/data"),
        effects(
            """
            docker volume create data
            docker run -d --name loop --restart always busybox false
            ---
            docker run -d --name web nginx
            docker restart web
            docker volume rm data
            """));
  }

  @Test
  void defaultRolesAreObjectsOnlyOnceAClientChangesThem() throws Exception {
    var commands =
        List.of(
            "kubectl get nodes",
            "kubectl get rolebindings",
            "kubectl label clusterrole cluster-admin a=b");
    try (var stepped = new SteppedCluster(directory, commands, FILES)) {
      SweptCluster cluster = stepped.cluster();
      stepped.play(1);
      List<ObservedObject> before = cluster.ask(_ -> cluster.observer().objects());
      stepped.play(2);
      var added = new ArrayList<>(cluster.ask(_ -> cluster.observer().objects()));
      added.removeAll(before);

      assertEquals(
          "[clusterrole/cluster-admin]",
          added.stream().map(ObservedObject::name).toList().toString());
    }
  }
}
