package dev.swarmsim.server;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Specs that the docker command never sends. The expected values are those of dockerd 20.10.24. */
class SpecsApiTest {
  private final ServedSwarm swarm = ServedSwarm.swarm(1, 0, 0, 20);

  @AfterEach
  void end() {
    swarm.close();
  }

  /** Sends JSON that is written with single quotes. */
  private HttpResponse<String> post(String path, String body) {
    return swarm.post("m1", path, body.replace('\'', '"'));
  }

  private static String spec(String container, String task, String service) {
    return "{'Name':'web','TaskTemplate':{'ContainerSpec':{'Image':'nginx'%s}%s}%s}"
        .formatted(more(container), more(task), more(service));
  }

  private static String more(String fields) {
    return fields == null ? "" : "," + fields;
  }

  private HttpResponse<String> update(String spec) {
    var service = (Map<?, ?>) Json.parse(swarm.get("m1", "/services/web").body());
    return post(
        "/services/web/update?version=" + ((Map<?, ?>) service.get("Version")).get("Index"), spec);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          | 'Runtime':'vm' | unsupported runtime
          | 'Networks':[{'Target':'none'}] | could not find the corresponding predefined swarm network
          'Configs':[{'ConfigID':'a','ConfigName':'a'}] | | either File or Runtime should be set
          'Privileges':{'CredentialSpec':{}} | | must either provide
          'Privileges':{'CredentialSpec':{'Config':'a'}} | | isn't in config references
          'Mounts':[{'Target':'/a','BindOptions':{'Propagation':'up'}}] | | invalid MountPropagation
          'Mounts':[{'Target':'/a','TmpfsOptions':{'Mode':4294967296}}] | | of type fs.FileMode
          'Env':['A={{upper .Node.ID}}'] | | not defined
          """)
  void invalidSpecIsRejected(String container, String task, String error) {
    HttpResponse<String> response = post("/services/create", spec(container, task, null));

    assertTrue(response.statusCode() >= 400 && response.body().contains(error), response::body);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          | | | 'Isolation':'default'},'ForceUpdate':0
          | 'RestartPolicy':{'Window':0} | | {'Condition':'any','MaxAttempts':0,'Window':0}
          | | 'UpdateConfig':{'Monitor':0} | 'FailureAction':'pause','MaxFailureRatio'
          | | 'Networks':[{'Target':'host'}] | {'Replicas':1}},'Networks':[
          'Isolation':'HyperV' | | | 'Isolation':'hyperv'
          'Privileges':{'SELinuxContext':{}} | | | {'Disable':false,
          'Privileges':{'Seccomp':{'Mode':'custom','Profile':'e30='}} | | | 'Profile':'e30='
          'Mounts':[{'Target':'/a','Consistency':'cached','BindOptions':{}}] | | | 'Target':'/a'}]
          'Mounts':[{'Target':'/a','BindOptions':{'NonRecursive':true}}] | | | {'Propagation':'rprivate','NonRecursive':true}
          'Mounts':[{'Target':'/a','TmpfsOptions':{'Options':[['exec'],['uid','5']]}}] | | | 'Options':[['exec'],['uid','5']]
          """)
  void specIsStoredAsDockerStoresIt(String container, String task, String service, String stored) {
    post("/services/create", spec(container, task, service));

    String inspected = swarm.get("m1", "/services/web").body().replace('"', '\'');

    assertTrue(inspected.contains(stored), inspected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          'Resources':{} | | 2
          | 'EndpointSpec':{} | 2
          'Placement':{} | | 1
          """)
  void emptyObjectInPlaceOfNoneCanReplaceTheTask(String task, String service, int tasks) {
    post("/services/create", spec(null, null, null));
    swarm.pass(20);

    assertEquals(200, update(spec(null, task, service)).statusCode());
    swarm.pass(20);

    assertEquals(tasks, ((List<?>) Json.parse(swarm.get("m1", "/tasks").body())).size());
  }

  @Test
  void deprecatedListOfNetworksCanOnlyBeMigrated() {
    post("/services/create", spec(null, null, "'Networks':[{'Target':'host'}]"));
    swarm.pass(5);

    assertEquals(501, update(spec(null, null, "'Networks':[{'Target':'bridge'}]")).statusCode());
    assertEquals(200, update(spec(null, "'Networks':[{'Target':'bridge'}]", null)).statusCode());
  }

  @Test
  void ingressInTheDeprecatedListLeavesTasksNew() {
    post("/services/create", spec(null, null, "'Networks':[{'Target':'ingress'}]"));
    swarm.pass(20);

    assertEquals(1, swarm.get("m1", "/tasks").body().split("\"State\":\"new\"", -1).length - 1);
  }

  @Test
  void joinInATemplateTakesItsSeparatorFirst() {
    swarm.type(
        "m1",
        "service create -d --name web --hostname '{{join \"-\" .Service.Name .Task.Slot}}' nginx");
    swarm.pass(20);
    var container =
        (Map<?, ?>) ((List<?>) Json.parse(swarm.get("m1", "/containers/json").body())).getFirst();

    assertTrue(
        swarm
            .get("m1", "/containers/" + container.get("Id") + "/json")
            .body()
            .contains("\"Hostname\":\"web-1\""));
  }

  @Test
  void oldClientMayGiveTwoLocalNetworksOneName() {
    post("/v1.41/networks/create", "{'Name':'twin'}");

    assertTrue(
        post("/v1.41/networks/create", "{'Name':'twin'}")
            .body()
            .contains("\"Warning\":\"Network with name twin"));
    assertEquals(
        409, post("/v1.41/networks/create", "{'Name':'twin','CheckDuplicate':true}").statusCode());
    assertEquals(409, post("/v1.44/networks/create", "{'Name':'twin'}").statusCode());
  }

  @Test
  void localNetworkIsNotFoundInAnotherScope() {
    assertEquals(404, swarm.get("m1", "/networks/none?scope=global").statusCode());
  }

  @Test
  void volumeLabelMustBeAString() {
    assertEquals(400, post("/volumes/create", "{'Labels':{'copies':2}}").statusCode());
  }

  @Test
  void reservationOfANamedResourceFindsNoNode() {
    post(
        "/services/create",
        spec(
            null,
            "'Resources':{'Reservations':{'GenericResources':[{'NamedResourceSpec':{'Kind':'gpu','Value':'a'}}]}}",
            null));
    swarm.pass(5);

    assertTrue(swarm.get("m1", "/tasks").body().contains("insufficient resources on 1 node"));
  }

  @Test
  void slotOfAGlobalTaskIsItsNodeInATemplate() {
    swarm.type("m1", "service create -d --name web --mode global -e SLOT={{.Task.Slot}} nginx");
    swarm.pass(20);
    var task = (Map<?, ?>) ((List<?>) Json.parse(swarm.get("m1", "/tasks").body())).getFirst();

    String name = "web." + task.get("NodeID") + "." + task.get("ID");

    assertTrue(
        swarm
            .get("m1", "/containers/" + name + "/json")
            .body()
            .contains("SLOT=" + task.get("NodeID")));
  }

  @Test
  void endpointKeepsItsOldSpecIfNothingIsAllocated() {
    post("/networks/create", "{'Name':'back','Driver':'overlay'}");
    post("/services/create", spec(null, "'Networks':[{'Target':'back'}]", null));
    swarm.pass(20);

    update(spec(null, "'Networks':[{'Target':'back'}]", "'EndpointSpec':{}"));
    swarm.pass(20);

    assertTrue(swarm.get("m1", "/services/web").body().contains("\"Endpoint\":{\"Spec\":{},"));
  }

  @Test
  void detachedExecReadsTheEndOfItsInput() {
    swarm.type("m1", "run -d --name box nginx");
    var exec =
        (Map<?, ?>)
            Json.parse(post("/containers/box/exec", "{'Cmd':['cat'],'AttachStdin':true}").body());

    post("/exec/" + exec.get("Id") + "/start", "{'Detach':true}");
    swarm.pass(1);

    assertTrue(
        swarm.get("m1", "/exec/" + exec.get("Id") + "/json").body().contains("\"ExitCode\":0"));
  }
}
