package dev.swarmsim.simulator.advice.swarm.plan;

import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.Block;
import dev.swarmsim.simulator.advice.Tone;
import dev.swarmsim.simulator.advice.plan.Forecast;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.PlanAdvice;
import dev.swarmsim.simulator.advice.rehearsal.Runs;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.stackfile.UnsetVariable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The variables of a stack file that are not set, and the settings that depend on them.
 *
 * <p>The files are converted once more with a trial value for each variable. The settings that then
 * differ depend on it. This finds uses through a YAML anchor or a volume too, and ignores those
 * that a later file overrides.
 */
final class UnsetVariables {
  /** Values to try: a text or a number, a path, a boolean, a duration and a name. */
  private static final List<String> PROBES = List.of("1", "/x", "true", "1s", "x");

  /**
   * @param name hidden if it may be a part of a private value
   * @param settings by service, the test for the names of the settings that depend on it
   */
  private record Variable(String name, SortedMap<String, Predicate<String>> settings) {
    /** Returns the services in which the plan writes a setting that depends on the variable. */
    List<String> changed(Forecast forecast) {
      var names = new ArrayList<String>();
      for (Runs<ObjectChange> change : forecast.changes()) {
        if (change.results().stream().anyMatch(this::isPartOf)) {
          names.add(change.results().getFirst().name());
        }
      }
      return names;
    }

    private boolean isPartOf(ObjectChange change) {
      Predicate<String> depends = settings.get(change.name());
      return change.kind().equals("service")
          && depends != null
          && (change.operation() == ObjectChange.Operation.ADD
              || change.settings().stream().map(ObjectChange.Setting::name).anyMatch(depends));
    }

    List<String> services() {
      return List.copyOf(settings.keySet());
    }
  }

  private final PlannedCommand command;
  private final SpecDiff diff;
  private final boolean rejected;
  private final List<Variable> variables = new ArrayList<>();

  /**
   * Finds the unset variables of a command. Only a command that deploys a stack has any.
   *
   * @param rejected whether Docker has rejected the command, which any unset variable may have
   *     caused
   */
  UnsetVariables(PlannedCommand command, SpecDiff diff, boolean withValues, boolean rejected) {
    this.rejected = rejected;
    this.command = command;
    this.diff = diff;
    var uses = new TreeMap<String, List<UnsetVariable>>();
    Optional<List<ServiceSpec>> specs =
        services(use -> {
          uses.computeIfAbsent(use.name(), _ -> new ArrayList<>()).add(use);
          return Optional.empty();
        });
    uses.forEach((name, all) -> {
      boolean hidden = !withValues && all.stream().allMatch(UnsetVariable::mayBePrivate);
      SortedMap<String, Predicate<String>> settings =
          specs.flatMap(known -> probe(name, known)).orElseGet(() -> allSettings(all));
      variables.add(new Variable(hidden ? Advice.HIDDEN : name, settings));
    });
  }

  private Optional<List<ServiceSpec>> services(UnsetVariable.Handler unset) {
    return DockerCli.stackServices(command.line(), command.files(), unset);
  }

  /** Returns the settings that depend on a variable; empty if the files reject every probe. */
  private Optional<SortedMap<String, Predicate<String>>> probe(
      String name, List<ServiceSpec> specs) {
    for (String value : PROBES) {
      Optional<List<ServiceSpec>> probed =
          services(use -> use.name().equals(name) ? Optional.of(value) : Optional.empty());
      if (probed.isPresent()) {
        return Optional.of(differences(specs, probed.get()));
      }
    }
    return Optional.empty();
  }

  /** Compares services by position: both lists have the same ones, since keys have no variables. */
  private SortedMap<String, Predicate<String>> differences(
      List<ServiceSpec> specs, List<ServiceSpec> probed) {
    var byService = new TreeMap<String, Predicate<String>>();
    for (int i = 0; i < specs.size(); i++) {
      List<ObjectChange.Setting> settings = diff.between(specs.get(i), probed.get(i));
      if (!settings.isEmpty()) {
        byService.put(
            specs.get(i).getAnnotations().getName(),
            name -> settings.stream().anyMatch(one -> overlap(one.name(), name)));
      }
    }
    return byService;
  }

  /**
   * Returns whether two names are the same setting, or one is a field of the other. A new mount or
   * port is one setting, and a changed one has a setting for each field.
   */
  private static boolean overlap(String one, String other) {
    return one.equals(other)
        || (one.endsWith("]") && other.startsWith(one))
        || (other.endsWith("]") && one.startsWith(other));
  }

  private static SortedMap<String, Predicate<String>> allSettings(List<UnsetVariable> uses) {
    var byService = new TreeMap<String, Predicate<String>>();
    uses.forEach(use -> use.service().ifPresent(service -> byService.put(service, _ -> true)));
    return byService;
  }

  /** Returns a paragraph for each variable. */
  List<Block> blocks(Forecast forecast) {
    var blocks = new ArrayList<Block>();
    for (Variable variable : variables) {
      List<String> changed = variable.changed(forecast);
      String effect =
          changed.isEmpty()
              ? ". This changes no service."
              : ". This changes " + Prose.list(changed) + ".";
      String text =
          "Variable %s is not set, so it is empty%s%s%s"
              .formatted(
                  variable.name(),
                  variable.services().isEmpty() ? "" : " in " + Prose.list(variable.services()),
                  rejected ? "." : effect,
                  variable.name().equals(Advice.HIDDEN)
                      ? " Its name may be a part of a value, in which a dollar sign is written $$;"
                          + " --with-values shows it."
                      : "");
      blocks.add(
          new Block.Paragraph(changed.isEmpty() && !rejected ? Tone.PLAIN : Tone.WARNING, text));
    }
    return blocks;
  }

  /** Returns a sentence on the variables that change a service, or may cause a rejection. */
  List<String> caveats(Forecast forecast) {
    var items = new ArrayList<String>();
    for (Variable variable : variables) {
      List<String> services = rejected ? variable.services() : variable.changed(forecast);
      if (!services.isEmpty()) {
        items.add(variable.name() + " in " + Prose.list(services));
      } else if (rejected) {
        items.add(variable.name());
      }
    }
    var sentences = new ArrayList<String>();
    PlanAdvice.addList(sentences, "Not set, and so empty: ", items.stream().distinct().toList());
    return sentences;
  }

  List<Map<String, Object>> json(Forecast forecast) {
    var all = new ArrayList<Map<String, Object>>();
    for (Variable variable : variables) {
      all.add(
          new JsonObject()
              .put("name", variable.name())
              .put("services", variable.services())
              .put("changes", variable.changed(forecast))
              .build());
    }
    return all;
  }
}
