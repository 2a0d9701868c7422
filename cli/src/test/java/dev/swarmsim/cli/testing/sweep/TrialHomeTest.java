package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.server.kube.Kubeconfig;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class TrialHomeTest {
  @TempDir private Path directory;
  private Path home;
  private final TestTerminal shell =
      new TestTerminal(new WorldSimulator()).with("PATH", System.getenv("PATH"));

  @BeforeEach
  void createHome() throws IOException {
    home = Files.createDirectory(directory.resolve("a user"));
    shell.with("HOME", home.toString());
  }

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(home.resolve(name).getParent());
    return Files.writeString(home.resolve(name), text);
  }

  /** Runs a script once, without a fault, and returns a report that has its output. */
  private String sweep(String cluster, String script, String argument) throws IOException {
    Path scenario =
        Files.writeString(
            directory.resolve("one.yaml"), "scenario: 1\nname: one\ncluster: " + cluster + "\n");
    return shell
        .type(
            "sweep",
            scenario.toString(),
            "--out=" + directory,
            "--in-place",
            "--script",
            "--",
            "sh",
            "-c",
            script + "; exit 3",
            argument)
        .err();
  }

  private String sweep(String script) throws IOException {
    return sweep("{managers: 1}", script, "sh");
  }

  private static void assumeInstalled(String program) throws IOException, InterruptedException {
    assumeTrue(
        new ProcessBuilder("sh", "-c", "command -v " + program).start().waitFor() == 0,
        program + " is not installed");
  }

  @Test
  void cachesAndSettingsAreReachedAndOutliveTheRun() throws IOException {
    Path cached = write(".m2/repository/a.jar", "cached ");
    write(".config/helm/repositories.yaml", "charts ");
    write(".gitconfig", "identity");

    String report =
        sweep("cd; cat .m2/*/a.jar .config/helm/* .gitconfig; touch .m2/b.jar only-this-run");

    assertTrue(report.contains("cached charts identity"), report);
    assertTrue(Files.exists(cached) && Files.exists(home.resolve(".m2/b.jar")));
    assertFalse(Files.exists(home.resolve("only-this-run")));
  }

  @Test
  void programsOfDockerDesktopStayOnThePath() throws IOException {
    assertTrue(write(".docker/bin/helper", "echo helped").toFile().setExecutable(true));
    shell.with("PATH", home + "/.docker/bin:" + System.getenv("PATH"));

    String report = sweep("helper");

    assertTrue(report.contains("helped"), report);
  }

  @Test
  void filesThatNameTheUsersClustersAreAbsent() throws IOException {
    for (String name :
        List.of(".kube/config", ".kube/eu", ".docker/contexts/eu", ".testcontainers.properties")) {
      write(name, "production");
    }
    Files.createSymbolicLink(home.resolve("shortcut"), Path.of(".kube/config"));

    String report = sweep("echo found $(grep -Rl production \"$HOME\" | wc -l)");

    assertTrue(report.contains("found 0"), report);
  }

  @Test
  void expandedPathsOfTheClientsLeadIntoTheRun() throws IOException {
    Path other = write("eu.yaml", "");
    var trial =
        new TrialHome(
            Map.of("HOME", home.toString(), "KUBECONFIG", other.toString()), Path.of("/run"));

    assertEquals(
        "--file=/run/home/.kube/config", trial.redirect("--file=" + home + "/.kube/config"));
    assertEquals("/run/home/.kube/config", trial.redirect(other.toString()));
    assertEquals(home + "/.kubebuilder", trial.redirect(home + "/.kubebuilder"));
  }

  @Test
  void toolThatStoresItsPathGetsTheLastingOne() throws IOException {
    write("go/pkg/a", "");
    write(".cargo/a", "");
    shell.with("CARGO_HOME", "/chosen");

    String report = sweep("echo \"$GOPATH,$CARGO_HOME,$PYENV_ROOT.\"");

    assertTrue(report.contains(home + "/go,/chosen,."), report);
  }

  @Test
  @Tag("slow")
  void javaHasTheSameHomeAsTheShell() throws IOException {
    String report =
        sweep(
            "{managers: 1}",
            "\"$0\" -XshowSettings:properties -version 2>&1 | grep -c \"user.home = $HOME$\""
                + " | sed 's/^/found /'",
            Path.of(System.getProperty("java.home"), "bin", "java").toString());

    assertTrue(report.contains("found 1"), report);
  }

  @Test
  @Tag("slow")
  void dockerFindsTheSimulationByItsFilesAlone() throws Exception {
    assumeInstalled("docker");

    String report =
        sweep(
            "unset DOCKER_HOST DOCKER_CONFIG; docker context show | grep -qx swarmsim &&"
                + " docker node ls --format 'node {{.Hostname}}'");

    assertTrue(report.contains("node m1"), report);
  }

  @Test
  @Tag("slow")
  void usersKubeconfigLeadsToTheSimulation() throws Exception {
    assumeInstalled("kubectl");
    var requests = new CopyOnWriteArrayList<String>();
    HttpServer own =
        HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    own.createContext(
        "/",
        exchange -> {
          requests.add(exchange.getRequestURI().toString());
          exchange.sendResponseHeaders(404, -1);
        });
    own.start();
    try {
      Path config = Files.createDirectory(home.resolve(".kube")).resolve("config");
      Kubeconfig.write(
          config, new TreeMap<>(Map.of("own", "http://127.0.0.1:" + own.getAddress().getPort())));
      Files.writeString(config, Files.readString(config).replace("https:", "http:"));

      String report =
          sweep(
              "{orchestrator: kubernetes, control-planes: 1, workers: 1}",
              "echo $(kubectl --kubeconfig ~/.kube/config get node cp1 -o name)"
                  + " $(kubectl --kubeconfig \"$0\" get node w1 -o name)",
              config.toString());

      assertEquals(List.of(), requests);
      assertTrue(report.contains("node/cp1 node/w1"), report);
    } finally {
      own.stop(0);
    }
  }
}
