package dev.swarmsim.simulator.docker.stackfile;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class CloudStackfileTest {
  @Test
  void stackfileEqualsItsComposeFile() throws ComposeException {
    Compose cloud =
        Files.load(
            """
            web: {image: nginx, autoredeploy: true, restart: always, target_num_containers: 3}
            agent: {image: a, deployment_strategy: EVERY_NODE, tags: [eu], mem_limit: 64m}
            """);
    Compose compose =
        Files.load(
            """
            services:
              web: {image: nginx, deploy: {replicas: 3, restart_policy: {condition: any}}}
              agent:
                image: a
                deploy:
                  mode: global
                  placement: {constraints: [node.labels.eu==true]}
                  resources: {limits: {memory: 64m}}
                  restart_policy: {condition: none}
            """);
    assertEquals(compose.print(), cloud.print());
    assertTrue(
        cloud.warnings().getFirst().matches("(?s).*discontinued.*options: autoredeploy\n\n"));
  }

  @Test
  void unknownStrategyIsRejectedAtItsPlace() {
    var error =
        assertThrows(
            ComposeException.class, () -> Files.load("a:\n  image: a\n  deployment_strategy: all"));
    assertEquals("stack.yml:3:24", error.place().toString());
  }

  @Test
  void composeFileOfVersionOneIsRejectedAsByDocker() {
    var error = assertThrows(ComposeException.class, () -> Files.load("web: {image: nginx}"));
    assertEquals("(root) Additional property web is not allowed", error.getMessage());
  }
}
