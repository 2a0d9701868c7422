package dev.swarmsim.server.observed;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SecretValuesTest {
  private final SecretValues secrets = new SecretValues();

  /** {@code aHVudGVy} is {@code hunter} in base64. */
  private ClientCommand assertHidden(String line, Map<String, String> files) {
    ClientCommand hidden = secrets.hide(new ClientCommand(line, files, List.of()));
    assertFalse(hidden.toString().matches("(?s).*(hunter|aHVudGVy).*"), hidden.toString());
    assertEquals("the values of secrets and passwords in a command", hidden.omissions().getLast());
    return hidden;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "secret create s - <<< '-p hunter'",
        "secret create s - <<< 'hunter",
        "secret create s - <<<hunter",
        "secret create s - <<< a hunter",
        "login -u me -phunter",
        "login -u me --password-stdin <<< hunter",
        "run --env='DB_PASSWORD=a hunter' app",
        "run -e URL=db://me:hunter@db app",
        "run app --password hunter",
        "run app -password=hunter",
        "run app -c 'API_TOKEN=a;hunter'",
        "run -e 'OPTIONS=-Da=b -Dpassword=hunter' app",
        "run httpd htpasswd -Bbn me hunter",
        "service update --args \"'--password=a hunter'\" web",
        "volume create -o o=user=me,password=hunter v",
        "config create c - <<< '[db]\npassword = a hunter\n'",
        "-n a create secret generic s --from-literal a=hunter --from-literal=b=hunter",
        "create configmap c --from-literal=api_key=hunter",
        "patch -p '{\"data\":{\"a\":\"aHVudGVy\"}}' secret/s",
        "patch secret s -p '{data: {a: aHVudGVy'",
        "patch secret s --type json -p '[{op: add, path: /data/a, value: aHVudGVy}]'",
        "patch pod p --type json -p '[{op: add, path: /spec/containers/0/env/0/value, value:"
            + " hunter}]'"
      })
  void secretInALineIsHidden(String line) {
    assertHidden(line, Map.of());
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "kind: Pod\n---\nkind: Secret\ndata:\n  a: aHVudGVy # hunter\n",
        "{kind: List, items: [{kind: Secret, stringData: {a: hunter}}]}",
        "{\n\t\"kind\": \"Secret\",\n\t\"data\": {\"a\": \"aHVudGVy\"}}",
        "{a: &a hunter, kind: Secret, stringData: {b: *a}}",
        "kind: Secret\ndata: {a: aHVudGVy",
        "# kind: Secret\n# data: {a: aHVudGVy}\n",
        "{kind: Secret, metadata: {annotations: {kubectl.kubernetes.io/last-applied-configuration:"
            + " '{\"data\":{\"a\":\"aHVudGVy\"}}'}}}",
        "env: [{value: hunter, name: DB_PASSWORD}]",
        "args: [--token, hunter]",
        "args: [-v, \"--token=a\\nhunter\"]",
        "binaryData: {password: aHVudGVy}",
        "data:\n  app.yml: |\n    db:\n      password: hunter\n"
      })
  void secretInAManifestIsHidden(String manifest) {
    assertHidden("apply -f a", Map.of("a", manifest));
    assertHidden(StepQuoting.line(List.of("apply", "-f", "-"), manifest), Map.of());
  }

  @Test
  void filesAndVariablesOfSecretsAreHidden() {
    String stack =
        "services: {db: {environment: [\"DB_PASSWORD=${P}\"]}}\nsecrets: {s: {file: ./a.txt}}\n";
    ClientCommand hidden =
        assertHidden(
            "P=hunter stack deploy -c d/s.yml s",
            Map.of("d/s.yml", stack, "d/a.txt", "hunter", "d/env", "A=1\nB_TOKEN=a hunter\n"));
    assertEquals(stack, hidden.files().get("d/s.yml"));
    assertHidden("secret create s b", Map.of("b", "hunter"));
    assertHidden("run --env-file e app", Map.of("e", "A_TOKEN='a' hunter"));
    assertEquals(
        "{\"auths\":{\"hidden-1\":{}}}",
        new SecretValues()
            .hide(
                new ClientCommand(
                    "create secret generic s --from-file .dockerconfigjson=c",
                    Map.of("c", "{}"),
                    List.of()))
            .files()
            .get("c"));
  }

  @Test
  void onlyEqualValuesGetEqualPlaceholders() {
    assertEquals(
        "run -e A_TOKEN=hidden-1 app sh -c 'PASS=hidden-2; serve'",
        assertHidden("run -e A_TOKEN=hunter app sh -c 'PASS=hunter2; serve'", Map.of()).line());
    assertEquals(
        "a: 😀\nstringData:\n  b: \"hidden-2\"\ndata: {c: \"aGlkZGVuLTE=\", d: null}\n",
        assertHidden(
                "apply -f a",
                Map.of(
                    "a",
                    "a: 😀\nstringData:\n  b: |-\n    hunter2\ndata: {c: aHVudGVy, d: null}\n"))
            .files()
            .get("a"));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "service  create --secret=db --secret source=db_password,target=p -e \"A=b\" -p 80:80 app",
        "service scale token=2",
        "swarm join --token SWMTKN-1-a-b m1:2377",
        "swarm join --token $TOKEN m1:2377",
        "swarm unlock <<< SWMKEY-1-a+/",
        "apply -f a.yaml"
      })
  void textWithoutSecretsIsUnchanged(String line) {
    var command =
        new ClientCommand(
            line,
            Map.of(
                "a.yaml",
                """
                # a pod\r
                automountServiceAccountToken:  false
                volumes: [{secret: {secretName: s}}]
                """),
            List.of());
    assertEquals(command, secrets.hide(command));
  }
}
