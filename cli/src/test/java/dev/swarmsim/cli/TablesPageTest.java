package dev.swarmsim.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.swarmsim.cli.command.ExitCode;
import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.HarmRule;
import dev.swarmsim.simulator.advice.kube.audit.KubeAuditRule;
import dev.swarmsim.simulator.advice.swarm.audit.SwarmRule;
import dev.swarmsim.simulator.check.Checks;
import dev.swarmsim.simulator.kube.check.KubeRule;
import dev.swarmsim.simulator.machine.check.RaftRule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Generates the rows of the manual's reference tables from the tables of the code. A column that
 * the code lacks is written in the page, and kept. {@code -Dgolden.rewrite=true} writes them.
 */
final class TablesPageTest {
  private static final String UNDESCRIBED = " (describe it here) |\n";

  @Test
  void rulesOfCheckAreThoseOfTheCode() throws IOException {
    rules("SwarmRule", SwarmRule.values());
    rules("KubeAuditRule", KubeAuditRule.values());
    rules("HarmRule", HarmRule.values());
  }

  @Test
  void builtInChecksAreThoseOfTheCode() throws IOException {
    table(
        "built-in-checks",
        "RaftRule",
        _ -> Stream.of(RaftRule.values()).map(rule -> row(code(rule.checkName()), rule.about())));
    table(
        "built-in-checks",
        "Checks",
        _ ->
            Checks.ALL.stream()
                .skip(RaftRule.values().length)
                .map(kind -> row(code(kind.name()), kind.about())));
    table(
        "built-in-checks",
        "KubeRule",
        _ -> Stream.of(KubeRule.values()).map(rule -> row(code(rule.checkName()), rule.about())));
  }

  @Test
  void exitCodesAreThoseOfTheCodeAndOfTheHelp() throws IOException {
    var names = new TreeMap<Integer, String>();
    Pattern.compile("(\\d+) ([a-z]+(?: [a-z]+)*)")
        .matcher(ProductConstants.value("HelpCommand.GENERAL").toString())
        .results()
        .forEach(match -> names.put(Integer.valueOf(match.group(1)), match.group(2)));

    assertEquals(
        Stream.of(ExitCode.class.getFields())
            .map(field -> (Integer) ProductConstants.field(ExitCode.class, field.getName()))
            .collect(Collectors.toSet()),
        names.keySet());
    described(
        "exit-codes",
        "ExitCode",
        names.entrySet().stream().map(one -> one.getKey() + " | " + one.getValue()));
  }

  @Test
  void commandsOfKubectlAreThoseOfTheCode() throws IOException {
    table(
        "kubectl",
        "KubectlTable",
        _ -> items("KubectlTable.ENTRIES").map(TablesPageTest::kubectlRow));
  }

  @Test
  void commandsOfTheShellAreThoseOfTheCode() throws IOException {
    table(
        "shell",
        "Builtins",
        _ ->
            Stream.of(
                row("built into the shell", names("Builtins.OF_THE_SHELL")),
                row("shells and tests", names("Builtins.PROGRAMS")),
                row("utilities", names("Utilities.ALL")),
                row("network tools", names("NetworkTools.ALL"))));
  }

  /** Returns nothing for an entry without flags, which only groups other commands. */
  private static String kubectlRow(Object entry) {
    String flags = ProductConstants.field(entry, "flags").toString().strip();
    return flags.isEmpty()
        ? ""
        : row(
            code(ProductConstants.field(entry, "name")),
            Stream.of(flags.split(" +", -1))
                .map(flag ->
                    code(
                        flag.equals("--")
                            ? "-- COMMAND"
                            : "--" + flag.replace("=", "").replace(",", "/-")))
                .collect(Collectors.joining(" ")));
  }

  /** Generates a row for each key, with the rest of its old row and the rows that continue it. */
  private static void described(String page, String source, Stream<String> keys)
      throws IOException {
    table(
        page,
        source,
        old ->
            keys.map(key -> {
              Matcher row =
                  Pattern.compile("(?m)^\\| " + Pattern.quote(key) + " \\|.*\n(\\| \\|.*\n)*")
                      .matcher(old);
              return row.find() ? row.group() : "| " + key + " |" + UNDESCRIBED;
            }));
  }

  /** Replaces the rows of the table below the comment that names the source. */
  private static void table(String page, String source, Function<String, Stream<String>> rows)
      throws IOException {
    Path file = Path.of("../docs/reference", page + ".md");
    String text = Files.readString(file);
    Matcher table =
        Pattern.compile("<!-- Rows from " + source + "\\b.*\n\n.*\n.*\n((\\|.*\n)*)").matcher(text);
    assertTrue(table.find(), file + " has no table of " + source);
    String generated = rows.apply(table.group(1)).collect(Collectors.joining());

    Golden.check(
        file, text.substring(0, table.start(1)) + generated + text.substring(table.end(1)));
    assertFalse(generated.contains(UNDESCRIBED), file + " has a row without a description");
  }

  /** Generates the name and the description of each rule, and keeps the rest of its old row. */
  private static void rules(String source, AuditRule[] rules) throws IOException {
    table("check", source, old -> Stream.of(rules).map(rule -> ruleRow(rule, old)));
  }

  private static String ruleRow(AuditRule rule, String oldRows) {
    String start = "| " + code(rule.id()) + " | ";
    Matcher old = Pattern.compile(Pattern.quote(start) + "[^|]*(\\|.*\n)").matcher(oldRows);
    return start + rule.description() + " " + (old.find() ? old.group(1) : "|" + UNDESCRIBED);
  }

  private static Stream<?> items(String constant) {
    Object value = ProductConstants.value(constant);
    return value instanceof Map<?, ?> map
        ? map.keySet().stream()
        : ((Collection<?>) value).stream();
  }

  private static String names(String constant) {
    return items(constant).map(TablesPageTest::code).sorted().collect(Collectors.joining(" "));
  }

  private static String row(String name, String text) {
    return "| " + name + " | " + text + " |\n";
  }

  private static String code(Object name) {
    return "`" + name + "`";
  }
}
