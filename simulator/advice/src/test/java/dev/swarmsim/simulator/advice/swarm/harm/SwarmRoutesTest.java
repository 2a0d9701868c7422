package dev.swarmsim.simulator.advice.swarm.harm;

import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.brief;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.check;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.copy;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.plan;
import static dev.swarmsim.simulator.advice.swarm.harm.SwarmQuestions.swarm;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.engine.imported.SwarmCapture;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SwarmRoutesTest {
  private static final SwarmCapture SHOP =
      swarm(
          "network create -d overlay front",
          "network create -d overlay back",
          "network create -d overlay jobs",
          "service create -d --name proxy --network front -p 80:80 traefik:v3.1",
          "service create -d --name web --network front --network back -p 8080:80 -e"
              + " DB=postgres://me:pw@sql:5432/x -l traefik.enable=true -l"
              + " traefik.docker.network=front -l"
              + " traefik.http.services.w.loadbalancer.server.port=80 nginx",
          "service create -d --name db --network name=back,alias=sql --constraint node.hostname==w1"
              + " --mount src=db,dst=/var/lib/postgresql/data postgres:16",
          "service create -d --name queue --network jobs redis:7",
          "service create -d --name worker --network jobs -e PORT=3000 -p 3000:3000 app");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --force web | ''
          --replicas 0 db | ''
          --network-add jobs web | ''
          --network-rm front web | route web
          --network-rm front proxy | route web
          --replicas 0 proxy | route web
          --label-add traefik.docker.network=back web | route web
          --label-rm traefik.docker.network web | route web?
          --label-add traefik.http.services.w.loadbalancer.server.port=81 web | route web
          --label-add traefik.enable=false --network-rm front web | ''
          --label-add traefik.http.routers.w.rule=Host(`shop.org`) web | ''
          --label-add traefik.http.routers.w.rule=Host(`shop.org.`) web | ''
          --label-add traefik.http.routers.w.rule=Host(``) web | route web
          --label-add traefik.http.routers.w.rule=Host(`shop.org`,`www.`) web | route web
          --label-add traefik.tcp.routers.w.rule=HostSNI(`.shop.org`) web | route web
          --label-add traefik.frontend.rule=Host:;Path:/a web | route web
          --label-add traefik.enable=false --label-add traefik.http.routers.w.rule=Host(``) web | ''
          --label-add caddy= --label-add caddy.reverse_proxy=web web | route web
          --label-add caddy=https://www. --label-add caddy.reverse_proxy=web web | route web
          --label-add caddy=:80 --label-add caddy.reverse_proxy=web web | ''
          --label-add caddy= --label-add caddy.email=me@shop.org web | ''
          --network-rm back web | route db
          --network-rm back --env-rm DB web | ''
          --network-rm back --network-add front db | route db
          --env-add DB=postgres://db:5432/x web | ''
          --env-add DB=postgres://db:5433/x web | route db
          --env-add DB=postgres://sqll:5432/x web | route db
          --env-add DB=postgres://mainframe/x web | route db?
          --network-rm back --host-add sql:192.0.2.1 web | ''
          --env-add DB=postgres://sql.example.org/x web | ''
          --env-add QUEUE_HOST=queue web | route queue
          --publish-rm 80 web | ''
          --publish-rm 80 --publish-add 8080:81 web | route web
          --publish-rm 80 --publish-add published=8080,target=80,mode=host web | route web?
          --env-add PORT=4000 worker | route worker
          --env-add PORT=4000 --publish-rm 3000 --publish-add 3000:4000 worker | ''
          --network-rm jobs worker | route queue?
          """)
  void changeMustKeepEachWayToAService(String change, String harms) {
    assertEquals(harms, brief(plan(copy(SHOP, ""), "service update " + change).harms()));
  }

  @Test
  void proposedLineDecidesAnUndecidedRoute() {
    String change = "service update --network-rm jobs worker";
    Rehearsal copy = copy(SHOP, "");
    List<String> doubts = plan(copy, change).doubts();
    String line = copy.assumptions().settling(doubts).get(doubts.getFirst()).line();

    assertEquals("assume no harm from calls from worker to queue", line);
    assertEquals(List.of(), plan(copy(SHOP, line), change).doubts());
  }

  @Test
  void rollbackThatClosesAPortIsHarm() {
    SwarmCapture swarm =
        swarm("service create -d --name web nginx", "service update -d --publish-add 80:80 web");
    assertEquals("route web", brief(plan(copy(swarm, ""), "service rollback web").harms()));
  }

  @Test
  void deadRouteIsAFindingAndNotTheFaultOfTheNextChange() {
    Rehearsal changed = copy(SHOP, "");
    plan(changed, "service update --network-rm front web");
    Rehearsal broken = changed.reopen(changed.scenario());

    assertEquals("no-route:web", check(broken, "no-route").getFirst().weakness().id());
    assertEquals("", brief(plan(broken, "service update --force web").harms()));
  }
}
