package dev.swarmsim.simulator.swarm.world.daemon;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.swarm.world.SingleEngineFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The expected texts are those of dockerd 20.10.24 with runc 1.1.5. */
class ContainerSettingsInSwarmTest extends SingleEngineFixture {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          --log-opt max_size=1m --log-driver json-file | Rejected | unknown log opt 'max_size' for json-file log driver
          --log-driver gelf | Rejected | gelf-address is a required parameter
          --log-driver awslogs | Rejected | must specify a value for log opt 'awslogs-group'
          --log-driver syslog --log-opt syslog-address=logs:514 | Rejected | should be in form proto://address
          --log-driver local --log-opt max-buffer-size=1m | Rejected | only supported with 'mode=non-blocking'
          --workdir app | Rejected | the working directory 'app' is invalid
          --isolation process | Rejected | invalid isolation 'process' on linux
          --credential-spec file://a.json | Rejected | invalid --security-opt 2:
          --mount type=volume,target=/d,readonly | Rejected | must not set ReadOnly mode when using anonymous
          --mount type=bind,source=/,target=/host,bind-propagation=rprivate | Rejected | within the daemon root
          --log-driver json-file --log-opt max-size=big | Failed | failed to initialize logging driver: invalid size: 'big'
          --log-driver local --log-opt max-file=1 | Failed | compression cannot be enabled when max file count is 1
          --sysctl vm.swappiness=1 | Failed | is not in a separate kernel namespace
          --sysctl net.core.somaxconn=512 --network host | Failed | not allowed in host network namespace
          --sysctl net.core.somaxconn=many | Failed | write /proc/sys/net/core/somaxconn: invalid argument
          --ulimit nofile=-1 | Failed | error setting rlimit type 7: operation not permitted
          --user 3000000000 | Failed | uids and gids must be in range 0-2147483647
          --limit-cpu 0.005 | Failed | cpu.cfs_quota_us: invalid argument
          --hostname '{{.Service.ID}}-{{.Node.ID}}-{{.Task.ID}}' | Failed | sethostname: invalid argument
          --mount type=bind,source=/tmp,target=/proc/x | Failed | cannot be mounted because it is inside /proc
          """)
  void taskWithInvalidSettingDoesNotRun(String flags, String state, String error) {
    docker("service create -d --name app --restart-condition none " + flags + " nginx");
    swarm.pass(10);

    String task = docker("service ps --no-trunc --format '{{.CurrentState}} {{.Error}}' app");

    assertTrue(task.startsWith(state) && task.contains(error), task);
  }

  @Test
  void taskWithValidSettingsRuns() {
    docker(
        "service create -d --name app --log-driver gelf --log-opt gelf-address=udp://logs:12201"
            + " --log-opt tag={{.Name}} --sysctl net.ipv4.tcp_syncookies=0 --ulimit memlock=-1"
            + " --user www-data:33 --host db:fd00::1 nginx");
    swarm.pass(10);

    assertTrue(docker("service ps --format {{.CurrentState}} app").startsWith("Running"));
  }

  @Test
  void logDriverNoneKeepsNothingToRead() {
    docker("service create -d --name app --log-driver none alpine sh -c 'echo hi; sleep 1d'");
    assertEquals("hi", docker("run --name box --log-driver none alpine echo hi").strip());
    swarm.pass(10);

    reports("logs box", 1, "configured logging driver does not support reading");
    assertEquals("", docker("service logs app"));
  }

  @Test
  void secretWhoseOwnerIsANameFailsItsTask() {
    docker("secret create key - <<< x");
    docker("service create -d --name app --secret source=key,uid=www-data nginx");
    swarm.pass(4);

    assertTrue(docker("service ps --no-trunc app").contains("strconv.Atoi: parsing \"www-data\""));
  }
}
