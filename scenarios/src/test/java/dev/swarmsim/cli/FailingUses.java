package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.CliContext;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.cli.text.LineFeedWriter;
import dev.swarmsim.simulator.scenario.commandline.DockerCommandLine;
import dev.swarmsim.testkit.ClientSweep;
import dev.swarmsim.testkit.ServedCluster;
import dev.swarmsim.testkit.SimulatedKubernetes;
import dev.swarmsim.testkit.SimulatedSwarm;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The program of {@link PlantedSecretsTest}: it uses each command and the testkit with planted
 * secrets, so that they fail where they can. Recordings that it asks for go to {@code ../asked}.
 */
final class FailingUses {
  private static final String STACK =
      """
      services:
        web:
          image: nginx
          env_file: web.env
          environment:
            DB_PASSWORD: Planted7environment
            stripe: Planted7unnamed
            STRIPE_SK: ${STRIPE_SK:-Planted7default}
          command: [serve, Planted7word]
          labels: ["traefik.http.middlewares.a.basicauth.users=me:$$apr1$$Planted7hash"]
          healthcheck:
            test: >-
              mysqladmin ping -pPlanted7mysql || curl -u me:Planted7curl localhost
              || curl -H 'Authorization: Bearer Planted7header' localhost || true
          secrets: [login]
      secrets:
        login: {file: ./login.txt}
      """;

  private static final String MANIFEST =
      """
      apiVersion: v1
      kind: Secret
      metadata: {name: db}
      data: {first: %s}
      stringData: {second: Planted7string}
      ---
      apiVersion: apps/v1
      kind: Deployment
      metadata: {name: web, annotations: {hook: Planted7annotation}}
      spec:
        selector: {matchLabels: {app: web}}
        template:
          metadata: {labels: {app: web}}
          spec:
            containers:
              - name: web
                image: nginx
                env:
                  - {name: API_TOKEN, value: Planted7pod}
                  - {name: SENTRY, value: Planted7podunnamed}
                readinessProbe:
                  httpGet:
                    port: 80
                    httpHeaders: [{name: Authorization, value: Bearer Planted7probe}]
      """
          .formatted(base64("Planted7data"));

  private static final String SWARM =
      """
      scenario: 1
      name: shop
      cluster: {managers: 1, workers: 1}
      steps:
        - {at: 2s, docker: stack deploy -c stack.yml shop}
        - {at: 3s, docker: secret create one - <<< Planted7input}
        - {at: 4s, docker: login -u ci -p Planted7login}
        - {at: 5s, docker: service create -d --name api -e API_KEY=Planted7option nginx}
        - {at: 6s, shell: echo Planted7pipe | docker secret create two -}
        - {at: 7s, shell: printf Planted7written > three; docker secret create three three}
        - {at: 8s, docker: stack deploy -c broken.yml other, may-fail: true}
        - {at: 20s, docker: service inspect shop_web, shows: no such text}
      """;

  private static final String KUBERNETES =
      """
      scenario: 1
      name: pods
      cluster: {orchestrator: kubernetes, control-planes: 1, workers: 1}
      steps:
        - {at: 20s, kubectl: apply -f web.yaml}
        - {at: 21s, kubectl: create secret generic one --from-literal=a=Planted7literal}
        - {at: 22s, kubectl: create secret generic two --from-file=login.txt}
        - {at: 30s, kubectl: "get secrets,deployments -o yaml", shows: no such text}
      """;

  /** Fails after a kill, because the secret then exists. */
  private static final String SCRIPT =
      """
      set -ex
      echo Planted7swept | docker secret create one -
      docker service create -d --name web -e "TOKEN=$DEPLOY_TOKEN" nginx
      """;

  private static final String SERVE = "serve --port 0 --control-port 0 --speed 20 ";

  /** Each line has the exit code and the command. These use the served swarm. */
  private static final String WHILE_SERVED =
      """
      0 docker --control CONTROL secret create typed -
      0 docker --control CONTROL service create -d --name api -e API_KEY=Planted7served nginx
      1 docker --control CONTROL login -u ci -p Planted7registry localhost:5000
      0 import -H ENGINE -o ../asked/shop.swarm
      0 import -H ENGINE --earlier ../asked/shop.swarm -o ../asked/later.swarm
      0 import -H ENGINE --with-values -o ../asked/values.swarm
      0 fault --control CONTROL crash w1
      0 live --control CONTROL explain api
      """;

  private static final String WHILE_KUBERNETES_IS_SERVED =
      """
      0 kubectl --control CONTROL apply -f ../input/web.yaml
      0 kubectl --control CONTROL create secret generic one --from-literal=a=Planted7literal
      0 import --kubeconfig ../input/kubeconfig -o ../asked/web.cluster
      """;

  private static final String OFFLINE =
      """
      1 run ../input/shop.yaml
      1 run ../input/pods.yaml
      1 run ../input/copy.yaml
      1 run ../input/shop.yaml --record ../asked/run
      1 run ../input/shop.yaml ../input/copy.yaml --record ../asked/runs
      0 replay swarmsim-failures/shop-seed-42
      0 replay swarmsim-failures/pods-seed-42
      1 report swarmsim-failures/shop-seed-42
      0 explain ../input/shop.yaml
      0 inspect ../input/shop.yaml --at 20s
      2 step ../input/shop.yaml
      1 shrink ../input/shop.yaml --wall 1s -o ../asked/small.yaml
      1 cause ../input/shop.yaml --rolls 1 --points 2
      0 compare ../input/shop.yaml
      0 validate ../input/shop.yaml
      1 fuzz ../input/shop.yaml ../input/pods.yaml ../input/copy.yaml --seeds 0..1 --out campaign
      1 sweep ../input/empty.yaml --in-place --script --trial 'kill *' -- sh ../input/deploy.sh
      0 check ../asked/shop.swarm -c ../input/stack.yml shop
      7 plan -c ../input/stack.yml shop --on ../asked/shop.swarm --save-run ../asked/plan.yaml
      7 plan -f ../input/web.yaml --on ../asked/web.cluster
      0 diff ../asked/shop.swarm ../asked/later.swarm
      9 survive ../asked/values.swarm
      9 safe ../asked/values.swarm m1
      9 reboots ../asked/values.swarm
      0 rebalance ../asked/values.swarm
      7 recover ../asked/values.swarm --down m1
      3 demo ../input/shop.yaml
      3 lesson ../input/shop.yaml -o lesson.html
      2 quorum Planted7argument
      2 raft-node --id Planted7argument
      2 raft-client put password Planted7argument
      2 wal ../input
      2 list Planted7argument
      2 completion Planted7argument
      2 version Planted7argument
      2 help Planted7argument
      """;

  private FailingUses() {}

  static SortedSet<String> commands() {
    var commands = new TreeSet<String>();
    ("0 " + SERVE + "\n" + WHILE_SERVED + WHILE_KUBERNETES_IS_SERVED + OFFLINE)
        .lines()
        .forEach(line -> commands.add(line.split(" ", 3)[1]));
    return commands;
  }

  public static void main(String[] arguments) throws Exception {
    writeInput();
    serve("--managers 1 --workers 1", WHILE_SERVED);
    serve("--managers 1 --workers 1 --record ../asked/session", "");
    serve("--control-planes 1 --kubeconfig ../input/kubeconfig", WHILE_KUBERNETES_IS_SERVED);
    typeAll(OFFLINE);
    failTests();
  }

  private static void writeInput() throws IOException {
    String header = "scenario: 1\nname: copy\n";
    Map<String, String> files =
        Map.of(
            "stack.yml",
            STACK,
            "broken.yml",
            "services:\n  a:\n    environment:\n      SK: Planted7broken\n     b: [\n",
            "web.env",
            "SMTP_PASSWORD=Planted7file\nMAILER=Planted7fileunnamed\n",
            "login.txt",
            "Planted7secret\n",
            "web.yaml",
            MANIFEST,
            "shop.yaml",
            SWARM,
            "pods.yaml",
            KUBERNETES,
            "deploy.sh",
            SCRIPT,
            "empty.yaml",
            header + "cluster: {managers: 1}\n",
            "copy.yaml",
            header
                + "cluster: {from: ../asked/values.swarm}\n"
                + "steps: [{at: 5s, docker: service inspect api, shows: no such text}]\n");
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(Path.of("../input", file.getKey()), file.getValue());
    }
  }

  private static void serve(String options, String lines) throws Exception {
    var ready = new CompletableFuture<String>();
    var stop = new AtomicBoolean();
    var output =
        new StringWriter() {
          @Override
          public void flush() {
            if (toString().contains("press Ctrl-C")) {
              ready.complete(toString());
            }
          }
        };
    Thread server =
        Thread.ofPlatform()
            .start(() -> {
              type(SERVE + options, output, stop::get);
              ready.completeExceptionally(new AssertionError(output));
            });
    try {
      use(ready.get(), lines);
    } finally {
      stop.set(true);
      server.join();
    }
  }

  private static void use(String greeting, String lines) throws Exception {
    String control = find("page: +http://([\\d.:]+)", greeting);
    String engine = find("DOCKER_HOST=(\\S+)|\\z", greeting);
    if (engine != null) {
      deploy(engine);
      post("http://" + control + "/shell", "echo Planted7terminal | docker secret create line -");
    }
    typeAll(lines.replace("CONTROL", control).replace("ENGINE", String.valueOf(engine)));
    keepAsAfterKill(Path.of(find("record: +(\\S+)", greeting)));
  }

  private static void keepAsAfterKill(Path session) throws IOException {
    if (session.isAbsolute()) {
      Files.copy(session.resolve("session.jsonl"), Path.of(session.getFileName() + ".jsonl"));
    }
  }

  private static void failTests() {
    assertThrows(
        AssertionError.class,
        () -> {
          SimulatedSwarm swarm = SimulatedSwarm.of(1, 1).start();
          swarm.docker("secret create one - <<< Planted7test");
          swarm.docker("service create -d --name web -e DB_PASSWORD=Planted7testoption nginx");
          swarm.expect("leaders == 2");
        });
    assertThrows(
        AssertionError.class,
        () -> {
          SimulatedKubernetes cluster = SimulatedKubernetes.of(1, 1).start();
          cluster.kubectl("create secret generic one --from-literal=a=Planted7testliteral");
          cluster.expect("leaders == 2");
        });
    assertThrows(
        AssertionError.class,
        () -> {
          try (ServedCluster cluster = SimulatedSwarm.of(1, 1).serve()) {
            deploy(cluster.dockerHost());
            cluster.docker("secret create typed - <<< Planted7test");
            cluster.client().loseResponse("DELETE /secrets/none");
          }
        });
    assertThrows(
        AssertionError.class,
        () ->
            ClientSweep.of("scenario: 1\nname: one\ncluster: {managers: 1}\n")
                .script()
                .trial("kill *")
                .assertHolds(target -> deploy(target.dockerHost())));
  }

  /** Acts as a real client. */
  private static void deploy(String dockerHost) throws IOException, InterruptedException {
    String engine = dockerHost.replace("tcp:", "http:");
    post(
        engine + "/secrets/create",
        "{\"Name\": \"real\", \"Data\": \"%s\"}".formatted(base64("Planted7client")));
    post(
        engine + "/configs/create",
        "{\"Name\": \"real\", \"Data\": \"%s\"}".formatted(base64("password=Planted7config\n")));
    post(
        engine + "/services/create",
        """
        {"Name": "real", "TaskTemplate": {"ContainerSpec": {"Image": "nginx",
          "Labels": {"a": "Planted7clientlabel"}, "Args": ["serve", "Planted7clientword"],
          "Env": ["DB_PASSWORD=Planted7clientvariable", "dsn=Planted7clientunnamed"]}}}
        """);
  }

  private static void post(String url, String body) throws IOException, InterruptedException {
    try (var client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      HttpResponse<String> response =
          client.send(
              HttpRequest.newBuilder(URI.create(url))
                  .header("Content-Type", "application/json")
                  .POST(HttpRequest.BodyPublishers.ofString(body))
                  .build(),
              HttpResponse.BodyHandlers.ofString());
      assertTrue(response.statusCode() < 300, response.body());
    }
  }

  private static void typeAll(String lines) {
    assertAll(lines.lines().map(line -> () -> assertExitCode(line)));
  }

  private static void assertExitCode(String line) {
    var output = new StringWriter();
    int exitCode = type(line.substring(2), output, () -> false);
    assertEquals(line, exitCode + line.substring(1), output.toString());
  }

  private static int type(String line, StringWriter output, BooleanSupplier interrupted) {
    var context =
        new CliContext(
            new TreeMap<>(System.getenv()),
            false,
            false,
            false,
            new ByteArrayInputStream("Planted7typed\n".getBytes(StandardCharsets.UTF_8)),
            interrupted,
            "swarmsim");
    return new Swarmsim(new WorldSimulator(), context)
        .execute(
            new LineFeedWriter(output),
            new LineFeedWriter(output),
            DockerCommandLine.parse(line).toArray(String[]::new));
  }

  private static String find(String pattern, String text) {
    Matcher found = Pattern.compile(pattern).matcher(text);
    assertTrue(found.find(), text);
    return found.group(1);
  }

  private static String base64(String text) {
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
  }
}
