package dev.swarmsim.simulator.kube.check;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UnconvergedTest {
  @ParameterizedTest
  @CsvSource({
    "true, Bound, data, ",
    "false, Bound, data, the scheduler has not seen a pod",
    "true, Pending, data, the scheduler has not seen a pod",
    "true, Bound, other, the scheduler has not seen a pod"
  })
  void podMayWaitSilentlyOnlyForAVolumeThatWasDeletedDuringItsBinding(
      boolean isDeleted, String phase, String claimName, String problem) {
    Tree claim = ApiKind.CLAIM.named("default", "data");
    Tree volume =
        ApiKind.VOLUME
            .named("", "disk")
            .with("spec.claimRef", Tree.of("namespace", "default", "name", claimName))
            .with("status.phase", phase);
    Tree mount = Tree.of("name", "data", "persistentVolumeClaim", Tree.of("claimName", "data"));
    Tree pod = ApiKind.POD.named("default", "db-0").plus("spec.volumes", mount);
    var objects = new ObjectCache();
    objects.put(ApiKind.CLAIM, claim.key(), claim);
    objects.put(ApiKind.POD, pod.key(), pod);
    objects.put(
        ApiKind.VOLUME,
        volume.key(),
        isDeleted ? volume.with("metadata.deletionTimestamp", "2026-01-01T00:01:00Z") : volume);

    assertEquals(Optional.ofNullable(problem), new Unconverged(objects, List.of()).first());
  }
}
