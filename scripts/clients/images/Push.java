import com.github.dockerjava.api.DockerClient;
import com.github.dockerjava.api.model.AuthConfig;
import java.io.File;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.testcontainers.DockerClientFactory;
import org.testcontainers.containers.GenericContainer;
import org.testcontainers.containers.wait.strategy.Wait;
import org.testcontainers.images.builder.ImageFromDockerfile;
import org.testcontainers.images.builder.Transferable;

/** Builds and pushes with docker-java and Testcontainers. Started by run.sh. */
public class Push {
  public static void main(String[] args) throws InterruptedException {
    DockerClient docker = DockerClientFactory.instance().client();
    docker
        .buildImageCmd(new File("app"))
        .withTags(Set.of("m1:5000/docker-java:1"))
        .withBuildArg("CLIENT", "docker-java")
        .start()
        .awaitImageId();

    var image =
        new ImageFromDockerfile("m1:5000/testcontainers:1", false)
            .withFileFromPath(".", Path.of("app"))
            .withBuildArg("CLIENT", "testcontainers");
    try (var web = new GenericContainer<>(image)) {
      web.withExposedPorts(80)
          .withCopyToContainer(Transferable.of("copied"), "/usr/share/nginx/html/more")
          .waitingFor(Wait.forHttp("/more").forResponsePredicate("copied"::equals))
          .start();
    }

    var login = new AuthConfig().withUsername("ci").withPassword("secret");
    for (String name : List.of("m1:5000/docker-java:1", "m1:5000/testcontainers:1")) {
      docker.pushImageCmd(name).withAuthConfig(login).start().awaitCompletion();
    }
  }
}
