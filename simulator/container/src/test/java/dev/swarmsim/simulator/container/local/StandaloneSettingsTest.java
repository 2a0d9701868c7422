package dev.swarmsim.simulator.container.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import org.junit.jupiter.api.Test;

/** Tests how a standalone container stores and applies its settings. */
class StandaloneSettingsTest {
  private final TestEngine engine = new TestEngine();

  private String inspect(String template) {
    return engine.docker("inspect -f '" + template + "' box").strip();
  }

  @Test
  void portsOnDifferentAddressesDoNotConflict() {
    engine.docker("run -d --name box -p 127.0.0.1:8080:80 nginx");
    engine.docker("run -d -p 127.0.0.2:8080:80 nginx");

    assertEquals("80/tcp -> 127.0.0.1:8080\n", engine.docker("port box"));
    engine.reports("run -d -p 127.0.0.1:8080:80 nginx", 125, "Bind for 127.0.0.1:8080 failed");
    engine.reports(
        "run -d -p 8080:80 nginx", 125, "listen tcp4 0.0.0.0:8080: bind: address already in use");
    engine.reports("run -d -p 192.0.2.1:81:80 nginx", 125, "bind: cannot assign requested address");
  }

  @Test
  void rangeOfHostPortsGivesTheFirstFreeOne() {
    engine.docker("run -d -p 9000:80 nginx");
    engine.docker("run -d --name box -p 0.0.0.0:9000-9002:80 nginx");

    assertEquals("0.0.0.0:9001\n", engine.docker("port box 80"));
  }

  @Test
  void endpointKeepsItsSettingsOverARestart() {
    engine.docker("network create --ipv6 --subnet 172.26.0.0/16 --subnet fd00:26::/64 back");
    engine.docker("run -d --name box nginx");
    engine.docker("network connect --ip 172.26.0.9 --alias www --driver-opt a=b back box");

    engine.docker("restart box");

    assertEquals(
        "172.26.0.9 172.26.0.9 fd00:26::2 www b",
        inspect(
            "{{with .NetworkSettings.Networks.back}}{{.IPAMConfig.IPv4Address}} {{.IPAddress}}"
                + " {{.GlobalIPv6Address}} {{index .Aliases 0}} {{.DriverOpts.a}}{{end}}"));
  }

  @Test
  void unavailableAddressFailsTheStart() {
    engine.docker("network create --subnet 172.26.0.0/16 back");
    engine.docker("network create plain");

    engine.reports("run -d --network back --ip 172.26.0.1 nginx", 125, "Address already in use");
    engine.reports(
        "run -d --network back --ip 172.27.0.2 nginx",
        125,
        "It does not belong to any of this network's subnets");
    engine.reports("run -d --network plain --ip 172.18.0.2 nginx", 125, "user configured subnets");
    engine.reports("run -d --ip 172.17.0.9 nginx", 125, "on user defined networks only");
  }

  @Test
  void networkIsLookedUpAtTheStart() {
    engine.docker("create --name box --network later --mac-address 02-00-00-00-00-0A nginx");
    engine.reports("start box", 1, "network later not found");

    engine.docker("network create later");
    engine.docker("start box");

    assertEquals("02:00:00:00:00:0a", inspect("{{.NetworkSettings.Networks.later.MacAddress}}"));
  }

  @Test
  void kernelRejectsSettingsThatDoNotFit() {
    engine.docker("run -d --name box nginx");

    engine.reports(
        "update --memory-swap 1g box", 1, "memory.memsw.limit_in_bytes: invalid argument");
    engine.reports("update --cpus 0.005 box", 1, "cpu.cfs_quota_us: invalid argument");
    engine.reports("run -d --uts host --domainname a.test nginx", 125, "kernel.domainname");
  }

  @Test
  void renameAndKillNameTheirOperation() {
    engine.docker("create --name box nginx");

    engine.reports("rename box box", 1, "the same name as its current name");
    engine.reports(
        "rename box a/b", 1, "Error when allocating new name: Invalid container name (/a/b)");
    engine.reports("kill other", 1, "Cannot kill container: other: No such container: other");
  }

  @Test
  void hostAndNoneExcludeOtherNetworks() {
    engine.docker("run -d --name box --network none -p 80:80 nginx");

    assertEquals("", engine.docker("port box"));
    engine.reports("network connect bridge box", 1, "one of the networks in private (none) mode");
    engine.reports("network connect host box", 1, "connected to host network");
  }

  @Test
  void linkGivesVariablesAndFollowsARename() {
    engine.docker("run -d --name db -e MODE=fast redis");
    engine.docker("run -d --name box --link db:cache alpine sleep 1d");
    engine.docker("rename db store");

    assertEquals(
        "/box/cache tcp://172.17.0.2:6379 fast\n",
        engine.docker("exec box sh -c 'echo $CACHE_NAME $CACHE_PORT $CACHE_ENV_MODE'"));
    assertEquals("[/store:/box/cache]", inspect("{{.HostConfig.Links}}"));
    assertFalse(inspect("{{.Config.Env}}").contains("CACHE"));
    engine.docker("stop store");
    engine.reports(
        "restart -t 0 box", 1, "Cannot link to a non running container: /store AS /box/cache");
  }

  @Test
  void exitedContainerWithACheckIsUnhealthy() {
    engine.docker("run --name box --health-cmd true alpine true");

    assertEquals("unhealthy", inspect("{{.State.Health.Status}}"));
  }

  @Test
  void volumesFromShareFiles() {
    engine.docker("run --name writer -v /data alpine sh -c 'echo kept > /data/a'");

    assertEquals("kept\n", engine.docker("run --volumes-from writer alpine cat /data/a"));
    engine.reports("run --volumes-from writer:ro alpine touch /data/b", 1, "Read-only file system");
  }

  @Test
  void bindKeepsItsMode() {
    engine.docker("run -d --name box -v /srv/:/a/:ro,rshared nginx");

    assertEquals(
        "/srv /a ro,rshared rshared",
        inspect("{{range .Mounts}}{{.Source}} {{.Destination}} {{.Mode}} {{.Propagation}}{{end}}"));
  }

  @Test
  void processSeesItsResolverUserAndDirectory() {
    engine.docker(
        "run -d --name box --dns 192.0.2.53 --dns-search shop.test -u 7:8 --group-add 9 nginx");

    assertEquals(
        "search shop.test\nnameserver 192.0.2.53\n",
        engine.docker("exec box cat /etc/resolv.conf"));
    assertEquals("8 9\n", engine.docker("exec box id -G"));
    assertEquals("www\n/srv\n", engine.docker("exec -u www -w /srv box sh -c 'whoami; pwd'"));
    engine.reports("exec -w srv box pwd", 126, "");
  }

  @Test
  void mkdirNeedsTheParentWhereFilesAreKnown() {
    engine.reports(
        "run -v /v alpine mkdir /v/a/b", 1, "can't create directory '/v/a/b': No such file");
    engine.reports("run -v /v alpine mkdir /v/a /v/a", 1, "File exists");
    assertEquals(
        "a/\n",
        engine.docker(
            "run -v /v alpine sh -c 'mkdir -p /v/a/b /v/a; mkdir /var/cache/x; ls -p /v'"));
  }

  @Test
  void printfRepeatsItsFormat() {
    assertEquals("a  =007%\nb  =000%\n", engine.docker("run alpine printf '%-3s=%03d%%\\n' a 7 b"));
  }

  @Test
  void imageWithKnownFilesNeedsItsUserAndProgram() {
    engine.docker("build -t bare - <<< 'FROM scratch\nCMD [\"/app\"]'");

    engine.reports(
        "run -u www bare", 125, "unable to find user www: no matching entries in passwd file");
    engine.reports("run bare", 127, "stat /app: no such file or directory");
    engine.reports(
        "run --init bare", 127, "[FATAL tini (7)] exec /app failed: No such file or directory");
    engine.reports("run --init bare /etc/hosts", 126, "exec /etc/hosts failed: Permission denied");
  }

  @Test
  void restartingContainerIsRemovedOnlyByForce() {
    engine.docker("run -d --name box --restart always alpine false");
    engine.pass(40);

    engine.reports("rm box", 1, "You cannot remove a restarting container");
  }

  @Test
  void postgresIsReadyOnceForItsSetupAndOnceForClients() {
    engine.docker("run -d --name box postgres");

    assertEquals(
        2,
        engine.docker("logs box").lines().filter(line -> line.contains("ready to accept")).count());
  }
}
