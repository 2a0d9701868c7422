package dev.swarmsim.simulator.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.machine.CommandClient.Result;
import dev.swarmsim.simulator.run.RunOptions;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.run.terminal.TerminalLine;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What the clients report beside their output: gaps, and rejections. */
class ClientGapsTest {
  private WorldStage stage;

  @BeforeEach
  void formCluster() throws ScenarioException {
    String scenario =
        "{scenario: 1, name: s, cluster: {orchestrator: kubernetes, managers: 1, workers: 1,"
            + " static-pods: true}}";
    stage = KubeRun.open(KubeRun.READER.read("s", scenario), RunOptions.DEFAULT);
  }

  private Result run(String text) {
    CompletableFuture<Result> result =
        stage.commands().type("cp1", text, TerminalLine.Listener.NONE).result();
    assertTrue(stage.await(result, 10 * Times.MINUTE), text);
    return result.join();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcdctl endpoint status -w fields                       | the output format "fields"
          etcdctl --user root:x member list                       | the flag --user
          etcdctl get --count-only /                              | the flag --count-only
          etcdctl put --prev-kv a b                               | etcdctl put
          etcdctl mem list                                        | etcdctl mem list
          crictl --debug ps                                       | the option --debug
          crictl ps -av                                           | the option -v
          crictl ps -id a                                         | the option -i
          crictl logs --tail -1 --previous a                      | the option --previous
          journalctl -xb                                          | the option -b
          journalctl --unt=today                                  | the option --unt
          etcdutl snapshot restore --wal-dir w a.db               | the flag --wal-dir
          etcd --snapshot-count 5                                 | the flag --snapshot-count
          kubeadm reset phase remove-etcd-member                  | kubeadm reset phase
          kubeadm init --pod-network-cidr 10.0.0.0/16             | kubeadm init
          kubeadm version -o short                                | the flag -o
          kubectl top nodes                                       | the command `top`
          kubectl -A get pods                                     | the flag -A
          kubectl apply --server-side -f a.yaml                   | the flag --server-side
          kubectl apply -f https://example.com/a.yaml             | no internet
          kubectl create cronjob a --image a --schedule "@every 1h" | @every
          kubectl -n kube-system logs deploy/coredns              | creates coredns
          kubectl -n kube-system exec etcd-cp1 -- etcdctl watch a | etcdctl watch
          kubectl run a -i --restart Never --image a -- chmod 1 a | is not simulated
          docker start -ai a                                      | simulate -a
          docker swarm init                                       | a swarm on the nodes
          """)
  void realFeatureThatIsMissingEndsTheLine(String command, String gap) {
    Result result = run(command + " 2> /dev/null; echo continued");

    assertEquals(125, result.exitCode(), result.output());
    assertTrue(result.stderr().contains(gap), result.output());
    assertFalse(result.stdout().contains("continued"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          etcdctl bogus                       | 1   | Error: unknown command "bogus" for "etcdctl"
          etcdctl member bogus                | 0   | unknown command "bogus"
          etcdctl --frob                      | 1   | Error: unknown flag: --frob
          etcdctl member bogus --frob         | 1   | Error: unknown flag: --frob
          etcdctl snapshot --limit=1          | 1   | Error: unknown flag: --limit
          etcdctl endpoint --cluster --hex    | 0   | unknown command
          etcdutl -Z                          | 1   | Error: unknown shorthand flag: 'Z' in -Z
          crictl --frob ps                    | 1   | FATA[0000] flag provided but not defined: -frob
          crictl ps --name a -aZ              | 1   | FATA[0000] flag provided but not defined: -aZ
          crictl logs -frob a                 | 1   | FATA[0000] flag provided but not defined: -frob
          journalctl -u kubelet --frob=1      | 1   | journalctl: unrecognized option '--frob=1'
          journalctl -xY                      | 1   | journalctl: invalid option -- 'Y'
          etcdctl member list -Z              | 1   | Error: unknown shorthand flag: 'Z' in -Z
          etcdctl member list -w yaml         | 4   | Error: unsupported output format
          etcdutl snapshot status --cert=a b  | 1   | Error: unknown flag: --cert
          etcd --bogus                        | 2   | flag provided but not defined: -bogus
          kubeadm token bogus                 | 1   | error: unknown command "bogus" for "kubeadm token"
          kubeadm reset --bogus               | 1   | error: unknown flag: --bogus
          kubectl gte pods                    | 1   | error: unknown command "gte" for "kubectl"
          kubectl rollout bogus               | 1   | See 'kubectl rollout -h'
          kubectl get pods --server-side      | 1   | error: unknown flag: --server-side
          kubectl get pods -o bogus           | 1   | unable to match a printer
          kubectl get deploy coredns          | 1   | NotFound
          kubectl get cm "has no internet"    | 1   | has no internet
          docker start --bogus a              | 125 | unknown flag: --bogus
          docker logs none                    | 1   | No such container
          """)
  void mistakeGetsTheRealErrorAndTheLineContinues(String command, int exitCode, String error) {
    Result result = run(command + " > /dev/null; echo $?");

    assertEquals(exitCode + "\n", result.stdout(), result.output());
    assertTrue(result.stderr().contains(error), result.output());
  }

  @ParameterizedTest
  @CsvSource({
    "kubectl, create namespace default, true",
    "kubectl, scale deploy none --replicas 1, true",
    "kubectl, delete serviceaccount default none, false",
    "etcdctl, member remove 1234567890abcdef, true",
    "etcdctl, member list --endpoints w1:2379, false",
    "docker, rm none, true",
    "docker, service scale web=1, true"
  })
  void clientReportsOnlyFailuresWithoutAnEffect(String program, String line, boolean expected) {
    stage.runFor(10 * Times.SECOND);
    var rejected = new AtomicBoolean();
    CompletableFuture<Result> result =
        stage
            .commands()
            .client(program)
            .runJudging(
                "cp1",
                line,
                _ -> {},
                new CommandClient.Findings() {
                  @Override
                  public void rejected() {
                    rejected.set(true);
                  }
                });

    assertTrue(stage.await(result, Times.MINUTE));
    assertTrue(result.join().exitCode() != 0);
    assertEquals(expected, rejected.get(), result.join().output());
  }

  @Test
  void etcdThatRejectsAFlagInItsContainerEndsNoLine() {
    Result result = run("kubectl -n kube-system exec etcd-cp1 -- etcdctl get --bogus || echo next");

    assertEquals("next\n", result.stdout(), result.output());
  }
}
