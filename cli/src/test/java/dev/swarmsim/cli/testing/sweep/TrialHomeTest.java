package dev.swarmsim.cli.testing.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.sun.net.httpserver.HttpServer;
import dev.swarmsim.cli.TestTerminal;
import dev.swarmsim.cli.command.WorldSimulator;
import dev.swarmsim.server.kube.Kubeconfig;
import dev.swarmsim.sweep.SweepException;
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
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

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
  void pluginOfDockerRunsByALinkToIt() throws IOException {
    Path plugin = write(".docker/cli-plugins/docker-compose", "echo composed");
    assertTrue(plugin.toFile().setExecutable(true));
    Path link = Files.createSymbolicLink(directory.resolve("docker-compose"), plugin);

    String report = sweep("{managers: 1}", "\"$0\"", link.toString());

    assertTrue(report.contains("composed"), report);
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
        "--file=/run/home/.kube/config",
        trial.redirect("--file=" + home + "/.kube/config", directory));
    assertEquals("/run/home/.kube/config", trial.redirect(other.toString(), directory));
    assertEquals(home + "/.kubebuilder", trial.redirect(home + "/.kubebuilder", directory));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          ~/kc                       | /run/home/.kube/config
          --kubeconfig=~/kd/config   | --kubeconfig=/run/home/.kube/config
          ~/project/kc:/usr/bin      | /run/home/.kube/config:/usr/bin
          cat "../.kube/config" ./kc | cat "/run/home/.kube/config" /run/home/.kube/config
          ~/project/ a/b kc ./       | ~/project/ a/b kc ./
          https://example.com/kc     | https://example.com/kc
          """)
  void linksAndRelativePathsLeadIntoTheRun(String given, String expected) throws IOException {
    write(".kube/config", "production");
    Path project = Files.createDirectory(home.resolve("project"));
    Files.createSymbolicLink(home.resolve("kc"), Path.of(".kube/config"));
    Files.createSymbolicLink(home.resolve("kd"), Path.of(".kube"));
    Files.createSymbolicLink(project.resolve("kc"), Path.of("../kc"));
    var trial = new TrialHome(Map.of("HOME", home.toString()), Path.of("/run"));

    assertEquals(
        expected.replace("~", home.toString()),
        trial.redirect(given.replace("~", home.toString()), project));
  }

  @Test
  void sweepInPlaceRejectsARelativeLinkToTheKubeconfig() throws IOException {
    Path project = Files.createDirectory(home.resolve("project")).toRealPath();
    Files.createSymbolicLink(project.resolve("kc"), write(".kube/config", "production"));
    Files.writeString(project.resolve("named.sh"), "kubectl --kubeconfig=kc apply -f .");
    Files.writeString(project.resolve("usual.sh"), "kubectl --kubeconfig=$KUBECONFIG apply -f .");
    CopyOptions options = CommandLine.populateCommand(new CopyOptions(), "--in-place");
    Map<String, String> user = Map.of("HOME", home.toString(), "KUBECONFIG", "kc");

    options.open(project, List.of("./usual.sh"), user, directory, 1).close();
    SweepException error =
        assertThrows(
            SweepException.class,
            () -> options.open(project, List.of("./named.sh"), user, directory, 1));

    assertTrue(error.getMessage().contains(project + "/kc would lead"), error.getMessage());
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
