import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.swarmsim.testkit.ClientSweep;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

class SweepTest {
  @Test
  void sweepFindsTheBlindRetry() {
    ClientSweep sweep = ClientSweep.of("{scenario: 1, name: deploy, cluster: {managers: 3}}");
    ClientSweep.Client deploy = cluster -> {
      var config = DefaultDockerClientConfig.createDefaultConfigBuilder().withDockerHost(cluster.dockerHost()).withDockerTlsVerify(false).build();
      var http = new ZerodepDockerHttpClient.Builder().dockerHost(config.getDockerHost()).build();
      try (var docker = DockerClientImpl.getInstance(config, http)) {
        RetryTest.deploy(docker);
      }
    };
    var report = Assertions.assertThrows(AssertionError.class, () -> sweep.assertHolds(deploy));   // your test would only call assertHolds
    Assertions.assertTrue(report.getMessage().contains("more than once"), report.getMessage());
  }
}
