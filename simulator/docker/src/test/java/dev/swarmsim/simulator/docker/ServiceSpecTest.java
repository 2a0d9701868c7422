package dev.swarmsim.simulator.docker;

import static dev.swarmsim.simulator.docker.CliFixture.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.google.protobuf.TextFormat;
import dev.swarmsim.scheduler.model.Meta;
import dev.swarmsim.scheduler.model.ServiceSpec;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceSpecTest {
  private final CliFixture cli = new CliFixture();

  private ServiceSpec created(String flags) {
    cli.out("service create -d " + flags);
    return cli.engine.writes.getLast().getCreateService().getSpec();
  }

  private ServiceSpec updated(String flags) {
    cli.out("service update -d " + flags + " web");
    return cli.engine.writes.getLast().getUpdateService().getSpec();
  }

  @Test
  void plainServiceHasOnlyTheGivenSettings() {
    ServiceSpec spec = created("--name web nginx");

    Golden.check("plain-spec", TextFormat.printer().printToString(spec));
  }

  @Test
  void everyFlagSetsItsField() {
    ServiceSpec spec =
        created(
            """
            --name web --replicas 6 --constraint node.role==worker --constraint node.labels.a!=b
            --placement-pref spread=node.labels.zone --replicas-max-per-node 2
            --reserve-cpu 0.5 --reserve-memory 64m --limit-cpu 1/2 --limit-memory 1GiB
            --restart-condition on-failure --restart-delay 1m30s --restart-max-attempts 3
            --restart-window 500ms --update-parallelism 2 --update-delay 3s
            --update-failure-action rollback --update-monitor 4s --update-max-failure-ratio 0.25
            --update-order start-first --rollback-parallelism 0 --rollback-order start-first
            -p 8080:80 -p published=53,target=5353,protocol=udp,mode=host -e A=1 --env B
            -l tier=front --container-label x=y --stop-grace-period 1s --hostname h
            --entrypoint 'sh -c' --log-driver json-file --generic-resource gpu=2
            --no-resolve-image nginx --flag -d 'a b'\
            """
                .replace('\n', ' '));

    Golden.check("full-spec", TextFormat.printer().printToString(spec));
  }

  @Test
  void severalPublishedPortsMayShareATarget() {
    ServiceSpec spec = created("--name web -p 8080-8081:80 nginx");

    assertEquals(
        List.of("8080:80", "8081:80"),
        spec.getEndpoint().getPortsList().stream()
            .map(port -> port.getPublishedPort() + ":" + port.getTargetPort())
            .toList());
  }

  @Test
  void envFilesComeFirstAndBareNamesComeFromTheEnvironment() {
    cli.files.put("web.env", "# colours\n  A=1 \n\nHOME\nNOBODY\n");

    ServiceSpec spec = created("--name web -e B=2 --env-file web.env nginx");

    assertEquals("[A=1 , HOME=/root, B=2]", spec.getTask().getContainer().getEnvList().toString());
  }

  @Test
  void fileOfVariablesThatIsMissingOrBrokenIsRejected() {
    cli.files.put("broken.env", "A B=1\n");

    assertEquals(
        "open no.env: no such file or directory\n",
        cli.run("service create --env-file no.env nginx").stderr());
    assertEquals(
        "invalid env file (broken.env): variable 'A B' contains whitespaces\n",
        cli.run("service create --env-file broken.env nginx").stderr());
  }

  @Test
  void flagsEndAtTheImage() {
    assertEquals(
        "[--replicas, 3]",
        created("--name web nginx --replicas 3").getTask().getContainer().getArgsList().toString());
  }

  @Test
  void serviceWithoutANameGetsOne() {
    assertEquals("brave_babbage", created("nginx").getAnnotations().getName());
    assertEquals("calm_babbage", created("nginx").getAnnotations().getName());
  }

  @Test
  void updateKeepsUnmentionedSettings() {
    cli.engine.services.add(Sample.web(3));

    assertEquals(Sample.web(3).getSpec(), updated(""));
  }

  @Test
  void listFlagsAddAndRemove() {
    var web = Sample.web(3).toBuilder();
    web.getSpecBuilder().getTaskBuilder().getPlacementBuilder().addConstraints("node.role==worker");
    web.getSpecBuilder().getTaskBuilder().getContainerBuilder().addEnv("B=1").addEnv("C=1");
    web.getSpecBuilder().getAnnotationsBuilder().putLabels("old", "1");
    cli.engine.services.add(web.build());

    ServiceSpec spec =
        updated(
            "--constraint-rm node.role==worker --constraint-add node.id==x --env-add A=2"
                + " --env-add B=2 --env-rm C --label-rm old --label-add new --publish-add 80");

    assertEquals("[node.id==x]", spec.getTask().getPlacement().getConstraintsList().toString());
    assertEquals("[A=2, B=2]", spec.getTask().getContainer().getEnvList().toString());
    assertEquals("{new=}", spec.getAnnotations().getLabelsMap().toString());
    assertEquals(80, spec.getEndpoint().getPorts(0).getTargetPort());
  }

  @Test
  void forceIncrementsTheCounter() {
    cli.engine.services.add(Sample.web(3));

    assertEquals(1, updated("--force").getTask().getForceUpdate());
  }

  @Test
  void firstUpdateSettingBringsTheDefaultsOfTheOthers() {
    cli.engine.services.add(Sample.web(3));

    ServiceSpec spec = updated("--update-delay 2s");

    assertEquals(1, spec.getUpdate().getParallelism());
    assertEquals(2 * SECOND, spec.getUpdate().getDelay());
    assertFalse(spec.hasRollback());
  }

  @Test
  void replicasOfAGlobalServiceAreRejected() {
    cli.engine.services.add(Sample.global());

    assertEquals(
        new DockerResult(1, "", "replicas can only be used with replicated mode\n"),
        cli.run("service update --replicas 2 glob"));
  }

  @Test
  void serviceIsInspectedInTheShapeOfTheApi() {
    cli.engine.services.add(Sample.web(3));

    cli.engine.services.set(
        0,
        Sample.web(3).toBuilder()
            .setMeta(Meta.newBuilder().setVersion(21).setCreatedAt(1_500_000_000L))
            .build());

    Golden.check("service-inspect", cli.out("service inspect web"));
    assertEquals(
        "web 3\n",
        cli.out("service inspect -f '{{.Spec.Name}} {{.Spec.Mode.Replicated.Replicas}}' web"));
    assertEquals(
        new DockerResult(1, "[]\n", "Error: no such service: nosuch\n"),
        cli.run("service inspect nosuch"));
  }
}
