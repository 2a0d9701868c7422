import dev.swarmsim.simulator.scenario.Orchestrator;
import dev.swarmsim.testkit.Served;
import dev.swarmsim.testkit.ServedCluster;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.apps.DeploymentBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

@Served(Orchestrator.KUBERNETES)
class ControllerTest {
  static final String DEFINITION = """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: websites.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {plural: websites, kind: Website}
        versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
      """;

  final AtomicInteger errors = new AtomicInteger();

  void reconcile(KubernetesClient client, GenericKubernetesResource site) {
    String name = site.getMetadata().getName();
    try {
      client.resource(new DeploymentBuilder().withNewMetadata().withName(name).withNamespace("default").endMetadata()
          .withNewSpec().withReplicas(site.<Integer>get("spec", "replicas")).withNewSelector().addToMatchLabels("app", name).endSelector()
          .withNewTemplate().withNewMetadata().addToLabels("app", name).endMetadata()
          .withNewSpec().addNewContainer().withName("web").withImage("nginx").endContainer().endSpec()
          .endTemplate().endSpec().build()).serverSideApply();
    } catch (KubernetesClientException failed) {
      errors.incrementAndGet();
    }
  }

  @Test
  void controllerSurvivesTheLossOfQuorum(ServedCluster cluster) {
    Config config = Config.fromKubeconfig(cluster.kubeconfig().toFile());
    config.setRequestRetryBackoffLimit(0);
    try (var client = new KubernetesClientBuilder().withConfig(config).build(); var loop = Executors.newSingleThreadScheduledExecutor()) {
      client.resource(DEFINITION).create();
      var websites = client.genericKubernetesResources("example.com/v1", "Website").inNamespace("default");
      var informer = websites.inform();
      loop.scheduleWithFixedDelay(() -> informer.getStore().list().forEach(site -> reconcile(client, site)), 0, 200, TimeUnit.MILLISECONDS);

      cluster.speed(10);
      client.resource("apiVersion: example.com/v1\nkind: Website\nmetadata: {name: shop, namespace: default}\nspec: {replicas: 2}").create();
      cluster.await(Duration.ofSeconds(60), "running(shop) == 2");

      cluster.inject("{crash: [cp2, cp3]}").await(Duration.ofSeconds(60), () -> errors.get() > 0);
      cluster.client().resetStreams("GET /websites");
      cluster.heal().runFor(Duration.ofSeconds(30));

      client.resource("apiVersion: example.com/v1\nkind: Website\nmetadata: {name: blog, namespace: default}\nspec: {replicas: 3}").create();
      cluster.await(Duration.ofSeconds(60), "running(shop) == 2 and running(blog) == 3");
    }
  }
}
