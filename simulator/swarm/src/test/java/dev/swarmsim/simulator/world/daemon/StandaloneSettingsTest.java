package dev.swarmsim.simulator.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;

/** Tests how a standalone container stores and applies its settings. */
class StandaloneSettingsTest extends SingleEngineFixture {
  private String inspect(String template) {
    return docker("inspect -f '" + template + "' box").strip();
  }

  @Test
  void portsOnDifferentAddressesDoNotConflict() {
    docker("run -d --name box -p 127.0.0.1:8080:80 nginx");
    docker("run -d -p 127.0.0.2:8080:80 nginx");

    assertEquals("80/tcp -> 127.0.0.1:8080\n", docker("port box"));
    reports("run -d -p 127.0.0.1:8080:80 nginx", 125, "Bind for 127.0.0.1:8080 failed");
    reports(
        "run -d -p 8080:80 nginx", 125, "listen tcp4 0.0.0.0:8080: bind: address already in use");
    reports("run -d -p 192.0.2.1:81:80 nginx", 125, "bind: cannot assign requested address");
  }

  @Test
  void loopbackPortIsReachedOnlyFromItsMachine() {
    docker("run -d -p 127.0.0.1:8080:80 nginx");

    reports("run --network host alpine nc -z 127.0.0.1 8080", 0, "");
    reports("run alpine nc -z m1 8080", 1, "");
  }

  @Test
  void rangeOfHostPortsGivesTheFirstFreeOne() {
    docker("run -d -p 9000:80 nginx");
    docker("run -d --name box -p 0.0.0.0:9000-9002:80 nginx");

    assertEquals("0.0.0.0:9001\n", docker("port box 80"));
  }

  @Test
  void endpointKeepsItsSettingsOverARestart() {
    docker("network create --ipv6 --subnet 172.26.0.0/16 --subnet fd00:26::/64 back");
    docker("run -d --name box nginx");
    docker("network connect --ip 172.26.0.9 --alias www --driver-opt a=b back box");

    docker("restart box");

    assertEquals(
        "172.26.0.9 172.26.0.9 fd00:26::2 www b",
        inspect(
            "{{with .NetworkSettings.Networks.back}}{{.IPAMConfig.IPv4Address}} {{.IPAddress}}"
                + " {{.GlobalIPv6Address}} {{index .Aliases 0}} {{.DriverOpts.a}}{{end}}"));
  }

  @Test
  void unavailableAddressFailsTheStart() {
    docker("network create --subnet 172.26.0.0/16 back");
    docker("network create plain");

    reports("run -d --network back --ip 172.26.0.1 nginx", 125, "Address already in use");
    reports(
        "run -d --network back --ip 172.27.0.2 nginx",
        125,
        "It does not belong to any of this network's subnets");
    reports("run -d --network plain --ip 172.18.0.2 nginx", 125, "user configured subnets");
    reports("run -d --ip 172.17.0.9 nginx", 125, "on user defined networks only");
  }

  @Test
  void networkIsLookedUpAtTheStart() {
    docker("create --name box --network later --mac-address 02-00-00-00-00-0A nginx");
    reports("start box", 1, "network later not found");

    docker("network create later");
    docker("start box");

    assertEquals("02:00:00:00:00:0a", inspect("{{.NetworkSettings.Networks.later.MacAddress}}"));
  }

  @Test
  void overlayHasErrorsOfItsOwn() {
    docker("network create -d overlay --attachable mesh");
    docker("run -d --name box nginx");

    reports("network disconnect mesh box", 1, "network mesh not found");
    reports("network connect --ip 192.0.2.9 mesh box", 1, "attaching to network failed");
    docker("network connect mesh box");
    reports("network connect mesh box", 1, "box is already attached to network mesh");
  }

  @Test
  void kernelRejectsSettingsThatDoNotFit() {
    docker("run -d --name box nginx");

    reports("update --memory-swap 1g box", 1, "memory.memsw.limit_in_bytes: invalid argument");
    reports("update --cpus 0.005 box", 1, "cpu.cfs_quota_us: invalid argument");
    reports("run -d --uts host --domainname a.test nginx", 125, "kernel.domainname");
  }

  @Test
  void renameAndKillNameTheirOperation() {
    docker("create --name box nginx");

    reports("rename box box", 1, "the same name as its current name");
    reports("rename box a/b", 1, "Error when allocating new name: Invalid container name (/a/b)");
    reports("kill other", 1, "Cannot kill container: other: No such container: other");
  }

  @Test
  void hostAndNoneExcludeOtherNetworks() {
    docker("run -d --name box --network none -p 80:80 nginx");

    assertEquals("", docker("port box"));
    reports("network connect bridge box", 1, "one of the networks in private (none) mode");
    reports("network connect host box", 1, "connected to host network");
  }

  @Test
  void linkGivesVariablesAndFollowsARename() {
    docker("run -d --name db -e MODE=fast redis");
    docker("run -d --name box --link db:cache alpine sleep 1d");
    docker("rename db store");

    assertEquals(
        "/box/cache tcp://172.17.0.2:6379 fast\n",
        docker("exec box sh -c 'echo $CACHE_NAME $CACHE_PORT $CACHE_ENV_MODE'"));
    assertEquals("[/store:/box/cache]", inspect("{{.HostConfig.Links}}"));
    assertFalse(inspect("{{.Config.Env}}").contains("CACHE"));
    docker("stop store");
    reports("restart -t 0 box", 1, "Cannot link to a non running container: /store AS /box/cache");
  }

  @Test
  void linkOnAUserDefinedNetworkIsADnsName() {
    docker("network create --subnet 172.26.0.0/16 --subnet fd00:26::/64 back");
    docker("run -d --name db --network back --ip6 fd00:26::9 redis");

    assertTrue(
        docker("run --network back --link db:cache alpine nslookup cache").contains("172.26.0.2"));
  }

  @Test
  void exitedContainerWithACheckIsUnhealthy() {
    docker("run --name box --health-cmd true alpine true");

    assertEquals("unhealthy", inspect("{{.State.Health.Status}}"));
  }

  @Test
  void sharedNetworkHasTheOwnersNameAndServer() {
    docker("run -d --name web --hostname front nginx");

    assertEquals(
        "front\n",
        docker("run --network container:web nginx sh -c 'nc -z 127.0.0.1 80 && hostname'"));
    reports("run --ipc container:web nginx true", 125, "non-shareable IPC");
  }

  @Test
  void volumesFromShareFiles() {
    docker("run --name writer -v /data alpine sh -c 'echo kept > /data/a'");

    assertEquals("kept\n", docker("run --volumes-from writer alpine cat /data/a"));
    reports("run --volumes-from writer:ro alpine touch /data/b", 1, "Read-only file system");
  }

  @Test
  void bindKeepsItsMode() {
    docker("run -d --name box -v /srv/:/a/:ro,rshared nginx");

    assertEquals(
        "/srv /a ro,rshared rshared",
        inspect("{{range .Mounts}}{{.Source}} {{.Destination}} {{.Mode}} {{.Propagation}}{{end}}"));
  }

  @Test
  void processSeesItsResolverUserAndDirectory() {
    docker("run -d --name box --dns 192.0.2.53 --dns-search shop.test -u 7:8 --group-add 9 nginx");

    assertEquals(
        "search shop.test\nnameserver 192.0.2.53\n", docker("exec box cat /etc/resolv.conf"));
    assertEquals("8 9\n", docker("exec box id -G"));
    assertEquals("www\n/srv\n", docker("exec -u www -w /srv box sh -c 'whoami; pwd'"));
    reports("exec -w srv box pwd", 126, "");
  }

  @Test
  void mkdirNeedsTheParentWhereFilesAreKnown() {
    reports("run -v /v alpine mkdir /v/a/b", 1, "can't create directory '/v/a/b': No such file");
    reports("run -v /v alpine mkdir /v/a /v/a", 1, "File exists");
    assertEquals(
        "a/\n",
        docker("run -v /v alpine sh -c 'mkdir -p /v/a/b /v/a; mkdir /var/cache/x; ls -p /v'"));
  }

  @Test
  void printfRepeatsItsFormat() {
    assertEquals("a  =007%\nb  =000%\n", docker("run alpine printf '%-3s=%03d%%\\n' a 7 b"));
  }

  @Test
  void imageWithKnownFilesNeedsItsUserAndProgram() {
    docker("build -t bare - <<< 'FROM scratch\nCMD [\"/app\"]'");

    reports("run -u www bare", 125, "unable to find user www: no matching entries in passwd file");
    reports("run bare", 127, "stat /app: no such file or directory");
    reports("run --init bare", 127, "[FATAL tini (7)] exec /app failed: No such file or directory");
    reports("run --init bare /etc/hosts", 126, "exec /etc/hosts failed: Permission denied");
  }

  @Test
  void restartingContainerIsRemovedOnlyByForce() {
    docker("run -d --name box --restart always alpine false");
    swarm.pass(40);

    reports("rm box", 1, "You cannot remove a restarting container");
  }

  @Test
  void postgresIsReadyOnceForItsSetupAndOnceForClients() {
    docker("run -d --name box postgres");

    assertEquals(
        2, docker("logs box").lines().filter(line -> line.contains("ready to accept")).count());
  }
}
