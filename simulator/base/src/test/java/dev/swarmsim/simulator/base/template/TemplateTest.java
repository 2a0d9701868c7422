package dev.swarmsim.simulator.base.template;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.simulator.base.text.json.Json;
import java.util.Map;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class TemplateTest {
  private static final Object SERVICE =
      Json.parse(
          """
          {"Name": "web", "Replicas": 3, "Ratio": 0.5, "Paused": false, "Labels": {"zone": "a", "disk": "ssd"},
           "Args": ["sleep", "100"], "Ports": [{"Port": 80}, {"Port": 443}], "Empty": []}
          """);

  private static String filled(String template) {
    return GoTemplate.parse(template).fill(SERVICE);
  }

  private static String rejected(String template) {
    return assertThrows(TemplateException.class, () -> filled(template)).getMessage();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "{{.Name}} has {{.Replicas}} # web has 3",
        "{{ .Labels.zone }}{{/* nobody sees this */}} # a",
        "{{.Labels}} {{.Args}} {{.Ratio}} {{.Paused}} # map[disk:ssd zone:a] [sleep 100] 0.5 false",
        "{{.Labels.rack}} # <no value>",
        "{{json .Labels}} {{json .Args}} # {\"zone\":\"a\",\"disk\":\"ssd\"} [\"sleep\",\"100\"]",
        "{{if .Paused}}p{{else if gt .Replicas 2}}many{{else}}few{{end}} # many",
        "{{if and .Name (not .Paused)}}on{{end}} # on",
        "{{if or .Paused .Empty}}x{{else}}neither{{end}} # neither",
        "{{range .Ports}}{{.Port}},{{end}} # 80,443,",
        "{{range $i, $p := .Ports}}{{if $i}}+{{end}}{{$p.Port}}{{end}} # 80+443",
        "{{range $key, $value := .Labels}}{{$key}}={{$value}};{{end}} # disk=ssd;zone=a;",
        "{{range .Empty}}x{{else}}none{{end}} # none",
        "{{range .Ports}}{{if eq .Port 443}}{{break}}{{end}}{{.Port}}{{end}} # 80",
        "{{range .Ports}}{{if eq .Port 80}}{{continue}}{{end}}{{.Port}}{{end}} # 443",
        "{{range .Ports}}{{$.Name}}{{end}} # webweb",
        "{{with .Labels}}{{.disk}}{{end}}{{with .Empty}}x{{else}}-{{end}} # ssd-",
        "{{$n := .Name}}{{if true}}{{$n = \"db\"}}{{end}}{{$n}} # db",
        "{{index .Args 1}} {{index .Labels \"zone\"}} {{(index .Ports 0).Port}} # 100 a 80",
        "{{len .Args}} {{len .Name}} {{slice .Name 1 3}} # 2 3 eb",
        "{{.Name | upper | printf \"%5s|%-5s|\" \"x\"}} #     x|WEB  |",
        "{{join .Args \"-\"}} {{index (split \"a,b\" \",\") 1}} # sleep-100 b",
        "{{title \"no way\"}} {{lower \"ABC\"}} {{truncate .Name 2}}{{pad .Name 1 0}} # No Way abc"
            + " we web",
        "{{eq .Name \"db\" \"web\"}} {{ne .Name \"web\"}} {{le .Replicas 3}} # true false true",
        "{{print 1 2 \"a\" 3}} {{printf \"%d%% of %v %q\" 5 .Args .Name}} # 1 2a3 5% of [sleep 100]"
            + " \"web\"",
        "a {{- \" b \" -}} c # a b c",
        "{{\"}}\"}}{{`\\n`}} # }}\\n",
      })
  void templatesRenderAsInGo(String template, String text) {
    assertEquals(text.strip(), filled(template).strip());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '#',
      quoteCharacter = '~',
      value = {
        "{{.Name # template: :1: unclosed action",
        "{{nosuch .Name}} # template: :1: function \"nosuch\" not defined",
        "{{if .Name}}x # template: :1: unexpected EOF",
        "{{end}} # template: :1: unexpected {{end}}",
        "{{}} # template: :1: missing value for command",
        "{{break}} # template: :1: {{break}} outside {{range}}",
        "{{.Health.Status}} # template: :1:9: executing \"\" at <.Health.Status>: map has no entry"
            + " for key \"Health\"",
        "{{index .Ports 2}} # template: :1:2: executing \"\" at <index>: error calling index: index"
            + " out of range: 2",
        "{{lt .Name 3}} # template: :1:2: executing \"\" at <lt>: error calling lt: incompatible"
            + " types for comparison",
      })
  void invalidTemplateGetsGosError(String template, String text) {
    assertEquals(text, rejected(template));
  }

  @Test
  void structRejectsFieldsThatItNeverHas() {
    var row = new Struct("service.serviceContext", Map.of("Name", "web"));

    var failure =
        assertThrows(TemplateException.class, () -> GoTemplate.parse("{{.Nosuch}}").fill(row));

    assertTrue(failure.isUnknownField());
    assertEquals(
        "template: :1:2: executing \"\" at <.Nosuch>: can't evaluate field Nosuch in type"
            + " *service.serviceContext",
        failure.getMessage());
  }

  @Test
  void methodTakesItsArgumentsAndIsNotWrittenAsJson() {
    Struct.Method label = arguments -> "label " + arguments.getFirst();
    var row = new Struct("row", Map.of("Name", "web", "Label", label));

    assertEquals("label zone", GoTemplate.parse("{{.Label \"zone\"}}").fill(row));
    assertEquals("{\"Name\":\"web\"}", GoTemplate.parse("{{json .}}").fill(row));
  }

  @Test
  void formattingFunctionsLeaveHeadingsUnchanged() {
    var headings = new Struct("row", Map.of("ID", "ID", "Name", "NAME"));

    String text = GoTemplate.parse("{{slice .ID 0 5}}\t{{lower .Name}}").headings(headings);

    assertEquals("ID\tNAME", text);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "{{range 999999999}}{{range 999999999}}{{end}}{{end}}",
        "{{pad .Name 999999999999 0}}",
        "{{$x := .Name}}{{range 99}}{{$x = print $x $x}}{{end}}",
        "{{$x := pad .Name 99999 0}}{{join (split $x \"\") $x}}",
        "{{range 99}}{{printf \"%999999s\" $.Name}}{{end}}"
      })
  void workAndOutputAreBounded(String template) {
    assertTrue(rejected(template).contains("swarmsim's limit"));
  }

  @Test
  void nestingIsBounded() {
    assertTrue(rejected("{{if 1}}".repeat(9_999)).contains("100 nested levels"));
    assertTrue(rejected("{{" + "(".repeat(9_999) + "}}").contains("100 nested levels"));
  }

  @Test
  void rowsShareOneBudgetThatAUsualFormatNeverExhausts() {
    GoTemplate usual = GoTemplate.parse("{{pad .Name 999 0}}");
    GoTemplate costly = GoTemplate.parse("{{range 900000}}{{end}}");

    for (int row = 0; row < 20_000; row++) {
      assertEquals(1_002, usual.fill(SERVICE).length());
    }
    assertEquals("", costly.fill(SERVICE));
    assertThrows(TemplateException.class, () -> costly.fill(SERVICE));
  }

  @Test
  void templateStopsWhenItsWorldIsClosed() {
    Thread.currentThread().interrupt();
    try {
      assertThrows(CancellationException.class, () -> filled("x"));
    } finally {
      assertTrue(Thread.interrupted());
    }
  }
}
