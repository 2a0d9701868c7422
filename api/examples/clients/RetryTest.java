import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.ContainerSpec;
import com.github.dockerjava.api.model.ServiceSpec;
import com.github.dockerjava.api.model.TaskSpec;
import com.github.dockerjava.core.DefaultDockerClientConfig;
import com.github.dockerjava.core.DockerClientImpl;
import com.github.dockerjava.zerodep.ZerodepDockerHttpClient;
import dev.swarmsim.testkit.Served;
import dev.swarmsim.testkit.ServedCluster;
import java.io.IOException;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;

@Served
class RetryTest {
  static void deploy(DockerClient docker) {
    var spec = new ServiceSpec().withTaskTemplate(new TaskSpec().withContainerSpec(new ContainerSpec().withImage("nginx")));
    try {
      docker.createServiceCmd(spec).exec();
    } catch (RuntimeException lost) {
      docker.createServiceCmd(spec).exec();
    }
  }

  @Test
  void blindRetryCreatesTheServiceTwice(ServedCluster cluster) throws IOException {
    var config = DefaultDockerClientConfig.createDefaultConfigBuilder().withDockerHost(cluster.dockerHost()).withDockerTlsVerify(false).build();
    var http = new ZerodepDockerHttpClient.Builder().dockerHost(config.getDockerHost()).build();
    try (DockerClient docker = DockerClientImpl.getInstance(config, http)) {
      cluster.client().loseResponse("POST /services/create");
      deploy(docker);
    }
    Assertions.assertEquals(2, cluster.docker("service ls -q").lines().count());   // your test would expect 1
  }
}
