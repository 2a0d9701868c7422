package dev.swarmsim.simulator.advice.kube.advisor;

import static dev.swarmsim.simulator.advice.kube.advisor.Questions.assertSays;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.harms;
import static dev.swarmsim.simulator.advice.kube.advisor.Questions.plan;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.kubernetes.object.Owners;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.assumption.Assumption;
import dev.swarmsim.simulator.advice.assumption.UserAssumptions;
import dev.swarmsim.simulator.advice.kube.plan.KubePlanner;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.TestClusters;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.engine.imported.HiddenValues;
import dev.swarmsim.simulator.kube.imported.ClusterCapture;
import dev.swarmsim.simulator.kube.imported.ClusterCollector;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import dev.swarmsim.simulator.kube.imported.PrivateValues;
import dev.swarmsim.simulator.kubectl.text.ManifestYaml;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A plan compares custom resources and roles with their hashes, and doubts what it changes. */
class CustomPlanTest {
  private static final HiddenValues KEY = new HiddenValues("0123456789abcdef0123456789abcdef");
  private static final String LAST_APPLIED = "kubectl.kubernetes.io/last-applied-configuration";

  private static final String WEB =
      TestClusters.deployment("web", 1, "100m", "")
          + """
          ---
          apiVersion: v1
          kind: Service
          metadata: {name: web}
          spec: {selector: {app: web}, ports: [{name: http, port: 80}]}
          """;

  private static final String DEFINITION =
      """
      ---
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: entrances.example.com}
      spec:
        group: example.com
        scope: Namespaced
        names: {kind: Entrance, plural: entrances}
        versions:
          - name: v1
            served: true
            storage: true
            schema:
              openAPIV3Schema:
                type: object
                properties:
                  spec:
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                    properties:
                      services:
                        type: array
                        items:
                          type: object
                          x-kubernetes-preserve-unknown-fields: true
                          properties: {weight: {type: integer, default: 1}}
      """;

  private static final String ENTRANCE =
      """
      ---
      apiVersion: example.com/v1
      kind: Entrance
      metadata: {name: web, creationTimestamp: null, labels: {team: shop}}
      spec:
        password: hunter2
        pin: 734912
        tls: {}
        unset: null
        services: [{name: web, port: 80}, {name: hunter3, port: 80}]
      """;

  private static final String BINDING =
      """
      ---
      apiVersion: rbac.authorization.k8s.io/v1
      kind: ClusterRoleBinding
      metadata: {name: readers}
      roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: view}
      subjects: [{apiGroup: rbac.authorization.k8s.io, kind: Group, name: support}]
      """;

  private static Tree parse(String manifest) {
    return (Tree) ManifestYaml.read(manifest);
  }

  /** Returns an entrance as the API server stores it, with a default and a webhook's additions. */
  private static Tree stored(String manifest) {
    return parse(manifest)
        .with("metadata.uid", "entrance")
        .with("metadata.namespace", "default")
        .without("metadata.creationTimestamp")
        .without("spec.unset")
        .with("spec.addedByWebhook", true)
        .withLabel("added-by", "controller")
        .edit("spec.services", service -> service.put("weight", 1))
        .put("status", Tree.of("token", "hunter4"));
  }

  private static Tree applied(String manifest) {
    return stored(manifest).withAnnotation(LAST_APPLIED, parse(manifest).toString());
  }

  private static ClusterFile file(UnaryOperator<ClusterCapture> edit, Tree... custom) {
    ClusterCapture live = TestClusters.withValues(WEB, _ -> {}).capture();
    var collector = new ClusterCollector(KEY);
    live.objects()
        .forEach(
            (kind, all) -> collector.addAll(kind, List.of(Tree.of("kind", "List", "items", all))));
    var saved = new ArrayList<>(List.of(custom));
    Stream.of(DEFINITION, BINDING).forEach(one -> saved.add(parse(one).with("metadata.uid", "1")));
    Stream.concat(CustomResources.FIXED_LISTS.stream(), Stream.of("entrances.example.com"))
        .forEach(list -> saved.add(Tree.of("read", list)));
    collector.add("saved.json", saved);
    ClusterCapture hidden = PrivateValues.hide(collector.capture(live.captured()), KEY);
    return ClusterFile.parse(ClusterFile.of(edit.apply(hidden)).text());
  }

  private static KubeRehearsal copy(Tree... custom) {
    return TestClusters.open(file(same -> same, custom).spec("copy"));
  }

  /** Returns the operation, kind and name of each change, and the names of its settings. */
  private static String changes(Advice advice) {
    var words = new ArrayList<Object>();
    for (Object one : (List<?>) advice.data().get("changes")) {
      var change = (Map<?, ?>) one;
      Stream.of("operation", "kind", "name").forEach(field -> words.add(change.get(field)));
      ((List<?>) change.get("settings")).forEach(it -> words.add(((Map<?, ?>) it).get("name")));
    }
    return String.join(" ", words.stream().map(Object::toString).toList());
  }

  @Test
  void fileHasNoValueOfACustomResource() {
    String text = file(same -> same, applied(ENTRANCE)).text();

    for (String value : List.of("hunter2", "hunter3", "hunter4", "734912", "support")) {
      assertFalse(text.contains(value), value);
    }
  }

  @Test
  void summaryNamesAChangedResourceOnce() {
    Advice advice = plan(copy(applied(ENTRANCE)), ENTRANCE.replace("hunter2", "hunter5"));

    assertEquals("0 to add, 1 to change, 0 to remove.", advice.summary());
    assertTrue(advice.verdict().contains("the custom resource Entrance"), advice.verdict());
  }

  @Test
  void unchangedObjectsBesideAnUpdateRaiseNoDoubt() {
    Advice advice =
        plan(
            copy(applied(ENTRANCE)), WEB.replace("1.27", "1.28") + ENTRANCE + DEFINITION + BINDING);

    assertEquals("change deployment default/web containers[main].image", changes(advice));
    assertEquals(List.of(), advice.undecided());
    assertSays("entrance.example.com/web", advice);
  }

  @Test
  void unchangedObjectsAloneAreNoChanges() {
    assertEquals(
        "No changes.", plan(copy(applied(ENTRANCE)), ENTRANCE + DEFINITION + BINDING).verdict());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          hunter2         | hunter5            | change entrance default/web password
          734912          | '"734912"'         | change entrance default/web pin
          pin: 734912     | ''                 | change entrance default/web pin
          'tls: {}'       | ''                 | change entrance default/web tls
          'tls: {}'       | 'tls: {name: a}'   | change entrance default/web tls.name
          'unset: null'   | 'unset: false'     | change entrance default/web unset
          'hunter3,'      | 'hunter3, weight: 2,' | change entrance default/web services
          'team: shop'    | ''                 | change entrance default/web labels.team
          'name: web, cr' | 'name: other, cr'  | add entrance default/other
          """)
  void changeOfACustomResourceIsListedAndUndecided(String from, String to, String expected) {
    Advice advice = plan(copy(applied(ENTRANCE)), ENTRANCE.replace(from, to));

    assertEquals(expected, changes(advice));
    assertEquals(
        List.of("the custom resource Entrance, whose controller does not run on the copy"),
        advice.undecided());
    assertFalse(Questions.text(advice).contains("hunter"), Questions.text(advice));
  }

  @Test
  void serverSideApplyShowsWhichFieldsAManifestHad() {
    Tree fields =
        parse(
            """
            f:metadata: {f:labels: {f:team: {}, f:kustomize.toolkit.fluxcd.io/name: {}}}
            f:spec: {f:password: {}, f:pin: {}, f:tls: {}, f:services: {}}
            """);
    Tree byFlux =
        stored(ENTRANCE)
            .withLabel("kustomize.toolkit.fluxcd.io/name", "apps")
            .plus("metadata.managedFields", Tree.of("operation", "Apply", "fieldsV1", fields));

    assertEquals("", changes(plan(copy(byFlux), ENTRANCE)));
    assertEquals(
        "change entrance default/web pin",
        changes(plan(copy(byFlux), ENTRANCE.replace("pin: 734912", ""))));
  }

  @Test
  void withoutARecordEachFurtherFieldCountsAsRemoved() {
    assertEquals(
        "change entrance default/web addedByWebhook",
        changes(plan(copy(stored(ENTRANCE)), ENTRANCE)));
  }

  @ParameterizedTest
  @CsvSource({"apply -f new.yaml", "delete -f new.yaml", "delete entrance web"})
  void noAssumptionTurnsAWriteIntoNoChanges(String command) {
    var assumptions =
        new UserAssumptions(List.of(Assumption.parse("assume no harm from *")), List.of());
    Map<String, String> files = Map.of("new.yaml", ENTRANCE.replace("hunter2", "hunter5"));

    for (ClusterFile file :
        List.of(file(same -> same, applied(ENTRANCE)), TestClusters.imported(WEB, _ -> {}))) {
      KubeRehearsal copy = KubeRehearsal.open(file.spec("copy"), assumptions, () -> false);
      Plan plan =
          KubePlanner.plan(copy, PlanRequest.of(List.of(command.split(" ", -1)), files, false))
              .under(assumptions);

      assertEquals(List.of(), plan.doubts());
      assertEquals(1, plan.changes().size());
    }
  }

  @Test
  void olderFileSaysWhatANewImportWouldSettle() {
    Advice advice = plan(Questions.copy(WEB), ENTRANCE);

    assertEquals("unknown entrance default/web", changes(advice));
    assertSays("A new import would show which of them change", advice);
  }

  @Test
  void fileWithoutItsKeyCannotCompare() {
    ClusterFile file = file(ClusterCapture::withoutKey, applied(ENTRANCE));

    assertFalse(file.text().contains(KEY.key()));
    assertEquals(
        "unknown entrance default/web",
        changes(plan(TestClusters.open(file.spec("copy")), ENTRANCE)));
  }

  @ParameterizedTest
  @CsvSource({
    "example.com/v1, example.com/v2, the cluster serves v1",
    "'{name: web, cr', '{namespace: absent, name: web, cr', namespaces \"absent\" not found",
    "name: view, name: edit, cannot change roleRef"
  })
  void whatTheRealServerRejectsFailsThePlan(String from, String to, String error) {
    Advice advice = plan(copy(applied(ENTRANCE)), (ENTRANCE + BINDING).replace(from, to));

    assertEquals(Tone.BAD, advice.tone());
    assertSays(error, advice);
  }

  @Test
  void kindWithoutADefinitionHasADoubtOfItsOwn() {
    assertEquals(
        List.of("the missing definition of Entrance.example.org"),
        plan(copy(), ENTRANCE.replace("example.com", "example.org")).undecided());
  }

  @Test
  void changedRoleAndDefinitionAreListed() {
    Advice advice =
        plan(
            copy(),
            (DEFINITION + BINDING).replace("default: 1", "default: 2").replace("support", "sales"));

    assertEquals(
        "change clusterrolebinding readers subjects"
            + " change customresourcedefinition entrances.example.com spec",
        changes(advice));
  }

  @Test
  void portThatAnUnchangedCustomResourceNamesIsNeeded() {
    String moved = WEB.replace("port: 80", "port: 81, targetPort: 80");

    assertEquals(
        List.of("route entrance default/web?"),
        harms(plan(copy(applied(ENTRANCE)), moved + ENTRANCE)));
    assertEquals(
        List.of(),
        harms(plan(copy(applied(ENTRANCE)), moved + ENTRANCE.replace("port: 80", "port: 81"))));
  }

  @Test
  void routeOfTheGatewayApiFailsWithoutItsService() {
    Tree route =
        parse(
            """
            apiVersion: gateway.networking.k8s.io/v1
            kind: HTTPRoute
            metadata: {name: web, namespace: edge, uid: route}
            spec: {rules: [{backendRefs: [{kind: Service, namespace: default, name: web, port: 80}]}]}
            """);

    assertEquals(
        List.of("route httproute edge/web"),
        harms(plan(copy(route), List.of("delete", "service", "web"), Map.of())));
    assertEquals(
        List.of(),
        harms(plan(copy(route), List.of("delete", "service/web", "deployment/web"), Map.of())));
  }

  private static String sealed(String keys) {
    return """
    ---
    apiVersion: bitnami.com/v1alpha1
    kind: SealedSecret
    metadata: {name: login, namespace: default}
    spec: {encryptedData: {%s}}
    """
        .formatted(keys);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          user: x          | user  | ''
          user: x          | token | progress deployment default/web?
          user: x, token: y | token | ''
          user: y          | token | progress deployment default/web?
          """)
  void podGetsTheKeysThatASealedSecretHas(String keys, String used, String harm) {
    Tree stored = parse(sealed("user: x")).with("metadata.uid", "sealed");
    String variable =
        "env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: " + used + "}}}],";

    Advice advice = plan(copy(stored), WEB.replace("image:", variable + " image:") + sealed(keys));

    assertEquals(harm, String.join(", ", harms(advice)));
    assertEquals(keys.equals("user: x") && harm.isEmpty(), advice.undecided().isEmpty());
  }

  @Test
  void secretIsInDoubtOnlyIfItLacksAKeyThatPodsName() {
    String secret =
        """
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: login}
        type: kubernetes.io/basic-auth
        stringData: {username: a, password: b}
        """;
    String variable = "env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: username}}}],";
    String before = secret + WEB.replace("image:", variable + " image:");

    Advice same = plan(Questions.copy(before), secret);

    assertEquals("unknown secret default/login", changes(same));
    assertEquals(List.of(), same.undecided());
    assertSays(
        "depends on the key username of the secret default/login",
        plan(Questions.copy(before), secret.replace("username: a, ", "")));
  }

  @Test
  void keyThatASealedSecretDropsIsInDoubtWhileAWorkloadNamesIt() {
    String variable = "env: [{name: A, valueFrom: {secretKeyRef: {name: login, key: user}}}],";
    Tree stored = parse(sealed("user: x, spare: y")).with("metadata.uid", "sealed");
    String using = WEB.replace("image:", variable + " image:");

    assertEquals(1, plan(copy(stored), using + sealed("user: x")).undecided().size());
    assertEquals(1, plan(copy(stored), WEB + sealed("spare: y")).undecided().size());
    assertSays(
        "the key user of the secret default/login", plan(copy(stored), using + sealed("spare: y")));
  }

  @Test
  void routeThatMovesToAMissingServiceIsNamed() {
    String mistyped = ENTRANCE.replace("web, port: 80}, {name: hunter3,", "wbe,");

    assertSays("the service default/wbe does not exist", plan(copy(applied(ENTRANCE)), mistyped));
  }

  @Test
  void lostPortIsInDoubtIfRoutesWereNotRead() {
    UnaryOperator<ClusterCapture> forbidden =
        capture -> {
          capture.custom().unread().put("httproutes.gateway.networking.k8s.io", "forbidden");
          return capture;
        };
    ClusterFile file = file(forbidden);

    assertEquals(
        List.of(),
        plan(TestClusters.open(file.spec("copy")), WEB.replace("1.27", "1.28")).undecided());
    assertEquals(
        List.of("the httproutes.gateway.networking.k8s.io, which were not read"),
        plan(TestClusters.open(file.spec("copy")), WEB.replace("port: 80", "port: 81"))
            .undecided());
  }

  @Test
  void deletedBindingIsListed() {
    Advice advice = plan(copy(), List.of("delete", "-f", "old.yaml"), Map.of("old.yaml", BINDING));

    assertEquals("remove clusterrolebinding readers", changes(advice));
    assertEquals(List.of(), advice.undecided());
    assertEquals(Tone.WARNING, advice.tone());
  }

  @ParameterizedTest
  @CsvSource({
    "kustomize-controller, Apply, change configmap default/settings data.old",
    "helm, Update, change configmap default/settings data.old",
    "unknown-tool, Apply, change configmap default/settings data.old",
    "kubectl-create, Update, ''"
  })
  void builtInObjectLosesTheFieldsThatItsDeployerOwns(
      String manager, String operation, String expected) {
    Tree stored =
        parse(
            """
            apiVersion: v1
            kind: ConfigMap
            metadata:
              name: settings
              namespace: default
              uid: settings
              labels: {kustomize.toolkit.fluxcd.io/name: apps}
              managedFields:
                - manager: %s
                  operation: %s
                  fieldsV1:
                    f:data: {f:mode: {}, f:old: {}}
                    f:metadata: {f:labels: {f:kustomize.toolkit.fluxcd.io/name: {}}}
                - {manager: injector, operation: Apply, fieldsV1: {f:data: {f:added: {}}}}
            data: {mode: live, old: x, added: x}
            """
                .formatted(manager, operation));
    String manifest =
        "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings}, data: {mode: live}}";

    assertEquals(expected, changes(plan(copy(stored), manifest)));
  }

  @Test
  void applyingADefinitionDeletesNothingThatItsObjectsOwn() {
    Tree owner = parse("{apiVersion: example.com/v1, kind: Entrance, name: web, uid: entrance}");
    KubeRehearsal copy =
        Questions.copy(WEB, Questions.each(ApiKind.SERVICE, one -> one.plus(Owners.PATH, owner)));

    plan(copy, DEFINITION);

    assertEquals(
        "web", copy.state().objects().find(ApiKind.SERVICE, "default/web").orElseThrow().name());
  }

  @Test
  void webhookIsNoDoubtForAnObjectThatStaysAsItIs() {
    String settings = "{apiVersion: v1, kind: ConfigMap, metadata: {name: a}, data: {mode: live}}";
    Tree hook =
        TestClusters.webhook("configmaps")
            .edit(
                "webhooks", one -> one.edit("rules", rule -> rule.put("operations", List.of("*"))));
    ClusterFile file =
        TestClusters.imported(
            settings, objects -> objects.put(ApiKind.VALIDATING_WEBHOOKS, List.of(hook)));

    assertEquals(List.of(), plan(TestClusters.open(file.spec("copy")), settings).undecided());
    assertSays(
        "depends on the webhook gate.example.com",
        plan(TestClusters.open(file.spec("copy")), settings.replace("live", "test")));
  }
}
