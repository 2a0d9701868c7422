package dev.swarmsim.sweep;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.observed.ApiCall;
import dev.swarmsim.server.observed.ObjectName;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonView;
import dev.swarmsim.simulator.scenario.ScenarioException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProgramTrafficTest {
  private static final String MAPS = "/api/v1/namespaces/default/configmaps";
  private static final String LEASES = "/apis/coordination.k8s.io/v1/namespaces/default/leases";
  private static final String READER =
      """
      {apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: reader},
       roleRef: {kind: ClusterRole, name: view}, subjects: [{kind: ServiceAccount, name: default}]}
      """;
  private static final ObjectName LEASE = new ObjectName("lease", "mine");
  private static final ApiCall GET = new ApiCall("get", new ObjectName("configmap", "late"));

  @TempDir private Path directory;
  private SteppedCluster stepped;
  private SweptCluster cluster;
  private ProgramTraffic traffic;
  private ProgramConnection connection;

  private void begin(SweepTrial trial) throws IOException, ScenarioException {
    var commands =
        List.of(
            "kubectl create configmap early",
            "kubectl create configmap late",
            "kubectl apply -f reader.yaml");
    stepped = new SteppedCluster(directory, commands, Map.of("reader.yaml", READER));
    stepped.play(1);
    cluster = stepped.cluster();
    traffic =
        new ProgramTraffic(
            cluster, Optional.of(trial), call -> call, new IgnorePatterns(List.of()));
    connection =
        new ProgramConnection(cluster, traffic, new Resumption(Set.of(GET), Set.of(LEASE)));
    cluster.run(_ -> traffic.beginPhase(0));
  }

  @AfterEach
  void stop() throws IOException {
    stepped.close();
  }

  private HttpResponse.Complete send(
      String method, String path, Map<String, List<String>> query, String body) {
    var headers =
        Map.of(
            "content-type",
            method.equals("PATCH") ? "application/apply-patch+yaml" : "application/json");
    return (HttpResponse.Complete)
        connection.handle(new HttpRequest(method, path, query, headers, body)).join();
  }

  private HttpResponse.Complete get(String path) {
    return send("GET", path, Map.of(), "");
  }

  private String listAnyVersion() {
    return send("GET", MAPS, Map.of("resourceVersion", List.of("0"), "limit", List.of("1")), "")
        .body();
  }

  @Test
  void equalReadsCountOnceUntilTheirObjectExists() throws Exception {
    begin(new SweepTrial(SweepFault.FAIL_READ, GET, 0, 2));
    assertEquals(404, get(MAPS + "/late").status());
    assertEquals(404, get(MAPS + "/late").status());
    stepped.play(1);

    assertEquals(500, get(MAPS + "/late").status());
    assertEquals(200, get(MAPS + "/late").status());
  }

  @Test
  void onlyAListOfAnyVersionIsStale() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART_STALE, 0));
    stepped.play(1);
    cluster.run(_ -> traffic.restartAtRest());

    assertTrue(get(MAPS).body().contains("\"late\""));
    assertFalse(traffic.hasFired());
    String stale = listAnyVersion();
    assertTrue(stale.contains("\"early\"") && stale.contains("kube-root-ca"), stale);
    assertFalse(stale.contains("\"late\""), stale);
    assertTrue(traffic.hasFired());

    cluster.run(_ -> traffic.release());
    assertTrue(listAnyVersion().contains("\"late\""));
  }

  @Test
  void accountHasOnlyThePermissionsOfItsRoles() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));
    stepped.play(2);
    cluster.actAs("system:serviceaccount:default:default");

    assertEquals(200, get(MAPS).status());
    assertEquals(403, send("DELETE", MAPS + "/late", Map.of(), "").status());
    assertEquals(List.of("delete configmap/late"), cluster.ask(_ -> traffic.forbidden()));
    assertThrows(SweepException.class, () -> cluster.actAs("default/missing"));
  }

  private void setMode(String mode) {
    apply(
        MAPS + "/early",
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: early}, data: {mode: '" + mode + "'}}");
  }

  private int triedRequests(boolean ended) {
    return cluster.ask(_ -> traffic.rest(Rest.EMPTY, ended)).requests().size();
  }

  @Test
  void eachWriteThatUndoesAnotherGetsATrial() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));

    List.of("closed", "open", "closed", "open", "open").forEach(this::setMode);

    assertEquals(4, triedRequests(false));
  }

  @Test
  void heartbeatsCountOnceUnlessTheProgramEnds() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));

    List.of(1, 2, 3).forEach(second -> setMode("2020-01-01T00:00:0" + second + "Z"));
    stepped.play(1);

    assertEquals(1, triedRequests(false));
    assertEquals(3, triedRequests(true));
  }

  private int applyLease(String holder) {
    return apply(
        LEASES + "/mine",
        """
        {apiVersion: coordination.k8s.io/v1, kind: Lease, metadata: {name: mine},
         spec: {holderIdentity: %s, leaseDurationSeconds: 15}}
        """
            .formatted(holder));
  }

  private int apply(String path, String yaml) {
    return send("PATCH", path, Map.of("fieldManager", List.of("me")), yaml).status();
  }

  @Test
  void statusOfABuiltInKindCountsAsFarAsTheProgramWritesIt() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));
    String node =
        """
        {apiVersion: v1, kind: Node, metadata: {name: w1},
         status: {conditions: [{type: Inspected, status: "True"}]}}
        """;
    assertEquals(200, apply("/api/v1/nodes/w1/status", node));

    String objects = cluster.ask(_ -> cluster.observer().objects()).toString();
    assertTrue(objects.contains("Inspected"), objects);
    assertFalse(objects.contains("KubeletReady"), objects);
  }

  @Test
  void programHasResumedOnceItHasItsLeaseAndItsRoutine() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));
    Resumption resumption = connection.resumption();
    assertEquals(404, get(LEASES + "/mine").status());
    assertEquals("it did not get lease/mine", resumption.shortfall());

    assertEquals(201, applyLease("first"));
    assertEquals(200, get(MAPS).status());
    assertEquals("it did not get configmap/late", resumption.shortfall());

    assertEquals(404, get(MAPS + "/late").status());
    assertTrue(resumption.hasRoutine() && !resumption.awaitsLease());
  }

  @Test
  void expiredLeaseKeepsItsHolder() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));
    String lease =
        Json.compact(
            Map.of(
                "metadata",
                Map.of("name", "mine"),
                "spec",
                Map.of("holderIdentity", "first", "leaseDurationSeconds", 15)));
    assertEquals(201, send("POST", LEASES, Map.of(), lease).status());

    assertTrue(cluster.expire(LEASE));

    JsonView spec = JsonView.of(Json.parse(get(LEASES + "/mine").body())).object("spec");
    assertEquals("first", spec.text("holderIdentity"));
    assertEquals(1, spec.number("leaseDurationSeconds"));
  }

  @Test
  void expiryCausesNoConflictForAServerSideApply() throws Exception {
    begin(SweepTrial.atRest(SweepFault.RESTART, 0));
    assertEquals(201, applyLease("first"));

    assertTrue(cluster.expire(LEASE));

    assertEquals(200, applyLease("second"));
  }

  @Test
  void openingOfAWatchCanFail() throws Exception {
    begin(new SweepTrial(SweepFault.FAIL_READ, ApiCall.watch("configmaps").opening(), 0, 1));

    assertEquals(200, get(MAPS).status());
    assertEquals(500, send("GET", MAPS, Map.of("watch", List.of("true")), "").status());
  }
}
