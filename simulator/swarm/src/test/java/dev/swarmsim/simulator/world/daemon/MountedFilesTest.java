package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.simulator.world.SingleEngineFixture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files in volumes, binds and tmpfs mounts. */
class MountedFilesTest extends SingleEngineFixture {
  @Test
  void volumeKeepsFilesOnItsNodeUntilItIsRemoved() {
    docker("run --rm -v notes:/in busybox sh -c 'echo milk > /in/list; touch /private'");
    assertEquals("milk\n", docker("run --rm -v notes:/out -w /out busybox cat list"));
    reports("run --rm -v notes:/in busybox cat /private", 1, "No such file");
    assertEquals("", swarm.docker("w1", "run --rm -v notes:/in busybox ls /in"));
    docker("volume rm notes");
    assertEquals("", docker("run --rm -v notes:/in busybox ls /in"));
  }

  @Test
  void bindsOverlapAndTheDeepestMountApplies() {
    docker("run --rm -v /srv/a:/x -v inner:/x/sub busybox touch /x/one /x/sub/two");
    assertEquals("one\n", docker("run --rm -v /srv:/y busybox ls /y/a"));
    assertEquals(
        "two\n", docker("run --rm -v /:/host busybox ls /host/var/lib/docker/volumes/inner/_data"));
    docker("run --rm -v /srv/a:/x busybox sh -c 'rm -r /x/*; mkdir /x/empty'");
    assertEquals("empty\n", docker("run --rm -v /srv/a:/x busybox ls /x /x/empty"));
  }

  @Test
  void replacementTaskFindsTheFilesOfItsPredecessor() {
    docker(
        "service create -d --name tally --constraint node.role==manager --restart-max-attempts 2"
            + " --mount src=runs,dst=/d busybox sh -c 'echo run >> /d/log; exit 1'");
    swarm.pass(60);
    assertEquals("run\nrun\nrun\n", docker("run --rm -v runs:/d busybox cat /d/log"));
  }

  @Test
  @Tag("slow")
  void runningContainersTakeTurnsThroughAVolume() {
    String player =
        "run -d --name %1$s -v table:/t busybox sh -c 'for i in 1 2; do"
            + " until [ -f /t/%1$s ]; do sleep 1; done;"
            + " rm /t/%1$s; echo %1$s >> /t/log; touch /t/%2$s; done; cat /t/log'";
    docker(player.formatted("ping", "pong"));
    docker(player.formatted("pong", "ping"));
    docker("exec pong touch /t/ping");
    assertEquals("0\n0\n", docker("wait ping pong"));
    assertEquals("ping\npong\nping\n", docker("logs ping"));
    assertEquals("ping\npong\nping\npong\n", docker("logs pong"));
  }

  @Test
  @Tag("slow")
  void concurrentWritersLoseNoLineInAnHour() {
    String writer =
        "run -d -v log:/d busybox sh -c 'i=0; while [ $i -lt 3600 ]; do"
            + " echo $i >> /d/f; i=$((i+1)); sleep 1; done'";
    docker(writer);
    docker(writer);
    swarm.pass(3601);
    assertEquals(7200, docker("run --rm -v log:/d busybox cat /d/f").lines().count());
  }

  @Test
  void killedContainerWritesNoMoreButATrapDoes() {
    docker("run -d --name late -v out:/d busybox sh -c 'sleep 30; touch /d/late'");
    docker("kill late");
    docker(
        "run -d --name tidy -v out:/d busybox sh -c"
            + " 'trap \"sleep 1; touch /d/saved; exit\" TERM; while :; do sleep 1; done'");
    docker("stop tidy");
    docker("run --rm -i -v out:/d busybox sh <<< 'sleep 1; touch /d/typed'");
    swarm.pass(40);
    assertEquals("saved\ntyped\n", docker("run --rm -v out:/d busybox ls /d"));
  }

  @Test
  void readOnlyMountsAndRootRejectWrites() {
    reports("run --rm -v fixed:/d:ro busybox touch /d/f", 1, "touch: /d/f: Read-only file system");
    createBox("'HostConfig':{'ReadonlyRootfs':true,'Binds':['fixed:/d'],'Tmpfs':{'/t':''}}");
    docker("start box");
    reports("exec box sh -c 'echo > /f'", 1, "can't create /f: Read-only");
    docker("exec box touch /d/f /t/f");
  }

  @Test
  void restartEmptiesTmpfsAndDiffOmitsMountedFiles() {
    createBox("'HostConfig':{'Binds':['kept:/v'],'Tmpfs':{'/t':''}}");
    docker("start box");
    docker("exec box touch /t/a /v/b /c");
    docker("restart box");
    assertEquals("b\n/c\n", docker("exec box ls /t /v /c"));
    assertEquals("A /c\nA /t\nA /v\n", docker("diff box"));
  }

  @Test
  void containerPruneKeepsAnonymousVolumes() {
    docker("run -v /d busybox true");
    docker("run --rm -v /d busybox true");
    docker("container prune -f");
    assertEquals(1, docker("volume ls -q").lines().count());
  }

  @Test
  void rootAndDuplicateTargetsAreRejected() {
    reports("run -v one:/. busybox true", 125, "destination can't be '/'");
    reports("run -v one:/d -v two:/d/ busybox true", 125, "Duplicate mount point: /d");
  }
}
