package dev.swarmsim.cli.testing.fuzz;

import dev.swarmsim.server.observed.RecordingSecrets;
import dev.swarmsim.server.observed.Replacements;
import dev.swarmsim.server.saved.SecretFreeScenario;
import dev.swarmsim.simulator.campaign.CampaignRun;
import dev.swarmsim.simulator.campaign.LogHeader;
import dev.swarmsim.simulator.campaign.RunRecord;
import dev.swarmsim.simulator.run.Failure;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.Map;
import java.util.TreeMap;

/** Keeps the secrets of a campaign's scenarios out of its results file. */
final class SecretFreeResults {
  private final Map<String, Replacements> byScenario = new TreeMap<>();

  /** Returns what the file may say of a scenario. One with secrets is known by its hash alone. */
  LogHeader.Source add(LogHeader.Source source, ScenarioSpec scenario) {
    RecordingSecrets secrets = SecretFreeScenario.secretsOf(scenario);
    byScenario.put(scenario.name(), secrets.forProse());

    boolean isPublic =
        secrets.all().placeholders().isEmpty()
            && SecretFreeScenario.withoutImportedValues(scenario).equals(scenario);
    return new LogHeader.Source(
        source.file(), source.hash(), source.sometimes(), source.text().filter(_ -> isPublic));
  }

  /** Returns a run whose texts, which may quote commands and their output, have no secrets. */
  CampaignRun hide(CampaignRun run) {
    RunRecord result = run.result();
    Replacements secrets = byScenario.get(result.scenario());
    if (secrets.placeholders().isEmpty()) {
      return run;
    }

    var untested = new TreeMap<String, String>();
    run.untested().forEach((check, why) -> untested.put(secrets.in(check), secrets.in(why)));
    return new CampaignRun(
        new RunRecord(
            result.scenario(),
            result.seed(),
            result.verdict(),
            result.failure().map(failure -> hide(failure, secrets)),
            result.traceHash(),
            result.virtualNanos(),
            result.events(),
            result.wallNanos(),
            result.repeated(),
            result.marks()),
        secrets.in(run.reason()),
        secrets.in(run.why()),
        run.statements().stream().map(secrets::in).toList(),
        untested,
        run.partial());
  }

  /** A signature has the numbers of its text masked, so it is derived again. */
  private static Failure hide(Failure failure, Replacements secrets) {
    String check = secrets.in(failure.check());
    String text = secrets.in(failure.text());
    return check.equals(failure.check()) && text.equals(failure.text())
        ? failure
        : Failure.of(check, failure.timeNanos(), text);
  }
}
