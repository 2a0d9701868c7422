package dev.swarmsim.server.saved;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.TreeJson;
import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.simulator.engine.imported.SwarmFile;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A saved scenario has no private value. In these requests, each % becomes a random marker. */
class SavedPrivacyTest {
  private static final long SEED = Long.getLong("swarmsim.seed", 42);
  private static final long PAUSE = 10 * TypedSession.SECOND;
  private static final String CORE = "/api/v1/namespaces/default/";
  private static final String DEPLOYMENTS = "/apis/apps/v1/namespaces/default/deployments";
  private static final String SERVICE =
      """
      Name: web
      Labels: {a: %}
      TaskTemplate:
        LogDriver: {Name: json-file, Options: {tag: %, max-size: 1m}}
        Networks: [{Target: net, DriverOpts: {a: %}}]
        ContainerSpec:
          Image: app
          Env: [A=%, "B: %", "C=https://%@host/%"]
          Command: [sh, -c]
          Args: ["echo % >/tmp/%; % -% # %"]
          Labels: {a: %}
          Healthcheck: {Test: [CMD-SHELL, "check -p%"], Interval: 1000000000}
          Mounts:
          - {Type: volume, Target: /a, VolumeOptions: {Labels: {a: %}, DriverConfig: {Options: {type: nfs, o: %, device: %}}}}
      """;
  private static final String DEPLOYMENT =
      """
      metadata: {name: web, annotations: {a: %}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}, annotations: {a: %}}
          spec:
            initContainers: [{name: init, image: busybox, command: [chown, %]}]
            containers:
            - name: web
              image: app
              command: [%]
              args: [--a=%, %]
              env: [{name: A, value: %}]
              lifecycle: {preStop: {exec: {command: [echo, %]}}}
              readinessProbe: {httpGet: {port: 80, path: "/?%", httpHeaders: [{name: A, value: %}]}}
      """;

  private final List<String> markers = new ArrayList<>();
  private SplittableRandom random;
  private TypedSession session;

  static LongStream seeds() {
    return LongStream.range(SEED, SEED + 5);
  }

  private void open(String cluster, long seed) throws ScenarioException {
    random = new SplittableRandom(seed);
    session = new TypedSession(cluster, seed);
  }

  private String marker() {
    markers.add("z" + Long.toString(random.nextLong(1L << 26, 1L << random.nextInt(27, 63)), 36));
    return markers.getLast();
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }

  private void send(String type, String path, String yaml) {
    String body =
        TreeJson.of(
            ManifestYaml.read(Pattern.compile("%").matcher(yaml).replaceAll(_ -> marker())));
    var request =
        new HttpRequest(
            type.equals("json") ? "POST" : "PATCH",
            path,
            Map.of(),
            Map.of("content-type", "application/" + type),
            body);
    var response =
        session
            .world
            .endpoint(path.startsWith("/api") ? "kube-apiserver cp1" : "engine m1")
            .handle(request);
    session.world.cluster().runFor(PAUSE);
    assertTrue(response.join().status() < 300, response.join().toString());
  }

  private void create(String path, String yaml) {
    send("json", path, yaml);
  }

  /** Checks the file and the text of a link, and returns the file. */
  private String assertHidden() throws ScenarioException {
    String whole = session.save(true).text();
    String file = session.save(false).text();
    var replay = new SessionScenario();
    session.world.replay().join().accept(replay);
    String both = file + replay.saveExactly(TypedSession.PARSER, false).text();
    for (String marker : markers) {
      assertTrue(whole.contains(marker) || whole.contains(base64(marker)), marker + "\n" + whole);
      assertFalse(both.contains(marker) || both.contains(base64(marker)), marker + "\n" + file);
    }
    ScenarioSpec saved = TypedSession.PARSER.read("saved", file);
    assertEquals(
        TypedSession.PARSER.read("whole", whole).steps().size(), saved.steps().size(), file);
    assertTrue(ScenarioRunner.run(saved, RunOptions.DEFAULT).held(), file);
    return file;
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void noPrivateFieldOfAStackIsSaved(long seed) throws ScenarioException {
    open(TypedSession.SWARM, seed);
    create("/networks/create", "{Name: net, Driver: overlay, Labels: {a: %}, Options: {a: %}}");
    create(
        "/volumes/create", "{Name: vv, Labels: {a: %}, DriverOpts: {type: nfs, o: %, device: %}}");
    create("/configs/create", "{Name: c, Labels: {a: %}, Data: " + base64(marker()) + "}");
    create("/secrets/create", "{Name: s, Labels: {a: %}, Data: " + base64(marker()) + "}");
    create("/services/create", SERVICE);
    session.type("docker pull nginx", PAUSE);
    create(
        "/containers/create",
        "{Image: nginx, Entrypoint: [%], Cmd: [%], Env: [A=%], HostConfig: {LogConfig: {Type:"
            + " json-file, Config: {tag: %}}}}");

    assertTrue(assertHidden().contains("running(web) == 1"));
  }

  @Tag("slow")
  @ParameterizedTest
  @MethodSource("seeds")
  void noPrivateFieldOfAManifestIsSaved(long seed) throws ScenarioException {
    open(TypedSession.KUBERNETES, seed);
    create(DEPLOYMENTS, DEPLOYMENT);
    send(
        "strategic-merge-patch+json",
        DEPLOYMENTS + "/web",
        "{metadata: {annotations: {a: null}}, spec: {unknown: %, template: {spec: {containers:"
            + " [{name: web, command: null, args: [%]}]}}}}");
    send(
        "json-patch+json",
        DEPLOYMENTS + "/web",
        "[{op: add, path: /spec/template/spec/containers/0/args/-, value: %}, {op: add, path:"
            + " /metadata/annotations/b, value: %}]");
    create(
        CORE + "configmaps",
        "{metadata: {name: c}, data: {a: %}, binaryData: {b: " + base64(marker()) + "}}");
    send("json-patch+json", CORE + "configmaps/c", "[{op: add, path: /data/0, value: %}]");
    create(
        CORE + "secrets",
        "{metadata: {name: s, annotations: {a: %}}, type: kubernetes.io/dockercfg, stringData:"
            + " {.dockercfg: '{\"%\": {}}'}}");
    create(
        "/apis/storage.k8s.io/v1/storageclasses",
        "{metadata: {name: s}, provisioner: a, parameters: {a: %}, mountOptions: [%]}");
    create(
        "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations",
        "{metadata: {name: w}, webhooks: [{name: a.b.dev, sideEffects: None,"
            + " admissionReviewVersions: [v1], clientConfig: {url: 'https://a/%'}}]}");
    create(
        "/apis/apiextensions.k8s.io/v1/customresourcedefinitions",
        """
        metadata: {name: shops.a.dev}
        spec:
          group: a.dev
          scope: Cluster
          names: {kind: Shop, plural: shops}
          versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, properties: {a: {type: string, pattern: ^z, default: %}}}}
        """);
    create(
        "/apis/a.dev/v1/shops",
        "{apiVersion: a.dev/v1, kind: Shop, metadata: {name: a, annotations: {a: %}}, a: %}");

    assertTrue(assertHidden().contains("running(web) == 1"));
  }

  @Test
  void scenarioThatIsOnlyRunKeepsAllButPasswords() throws ScenarioException {
    open(TypedSession.SWARM, SEED);
    create(
        "/services/create",
        "{Name: a, TaskTemplate: {ContainerSpec: {Image: app, Env: [N=3, PASS=%]}}}");
    var replay = new SessionScenario();
    replay.keepValuesOfClients();
    session.world.replay().join().accept(replay);

    assertTrue(replay.save(TypedSession.PARSER, false).text().contains("N=3 --env PASS=hidden-1"));
  }

  @Test
  void importWithValuesLosesThem() throws IOException, ScenarioException {
    SwarmFile shop = SwarmFile.parse(Files.readString(Path.of("../docs/examples/shop.swarm")));
    var objects = shop.objects().toBuilder();
    objects.getServicesBuilder(0).getSpecBuilder().getAnnotationsBuilder().putLabels("a", "hunter");
    SwarmFile file = SwarmFile.of(shop.capture().with(objects.build(), List.of()));
    session = new TypedSession(SEED, ScenarioWriter.write(file.spec("shop")));

    for (boolean withSecrets : List.of(false, true)) {
      ScenarioSpec saved = TypedSession.PARSER.read("saved", session.save(withSecrets).text());
      assertEquals(withSecrets, saved.cluster().imported().orElseThrow().text().contains("hunter"));
    }
  }

  @Test
  void hiddenValueIsHiddenInEarlierAndTypedCommands() throws ScenarioException {
    open(TypedSession.SWARM, SEED);
    markers.addAll(List.of("Tr0ub", "cookie-4711"));
    session.type(
        "docker service create -d --name a -e MODE=blue -e B=cookie-4711 app \"-pTr0ub'\\\"4\"",
        PAUSE);
    create(
        "/services/create",
        "{Name: b, TaskTemplate: {ContainerSpec: {Image: app, Hostname: cookie-4711, Env:"
            + " [A=cookie-4711, B=blue, DB_PASSWORD=Tr0ub'\"4]}}}");

    assertTrue(assertHidden().contains("MODE=blue"));
  }

  @Test
  void passwordThatTheRunNeedsElsewhereIsAnnounced() throws ScenarioException {
    open(TypedSession.SWARM, SEED);
    markers.add("hunter");
    session.type(
        "docker service create -d --name db --mode global -e A_PASS=postgres -e B_PASS=global -e"
            + " C_PASS=hunter postgres -phunter",
        PAUSE);

    assertTrue(assertHidden().contains("kept: 2 private values whose text is also"));
  }

  @Test
  void commandOfAClientStillEndsItsContainer() throws ScenarioException {
    open(TypedSession.SWARM, SEED);
    create(
        "/services/create",
        "{Name: once, TaskTemplate: {RestartPolicy: {Condition: none}, ContainerSpec: {Image:"
            + " alpine, Args: [sh, -c, 'echo %; exit 1']}}}");

    assertTrue(assertHidden().contains("running(once) == 0"));
  }
}
