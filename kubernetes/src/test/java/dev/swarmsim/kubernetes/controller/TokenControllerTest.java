package dev.swarmsim.kubernetes.controller;

import static dev.swarmsim.kubernetes.controller.ClusterObjects.flow;
import static dev.swarmsim.kubernetes.controller.ClusterObjects.words;
import static dev.swarmsim.kubernetes.controller.Workloads.writes;
import static dev.swarmsim.kubernetes.controller.Workloads.written;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.swarmsim.kubernetes.api.ApiResult;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks the secrets that hold the token of a service account. */
class TokenControllerTest {
  private static final String KEY = "default/t";
  private static final String UID = "kubernetes.io/service-account.uid";
  private static final Tree ACCOUNT = Sync.object(ApiKind.SERVICE_ACCOUNT, "robot", "");
  private static final Tree SECRET =
      Sync.object(ApiKind.SECRET, "t", "type: kubernetes.io/service-account-token")
          .withAnnotation("kubernetes.io/service-account.name", "robot");

  private final Sync sync = new Sync(new TokenController());

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
                                                     | ca.crt namespace token
          token: eA==                                | ca.crt namespace
          token: '', namespace: eA==, ca.crt: eA==   | token
          token: eA==, namespace: eA==, ca.crt: eA== |
          """)
  void missingFieldsAreFilled(String data, String expected) {
    sync.given(ACCOUNT, SECRET.put("data", flow(data))).run(KEY);
    assertEquals(
        words(expected),
        sync.requests().stream()
            .flatMap(one -> one.tree().tree("stringData").keys().stream())
            .toList());
    assertEquals(expected == null ? null : "update t", writes(sync));
  }

  @Test
  void secretGetsItsNamespaceAndTheUidOfItsAccount() {
    Tree filled = written(sync.given(ACCOUNT, SECRET).run(KEY), ApiKind.SECRET);
    assertEquals("default", filled.text("stringData.namespace"));
    assertEquals("uid-robot", filled.annotations().value(UID));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          the cache is behind      |           | 200 | get robot, update t
          and the uid is right     | uid-robot | 200 | get robot, update t
          the account was replaced | earlier   | 200 | get robot, delete t
          the account is gone      |           | 404 | get robot, delete t
          the server fails         |           | 500 | get robot
          """)
  void serverDecidesOnAnAccountThatTheCacheLacks(
      String claim, String uid, int code, String expected) {
    sync.given(SECRET.withAnnotation(UID, uid))
        .run(KEY)
        .answer(_ -> new ApiResult(code, ACCOUNT, List.of()));
    assertEquals(expected, writes(sync), claim);
  }

  @Test
  void newAccountOfTheSameNameDoesNotInheritAToken() {
    assertEquals(
        "get robot", writes(sync.given(ACCOUNT, SECRET.withAnnotation(UID, "earlier")).run(KEY)));
  }

  @Test
  void onlyTokensAreQueuedAndSynced() {
    assertEquals(
        List.of(KEY), sync.given(SECRET, Sync.object(ApiKind.SECRET, "plain", "")).takeQueued());
    assertEquals(List.of(KEY), sync.given(ACCOUNT).takeQueued());
    assertEquals(List.of(KEY), sync.removed(ACCOUNT).takeQueued());
    assertEquals(null, writes(sync.run("default/plain")));
  }
}
