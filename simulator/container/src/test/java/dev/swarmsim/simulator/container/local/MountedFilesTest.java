package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Files in volumes, binds and tmpfs mounts. */
class MountedFilesTest {
  private final TestEngine engine = new TestEngine();

  @Test
  void bindsOverlapAndTheDeepestMountApplies() {
    engine.docker("run --rm -v /srv/a:/x -v inner:/x/sub busybox touch /x/one /x/sub/two");
    assertEquals("one\n", engine.docker("run --rm -v /srv:/y busybox ls /y/a"));
    assertEquals(
        "two\n",
        engine.docker("run --rm -v /:/host busybox ls /host/var/lib/docker/volumes/inner/_data"));
    engine.docker("run --rm -v /srv/a:/x busybox sh -c 'rm -r /x/*; mkdir /x/empty'");
    assertEquals(
        "/x:\nempty\n\n/x/empty:\n", engine.docker("run --rm -v /srv/a:/x busybox ls /x /x/empty"));
  }

  @Test
  @Tag("slow")
  void runningContainersTakeTurnsThroughAVolume() {
    String player =
        "run -d --name %1$s -v table:/t busybox sh -c 'for i in 1 2; do"
            + " until [ -f /t/%1$s ]; do sleep 1; done;"
            + " rm /t/%1$s; echo %1$s >> /t/log; touch /t/%2$s; done; cat /t/log'";
    engine.docker(player.formatted("ping", "pong"));
    engine.docker(player.formatted("pong", "ping"));
    engine.docker("exec pong touch /t/ping");
    assertEquals("0\n0\n", engine.docker("wait ping pong"));
    assertEquals("ping\npong\nping\n", engine.docker("logs ping"));
    assertEquals("ping\npong\nping\npong\n", engine.docker("logs pong"));
  }

  @Test
  @Tag("slow")
  void concurrentWritersLoseNoLineInAnHour() {
    String writer =
        "run -d -v log:/d busybox sh -c 'i=0; while [ $i -lt 3600 ]; do"
            + " echo $i >> /d/f; i=$((i+1)); sleep 1; done'";
    engine.docker(writer);
    engine.docker(writer);
    engine.pass(3601);
    assertEquals(7200, engine.docker("run --rm -v log:/d busybox cat /d/f").lines().count());
  }

  @Test
  void killedContainerWritesNoMoreButATrapDoes() {
    engine.docker("run -d --name late -v out:/d busybox sh -c 'sleep 30; touch /d/late'");
    engine.docker("kill late");
    engine.docker(
        "run -d --name tidy -v out:/d busybox sh -c"
            + " 'trap \"sleep 1; touch /d/saved; exit\" TERM; while :; do sleep 1; done'");
    engine.docker("stop tidy");
    engine.docker("run --rm -i -v out:/d busybox sh <<< 'sleep 1; touch /d/typed'");
    engine.pass(40);
    assertEquals("saved\ntyped\n", engine.docker("run --rm -v out:/d busybox ls /d"));
  }

  @Test
  void readOnlyMountsAndRootRejectWrites() {
    engine.reports(
        "run --rm -v fixed:/d:ro busybox touch /d/f", 1, "touch: /d/f: Read-only file system");
    engine.createBox("'HostConfig':{'ReadonlyRootfs':true,'Binds':['fixed:/d'],'Tmpfs':{'/t':''}}");
    engine.docker("start box");
    engine.reports("exec box sh -c 'echo > /f'", 1, "can't create /f: Read-only");
    engine.docker("exec box touch /d/f /t/f");
  }

  @Test
  void restartEmptiesTmpfsAndDiffOmitsMountedFiles() {
    engine.createBox("'HostConfig':{'Binds':['kept:/v'],'Tmpfs':{'/t':''}}");
    engine.docker("start box");
    engine.docker("exec box touch /t/a /v/b /c");
    engine.docker("restart box");
    assertEquals("/c\n\n/t:\n\n/v:\nb\n", engine.docker("exec box ls /t /v /c"));
    assertEquals("A /c\nA /t\nA /v\n", engine.docker("diff box"));
  }

  @Test
  void containerPruneKeepsAnonymousVolumes() {
    engine.docker("run -v /d busybox true");
    engine.docker("run --rm -v /d busybox true");
    engine.docker("container prune -f");
    assertEquals(1, engine.docker("volume ls -q").lines().count());
  }

  @Test
  void rootAndDuplicateTargetsAreRejected() {
    engine.reports("run -v one:/. busybox true", 125, "destination can't be '/'");
    engine.reports("run -v one:/d -v two:/d/ busybox true", 125, "Duplicate mount point: /d");
  }
}
