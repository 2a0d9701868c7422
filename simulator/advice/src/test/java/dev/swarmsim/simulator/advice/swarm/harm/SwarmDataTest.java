package dev.swarmsim.simulator.advice.swarm.harm;

import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.brief;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.check;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.copy;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.plan;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.swarm;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.advice.audit.Remedy;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.swarm.plan.Planner;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmDataTest {
  private static SwarmCapture onW1(String options) {
    return swarm("service create -d --name s --constraint node.hostname==w1 " + options);
  }

  private static Plan update(SwarmCapture swarm, String options, String lines) {
    return plan(
        copy(swarm, lines),
        "service update "
            + options.replace(
                "MOVE", "--constraint-rm node.hostname==w1 --constraint-add node.hostname==w2")
            + " s");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --mount src=va,dst=/data/db mongo:7 | --image mongo:8 | ''
          --mount src=va,dst=/data/db/ mongo:7 | --force | ''
          --mount src=va,dst=/data/db mongo:7 | --mount-add src=vb,dst=/data/db | data-lost s
          --mount src=va,dst=/data/db mongo:7 | --mount-rm /data/db | data-lost s
          --mount src=va,dst=/data/db mongo:7 | --mount-rm /data/db --mount-add src=va,dst=/db | data-lost s
          --mount src=va,dst=/srv app | --mount-rm /srv --mount-add src=va,dst=/db --env-add DIR=/db | data-lost s?
          --mount src=va,dst=/srv app | --mount-add src=vb,dst=/srv/orders | data-lost s
          --mount src=va,dst=/srv app | --mount-add src=vb,dst=/srv/cache | ''
          --mount src=va,dst=/data/db mongo:7 | MOVE | data-left s
          --mount src=va,dst=/data/db mongo:7 | --replicas 0 | ''
          --replicas 0 --mount src=va,dst=/data/db mongo:7 | --replicas 1 --mount-add src=vb,dst=/data/db | data-lost s
          --replicas 0 mongo:7 | --replicas 1 | ''
          --mode global --mount src=va,dst=/data/db mongo:7 | MOVE | data-left s
          --mount src=va,dst=/var/lib/postgresql postgres:16 | --force | data-lost s
          --mount src=va,dst=/var/lib/postgresql postgres:18 | --force | ''
          --mount src=va,dst=/pg -e PGDATA=/pg postgres:16 | --force | ''
          --mount src=va,dst=/pg -e PGDATA=/pg postgres:16 | --env-add PGDATA=/pg/new | data-lost s?
          --mount src=va,dst=/backup mysql:8 | --force | data-lost s?
          redis:7 redis-server --appendonly yes | --force | data-lost s
          --mount src=va,dst=/srv app | --replicas 2 | data-shared s?
          --replicas 2 --mount src=va,dst=/srv app | --replicas 3 | ''
          --entrypoint sleep mysql:8 1d | --force | ''
          --mount type=tmpfs,dst=/var/lib/mysql own-db | --force | data-lost s
          --mount type=tmpfs,dst=/work app | --force | ''
          --mount dst=/work app | --force | data-lost s?
          redis:7 | --force | ''
          mysql:8 | --replicas 0 | data-discarded s
          wordpress | --force | data-discarded s
          --mount src=va,dst=/var/cache/app --mount src=vb,dst=/app/logs --mount src=vc,dst=/run/php app | MOVE | ''
          --mount src=cache_orders,dst=/catalog app | MOVE | data-left s
          --mount type=bind,src=/srv/db,dst=/data/db mongo:7 | MOVE | data-left s?
          --mount type=bind,src=/srv/app,dst=/etc/app app | MOVE | ''
          --mount src=va,dst=/srv,volume-opt=type=nfs,volume-opt=o=addr=nas,volume-opt=device=:/a app | MOVE | ''
          --mount src=va,dst=/srv,volume-opt=type=none,volume-opt=o=bind,volume-opt=device=/a app | MOVE | data-left s?
          --mount src=va,dst=/data/db mongo:7 | --update-order start-first --force | data-shared s
          --mount src=va,dst=/data/db mongo:7 | --replicas 2 | data-shared s
          --mount src=va{{.Task.Slot}},dst=/data/db mongo:7 | --replicas 2 | ''
          --mount src=va,dst=/app/uploads app | --update-order start-first --force | ''
          """)
  void newTaskMustSeeTheFilesAndBeTheirOnlyWriter(String service, String change, String harms) {
    assertEquals(harms, brief(update(onW1(service), change, "").harms()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --mount src=va,dst=/srv app | MOVE | assume data in s:/srv is disposable | ''
          --mount src=va,dst=/srv --mount src=vb,dst=/opt app | MOVE | assume data in s:/srv is disposable | data-left s
          --mount src=va,dst=/srv app | MOVE | data-left-behind:s rebuilt at its start | ''
          --mount src=va,dst=/srv app | --mount-rm /srv | data-left-behind:s rebuilt at its start | data-lost s
          --mount src=va,dst=/srv app | --mount-rm /srv | data-lost:s now in a bucket | ''
          --mount src=va,dst=/var/log app | MOVE | Assume data in s:/var/log/ matters | data-left s
          app | --force | assume data in s:/work matters | data-lost s
          --mount src=va,dst=/srv app | --replicas 2 | assume data in s:* needs a single writer | data-shared s
          --mount src=va,dst=/srv app | --replicas 2 | assume data in s:/srv allows several writers | ''
          --mount type=bind,src=/nfs/db,dst=/data/db mongo:7 | MOVE | assume path /nfs is shared by all nodes | ''
          --mount type=bind,src=/nfs2,dst=/data/db mongo:7 | MOVE | assume path /nfs is shared by all nodes | data-left s?
          """)
  void oneLineSettlesWhatItNames(String service, String change, String line, String harms) {
    assertEquals(harms, brief(update(onW1(service), change, line).harms()));
  }

  @Test
  void summaryNamesTheDataAndWhatIsNotJudged() {
    Plan plan = update(onW1("--mount src=va,dst=/data/db mongo:7"), "MOVE --user 7", "");
    String verdict = PlanAdvice.of("", Forecast.of(List.of(plan))).verdict();

    assertTrue(plan.isBlocked());
    assertTrue(verdict.contains("Harm: s moves away from its data."), verdict);
    assertTrue(verdict.contains("Effect not judged: service s (user)."), verdict);
  }

  @ParameterizedTest
  @CsvSource({"mongo:8, 'data-shared s, data-shared t'", "backup-tool, ''"})
  void secondServerOnOneVolumeIsHarmAndABackupIsNot(String image, String harms) {
    String mount = "--mount src=va,dst=/data/db ";
    assertEquals(
        harms,
        brief(
            plan(
                    copy(onW1(mount + "mongo:7"), ""),
                    "service create --name t --constraint node.hostname==w1 " + mount + image)
                .harms()));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --mount dst=/data/db mongo:7 | data-lost:s
          --update-order start-first --mount src=va,dst=/data/db mongo:7 | data-shared:s
          """)
  void checkReportsDataThatAnUpdateHarms(String service, String id) {
    assertEquals(
        List.of(id),
        check(copy(onW1(service), ""), "data-*").stream().map(one -> one.weakness().id()).toList());
  }

  @Test
  void noFixEmptiesADatabase() {
    assertEquals(
        Optional.empty(), check(copy(onW1("mongo:7"), ""), "no-health-check").getFirst().fix());
  }

  @Test
  void fixKeepsADatabaseWithItsVolumeBeforeItRestartsIt() {
    Rehearsal copy =
        copy(swarm("service create -d --name s --mount src=va,dst=/data/db mongo:7"), "");
    Remedy remedy = check(copy, "no-health-check").getFirst().fix().orElseThrow().remedy();
    assertTrue(remedy.commands().getFirst().contains("--constraint-add"), remedy.toString());
  }

  @ParameterizedTest
  @CsvSource({"w1, ''", "w2, data-left s_new"})
  void renamedServiceMustFindTheOldData(String node, String harms) {
    String stack =
        "{version: '3.8', volumes: {db: {}}, services: {%s: {image: mongo, volumes:"
            + " ['db:/data/db'], deploy: {placement: {constraints: [node.hostname==%s]}}}}}";
    Rehearsal copy = copy(onW1("app"), "");
    Planner.plan(
        copy,
        PlanRequest.of(
            List.of("stack", "deploy", "-c", "a.yml", "s"),
            Map.of("a.yml", stack.formatted("old", "w1")),
            false));
    var rename =
        PlanRequest.of(
            List.of("stack", "deploy", "--prune", "-c", "b.yml", "s"),
            Map.of("b.yml", stack.formatted("new", node)),
            false);

    assertEquals(harms, brief(Planner.plan(copy, rename).harms()));
  }
}
