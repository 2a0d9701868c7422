package dev.swarmsim.cli.ci;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class HelmChartsTest {
  private static final String TEMPLATE = "shop/templates/web.yaml";

  @TempDir private Path repository;

  private void chart(String directory, String descriptor) throws IOException {
    Path templates = Files.createDirectories(repository.resolve(directory + "/templates"));
    Files.writeString(templates.resolve("web.yaml"), "");
    Files.writeString(templates.resolveSibling("Chart.yaml"), descriptor);
  }

  private String find(String from, String template, String label) throws IOException {
    var checkout =
        new Checkout(
            Map.of("GITHUB_WORKSPACE", repository.toString()),
            Files.createDirectories(repository.resolve(from)));
    return new HelmCharts(checkout)
        .template(template, label)
        .map(found -> checkout.path(found.file()) + ":" + found.line())
        .orElse("none");
  }

  @BeforeEach
  void cloneRepository() throws IOException {
    Files.createDirectory(repository.resolve(".git"));
  }

  @ParameterizedTest
  @ValueSource(strings = {".", "k8s", "k8s/store/templates", "shop"})
  void chartIsFoundByItsNameFromAnyDirectory(String from) throws IOException {
    chart("k8s/store", "\ufeffname: 'shop'\r\nversion: 1.0.0\r\n");
    chart("shop", "name: billing");
    chart("broken", "name: [");

    assertEquals("k8s/store/templates/web.yaml:1", find(from, TEMPLATE, ""));
  }

  @Test
  void twoChartsOfOneNameAreToldApartOnlyByTheirVersion() throws IOException {
    chart("old", "{name: shop, version: 1.0.0}");
    chart("new", "{name: shop, version: 2.0.0+a}");

    assertEquals("none", find("old", TEMPLATE, ""));
    assertEquals("new/templates/web.yaml:1", find("old", TEMPLATE, "shop-2.0.0_a"));
    assertEquals("none", find(".", TEMPLATE, "shop-3.0.0"));
  }

  @Test
  void dependencyIsFoundUnderItsAlias() throws IOException {
    chart(
        "shop",
        """
        name: shop
        dependencies:
          - {name: redis, alias: cache}
          - {name: base, repository: file://../common}
          - name: postgresql-ha
          - name: postgresql
        """);
    chart("shop/charts/store", "name: redis");
    chart("common", "name: base");
    chart("elsewhere", "name: postgresql");

    assertEquals(
        "shop/charts/store/templates/web.yaml:1",
        find(".", "shop/charts/cache/templates/web.yaml", ""));
    assertEquals(
        "common/templates/web.yaml:1", find(".", "shop/charts/base/templates/web.yaml", ""));
    assertEquals("shop/Chart.yaml:6", find(".", "shop/charts/postgresql/templates/web.yaml", ""));
    assertEquals("none", find(".", "shop/charts/unknown/templates/web.yaml", ""));
  }

  @Test
  void commentCannotLeadOutOfItsChart() throws IOException {
    chart("shop", "name: shop");
    chart("other", "name: other");

    assertEquals("none", find(".", "shop/templates/../../other/templates/web.yaml", ""));
  }

  @Test
  void pathBeginsAtARepositoryInsideTheWorkspace() throws IOException {
    chart("app/shop", "name: shop");
    Files.createDirectory(repository.resolve("app/.git"));

    assertEquals("shop/templates/web.yaml:1", find("app", TEMPLATE, ""));
  }
}
