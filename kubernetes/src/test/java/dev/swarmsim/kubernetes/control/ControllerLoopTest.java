package dev.swarmsim.kubernetes.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiClient;
import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.api.ObjectFilter;
import dev.swarmsim.kubernetes.api.WatchEvent;
import dev.swarmsim.kubernetes.apiserver.LoneServer;
import dev.swarmsim.kubernetes.controller.ControllerTable;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.object.Yaml;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What controllers do while the watch of pods is broken, and all others work. */
class ControllerLoopTest {
  private final LoneServer server = new LoneServer(List.of());
  private final BreakablePods client = new BreakablePods();

  /** A client whose watch of pods the test breaks and lists again. */
  private final class BreakablePods implements ApiClient, ApiClient.Watcher {
    private Watcher pods;
    private boolean broken;

    @Override
    public void send(ApiRequest request, Consumer<ApiResult> result) {
      server.send(request, result);
    }

    @Override
    public void watch(ObjectFilter filter, Watcher watcher) {
      pods = filter.kind() == ApiKind.POD ? watcher : pods;
      server.watch(filter, filter.kind() == ApiKind.POD ? this : watcher);
    }

    @Override
    public void whenUsed(ApiKind kind, Runnable task) {
      server.whenUsed(kind, task);
    }

    @Override
    public void listed(List<Tree> objects) {
      broken = false;
      pods.listed(objects);
    }

    @Override
    public void changed(WatchEvent event) {
      if (!broken) {
        pods.changed(event);
      }
    }

    @Override
    public void broken() {
      broken = true;
      pods.broken();
    }
  }

  @BeforeEach
  void startWithABrokenWatch() {
    var _ =
        new ControllerLoop(
            client,
            server,
            new SplittableRandom(1),
            ControllerTable.KINDS,
            ControllerTable.create(false));
    server.pass(5);
    client.broken();
    server.create(
        ApiKind.REPLICA_SET
            .named("default", "web")
            .put(
                "spec",
                Yaml.tree(
                    """
                    replicas: 1
                    selector: {matchLabels: {app: web}}
                    template: {metadata: {labels: {app: web}}, spec: {containers: [{name: c, image: nginx}]}}
                    """)));
  }

  private List<Tree> podsAfter(long seconds) {
    server.pass(seconds);
    return List.copyOf(server.objects().all(ApiKind.POD));
  }

  private void scaleTo(int replicas) {
    server.must(
        ApiRequest.patch(
            ApiKind.REPLICA_SET,
            ApiKind.REPLICA_SET.named("default", "web"),
            Tree.EMPTY.with("spec.replicas", replicas)));
  }

  @Test
  void replicaSetActsOnceAndThenWaitsForItsPod() {
    assertEquals(1, podsAfter(1).size());

    scaleTo(2);
    assertEquals(1, podsAfter(290).size());

    client.listed(podsAfter(0));
    assertEquals(2, podsAfter(1).size());
  }

  @Test
  void expectationThatExpiresGivesAPodTooManyUntilTheNextList() {
    assertEquals(1, podsAfter(1).size());

    scaleTo(2);
    assertEquals(2, podsAfter(301).size());
    scaleTo(3);
    assertEquals(4, podsAfter(300).size());

    client.listed(podsAfter(0));
    assertEquals(3, podsAfter(5).size());
  }
}
