package dev.swarmsim.cli.operate;

import dev.swarmsim.cli.ci.Alert;
import dev.swarmsim.cli.ci.Checkout;
import dev.swarmsim.cli.ci.CiCase;
import dev.swarmsim.cli.ci.CiResult;
import dev.swarmsim.cli.ci.FileLine;
import dev.swarmsim.cli.ci.HelmCharts;
import dev.swarmsim.simulator.advice.assumption.Settlement;
import dev.swarmsim.simulator.advice.audit.AuditRule;
import dev.swarmsim.simulator.advice.audit.ReportedFinding;
import dev.swarmsim.simulator.advice.audit.Severity;
import dev.swarmsim.simulator.advice.audit.SourcePlace;
import dev.swarmsim.simulator.base.text.Prose;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Describes the outcome of {@code check} for build servers, with a file for each finding. */
final class CheckResults {
  private static final Alert.Rule REJECTED =
      new Alert.Rule(
          "rejected",
          "kubectl or docker would reject this input.",
          "Correct it, and check again. Nothing else has been examined.");

  private static final String SUITE = "swarmsim check";

  private final Checkout checkout;
  private final HelmCharts charts;
  private final Severity failOn;
  private final Optional<FileLine> input;

  /**
   * @param failOn the least severity that fails the check
   * @param inputs the names of what was checked, without a cluster to which it was applied
   * @param template one of the templates, if the input was rendered from a single chart
   */
  CheckResults(Checkout checkout, Severity failOn, List<String> inputs, Optional<String> template) {
    this.checkout = checkout;
    this.charts = new HelmCharts(checkout);
    this.failOn = failOn;
    Optional<FileLine> file =
        inputs.size() == 1 ? FileLine.of(inputs.getFirst(), 0) : Optional.empty();
    this.input = file.or(() -> template.flatMap(charts::descriptor));
  }

  /**
   * Returns a test case for the check, and one for each finding. What does not fail the check
   * counts as skipped. A waived finding has no alert, since GitHub would keep that open.
   *
   * @param remarks the verdict, and what it rests on
   */
  CiResult of(List<ReportedFinding> findings, Settlement settlement, List<String> remarks) {
    var cases = new ArrayList<CiCase>();
    cases.add(
        CiCase.of("the check has run", group(input), input, 0)
            .ended(CiCase.Status.PASSED, "", String.join("\n", remarks)));
    var notes = new ArrayList<>(remarks);
    for (ReportedFinding finding : findings) {
      Alert.Rule rule = finding.rule().map(CheckResults::rule).orElse(REJECTED);
      Optional<FileLine> place = place(finding);
      CiCase found = CiCase.of(finding.id(), group(place), place, 0);
      if (finding.waiver().isPresent()) {
        String reason = "Waived: " + finding.waiver().get();
        cases.add(found.ended(CiCase.Status.SKIPPED, reason, ""));
        notes.add(finding.id() + ": " + reason);
        continue;
      }
      String severity = Prose.word(finding.severity());
      String title = finding.rule().isEmpty() ? rule.id() : finding.id() + " (" + severity + ")";
      String message = message(finding, settlement);
      var alert = new Alert(finding.id(), title, rule, finding.severity(), found.place(), message);
      cases.add(
          found
              .ended(status(finding), severity + ": " + finding.lines().getFirst(), message)
              .alerting(List.of(alert)));
    }
    return new CiResult(
        List.of(new CiResult.Suite(SUITE, input, 0, List.of(), cases)), notes, misplaced(findings));
  }

  private String group(Optional<FileLine> place) {
    return place.map(at -> checkout.path(at.file())).orElse(SUITE);
  }

  private List<String> misplaced(List<ReportedFinding> findings) {
    var lacking = new TreeSet<String>();
    int unplaced = 0;
    for (ReportedFinding finding : findings) {
      if (finding.waiver().isPresent()) {
        continue;
      }
      unplaced += place(finding).isEmpty() ? 1 : 0;
      Optional<String> template = finding.source().flatMap(SourcePlace::template);
      if (template.isPresent()
          && charts.template(template.get(), finding.source().get().chart()).isEmpty()) {
        lacking.add(template.get());
      }
    }
    var sentences = new ArrayList<String>();
    if (!lacking.isEmpty()) {
      sentences.add(
          "no chart below %s has %s, or several do; for findings that point to templates, run check in the chart's repository"
              .formatted(checkout.searchRoot(), Prose.list(lacking)));
    }
    if (unplaced > 0) {
      sentences.add(
          "no file is known for %s, and GitHub rejects such SARIF; to point to the rendered manifests, save them as one file and check that"
              .formatted(Prose.count(unplaced, "finding")));
    }
    return sentences;
  }

  private CiCase.Status status(ReportedFinding finding) {
    if (finding.severity().compareTo(failOn) > 0) {
      return CiCase.Status.SKIPPED;
    }
    return finding.dependsOn().isEmpty() ? CiCase.Status.FAILED : CiCase.Status.ERROR;
  }

  private Optional<FileLine> place(ReportedFinding finding) {
    if (finding.source().isEmpty()) {
      return input;
    }
    SourcePlace source = finding.source().get();
    // Rendered manifests may be kept in a repository that lacks their chart.
    return source
        .template()
        .flatMap(template -> charts.template(template, source.chart()))
        .or(() -> FileLine.of(source.file(), source.line()));
  }

  private static Alert.Rule rule(AuditRule rule) {
    return new Alert.Rule(
        rule.id(),
        rule.description(),
        "To see the run behind a finding, repeat swarmsim check with --show-run --only "
            + rule.id()
            + ". To accept a finding, give --waive its name and your reason.");
  }

  private static String message(ReportedFinding finding, Settlement settlement) {
    var lines = new ArrayList<>(finding.lines());
    finding
        .dependsOn()
        .forEach(doubt -> lines.add("Undecided: this finding depends on " + doubt + "."));
    finding.dependsOn().stream()
        .flatMap(doubt -> Stream.ofNullable(settlement.lines().get(doubt)))
        .distinct()
        .forEach(assumption -> lines.add("If it is true, state: " + assumption.line()));
    if (finding.rule().isPresent()) {
      finding
          .source()
          .flatMap(SourcePlace::template)
          .ifPresent(template -> lines.add("Rendered from " + template + "."));
    }
    return String.join("\n", lines);
  }
}
