package dev.swarmsim.simulator.docker.stackfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.scheduler.model.ContainerSpec;
import dev.swarmsim.scheduler.model.PortConfig;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Corner cases of compose files. The expectations are the results of docker 28.2. */
class ComposeRulesTest {
  private final List<String> warnings = new ArrayList<>();
  private final Map<String, String> files =
      new TreeMap<>(
          Map.of("spaced.env", "C = 3", "nameless.env", "=x", "crlf.env", "A=1\r\nTAG\nUNSET"));

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          2.50                 | 2.5
          2e2                  | 200
          0.00001              | 1e-05
          7654321.0            | 7.654321e+06
          010                  | 8
          09                   | 9
          -0x1F                | -31
          12345678901234567890 | 12345678901234567890
          !!str 2.50           | 2.50
          2031-05-06           | 2031-05-06 00:00:00 +0000 UTC
          2031-13-06           | 2031-13-06
          !!str .inf           | .inf
          $TAG-slim            | v7
          $UNSET-slim          | slim
          "${TAG}-slim"        | v7-slim
          "${UNSET?re-run}"    | run
          "${UNSET?x}${TAG}"   | v7
          """)
  void valuesAreReadAsDockerReadsThem(String written, String expected) throws ComposeException {
    assertEquals(
        List.of("A=" + expected), container("environment: {A: " + written + "}").getEnvList());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          user: a, user: b             | mapping key "user" already defined at line 1
          user: *nope                  | unknown anchor 'nope'
          x-a: &a [*a]                 | contains itself
          <<: 1                        | map merge requires map
          labels: {1: a}               | unsupported type
          env_file: spaced.env         | variable 'C ' contains whitespaces
          env_file: nameless.env       | no variable name on line '=x'
          tty: $TAG                    | invalid boolean: v7
          deploy: {replicas: $UNSET}   | strconv.Atoi: parsing ""
          dns: ["${UNSET?set it}"]     | dns.[]: "required variable UNSET is missing a value: set it"
          command: say "hi             | expecting closing quote
          environment: {A: .inf}       | json: unsupported value: +Inf
          x-a: [-.Inf]                 | json: unsupported value: -Inf
          user: .NaN                   | json: unsupported value: NaN
          hostname: 2031-05-06         | Hostname' expected type 'string', got unconvertible type 'time.Time'
          dns: [a, 2031-05-06]         | DNS[1]' expected type 'string'
          labels: {2031-05-06: a}      | unsupported type
          labels: {"": a}              | labels Additional property  is not allowed
          """)
  void invalidServicesAreRejected(String keys, String message) {
    assertRejected(message, service(keys));
  }

  @Test
  void emptyVariablesComeFromTheEnvironment() throws ComposeException {
    assertEquals(List.of("TAG=v7", "UNSET"), container("environment: [TAG=, UNSET]").getEnvList());
    assertEquals(List.of("A=1", "TAG=v7"), container("env_file: crlf.env").getEnvList());
  }

  @Test
  void shortFormsFollowDockersParsers() throws ComposeException {
    assertTrue(container("tty: '${UNSET:-yes}'").getTty());
    assertEquals(
        List.of("10.0.0.9 a", "::1 b"),
        container("extra_hosts: [a=10.0.0.9, 'b=[::1]', c]").getHostsList());
    assertEquals(List.of("say", "anb"), container("command: 'say \"a\\nb\" # c'").getArgsList());
    assertEquals("v:/data", container("volumes: ['v:/data']").getMounts(0).getTarget());
  }

  @Test
  void aliasesAreLimitedByTheirExpandedSize() throws ComposeException {
    var many = new StringBuilder("x-base: &base {image: redis}\nservices:\n");
    var nested = new StringBuilder("x-0: &n0 [a]\n");
    for (int i = 1; i <= 80; i++) {
      many.append("  s%s: *base\n".formatted(i));
      nested.append("x-%1$s: &n%1$s [*n%2$s, *n%2$s]\n".formatted(i, i - 1));
    }
    assertEquals(80, load(many.toString()).serviceNames().size());
    assertRejected("excessive aliasing", nested.toString());
  }

  @Test
  void versionDeterminesTheAllowedKeys() throws ComposeException {
    assertRejected(
        "Additional property init is not allowed", "version: '3.6'\n" + service("init: true"));
    assertTrue(spec("version: '3.7'\n" + service("init: true")).getTask().getContainer().getInit());
    assertRejected("version mismatched", "version: '3.8'", "version: '3'");
  }

  @Test
  void externalVolumeHasNoDriver() {
    assertRejected("conflicting parameters", "volumes: {data: {external: true, driver: nfs}}");
  }

  @Test
  void ignoredAddressesAndDeprecatedNamesAreLogged() throws ComposeException {
    load(service("ports: ['127.0.0.1:81:80']") + "\nvolumes: {data: {external: {name: old}}}");
    assertEquals(
        List.of(
            "ignoring IP-address (127.0.0.1:81:80/tcp) service will listen on '0.0.0.0'",
            "volume data: volume.external.name is deprecated in favor of volume.name"),
        warnings);
  }

  @Test
  void overrideReplacesPortsAndCountsButNotTrue() throws ComposeException {
    ServiceSpec merged =
        spec(
            service("tty: true, ports: ['81:80'], deploy: {replicas: 2}"),
            service("tty: false, ports: ['81:90'], deploy: {replicas: 0}"));
    assertTrue(merged.getTask().getContainer().getTty());
    assertEquals(0, merged.getReplicated().getReplicas());
    assertEquals(
        List.of(90),
        merged.getEndpoint().getPortsList().stream().map(PortConfig::getTargetPort).toList());
  }

  private void assertRejected(String message, String... texts) {
    String actual = assertThrows(ComposeException.class, () -> load(texts)).getMessage();
    assertTrue(actual.contains(message), actual);
  }

  private static String service(String keys) {
    return "services: {app: {image: redis, " + keys + "}}";
  }

  private ContainerSpec container(String keys) throws ComposeException {
    return spec(service(keys)).getTask().getContainer();
  }

  private ServiceSpec spec(String... texts) throws ComposeException {
    return new StackConverter(load(texts), new Namespace("s"), Files.of(files))
        .services(Map.of(), Map.of())
        .getFirst();
  }

  private Compose load(String... texts) throws ComposeException {
    List<String> names = new ArrayList<>();
    for (String text : texts) {
      names.add(names.size() + ".yml");
      files.put(names.getLast(), text);
    }
    return new ComposeLoader(Files.of(files), Files.of(Map.of("TAG", "v7")), warnings::add)
        .load(names);
  }
}
