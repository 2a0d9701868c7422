package dev.swarmsim.scheduler.control;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.StoreSnapshot;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.scheduler.store.Store;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class CandidatesTest {
  private final Store store =
      Store.restore(
          StoreSnapshot.newBuilder()
              .addSecrets(secret("aa1", "key"))
              .addSecrets(secret("aa2", "b"))
              .addSecrets(secret("bb1", "aa1"))
              .addNodes(node("n1", "twin"))
              .addNodes(node("n2", "single"))
              .addNodes(node("n3", "twin"))
              .build());

  @ParameterizedTest
  @CsvSource({
    "key, aa1",
    "aa2, aa2",
    "aa, aa1 aa2",
    "b, aa2",
    "aa1, aa1 bb1",
    "bb key key, aa1 bb1",
    "KEY, ''",
    "ke, ''"
  })
  void referencesSelectByIdOrNameAndThenByIdPrefix(String references, String ids) {
    List<Secret> found =
        Candidates.of(store, ObjectKind.SECRET, List.of(references.split(" ", -1)));

    assertEquals(ids, String.join(" ", found.stream().map(Secret::getId).toList()));
  }

  @Test
  void noReferenceSelectsEverything() {
    assertEquals(store.all(ObjectKind.SECRET), Candidates.of(store, ObjectKind.SECRET, List.of()));
  }

  @Test
  void hostNameSelectsEveryNodeThatHasIt() {
    assertEquals(
        List.of(node("n1", "twin"), node("n3", "twin")), Candidates.nodes(store, List.of("twin")));
  }

  @Test
  void nodeIdTakesPrecedenceOverAHostName() {
    Store named =
        Store.restore(
            StoreSnapshot.newBuilder()
                .addNodes(node("n1", "n2"))
                .addNodes(node("n2", "a"))
                .build());

    assertEquals(List.of(node("n2", "a")), Candidates.nodes(named, List.of("n2")));
  }

  private static Secret secret(String id, String name) {
    Secret.Builder secret = Secret.newBuilder().setId(id);
    secret.getSpecBuilder().getAnnotationsBuilder().setName(name);
    return secret.build();
  }

  private static Node node(String id, String hostname) {
    Node.Builder node = Node.newBuilder().setId(id);
    node.getDescriptionBuilder().setHostname(hostname);
    return node.build();
  }
}
