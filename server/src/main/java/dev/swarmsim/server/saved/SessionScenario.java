package dev.swarmsim.server.saved;

import dev.swarmsim.server.http.HttpRequest;
import dev.swarmsim.server.http.HttpResponse;
import dev.swarmsim.server.kube.KubectlCommands;
import dev.swarmsim.server.kube.ReplayDisks;
import dev.swarmsim.server.observed.ClientCommand;
import dev.swarmsim.server.observed.ClientCommands;
import dev.swarmsim.server.observed.SecretValues;
import dev.swarmsim.server.session.Journal;
import dev.swarmsim.server.session.SessionWorld;
import dev.swarmsim.server.swarm.EngineCommands;
import dev.swarmsim.simulator.base.text.Durations;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.ValueMask;
import dev.swarmsim.simulator.machine.CommandClient;
import dev.swarmsim.simulator.run.WorldStage;
import dev.swarmsim.simulator.runner.exercise.ExercisePlay;
import dev.swarmsim.simulator.scenario.Action;
import dev.swarmsim.simulator.scenario.ClusterLayout;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.Target;
import dev.swarmsim.simulator.scenario.read.ScenarioReader;
import dev.swarmsim.simulator.scenario.write.ScenarioComments;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;

/** Receives the replay of a session as its journal, and then saves that as a scenario. */
public final class SessionScenario implements Journal {
  private static final int FIRST_ERROR = 400;
  private static final String UNTESTED =
      "apart from the state of its nodes, it also passes without its faults, so it has tested"
          + " nothing of what they did";

  /** The translators of an API, and the built-in client whose commands they write. */
  private record Api(String program, ClientCommands whole, ClientCommands masked) {}

  private final SecretValues secrets = new SecretValues();
  private final Omissions omissions = new Omissions();
  private final Map<Long, Consumer<Optional<HttpResponse>>> pending = new TreeMap<>();
  private long calls;
  private boolean hasClients;
  private boolean masksClients = true;

  // Set when the world is opened.
  private SessionWorld world;
  private StageHistory history;

  /** By the first word of an endpoint's name. */
  private Map<String, Api> apis;

  @Override
  public String about() {
    return "saved as a scenario";
  }

  @Override
  public void began(SessionWorld opened) {
    world = opened;
    history = new StageHistory(world.cluster());
    apis = new TreeMap<>();
    apis.put("engine", api("docker", EngineCommands::new));
    if (world.header().kubernetes().isPresent()) {
      apis.put("kube-apiserver", api("kubectl", KubectlCommands::new));
    }
  }

  private Api api(
      String program, BiFunction<WorldStage, Optional<ValueMask>, ClientCommands> translators) {
    return new Api(
        program,
        translators.apply(world.cluster(), Optional.empty()),
        translators.apply(
            world.cluster(), masksClients ? Optional.of(secrets.mask()) : Optional.empty()));
  }

  @Override
  public long called(WorldStage stage, String endpoint, HttpRequest request) {
    calls++;
    String[] words = endpoint.split(" ", 2);
    if (apis.containsKey(words[0])) {
      hasClients = true;
      pending.put(calls, translate(apis.get(words[0]), words[1], request));
    } else if (endpoint.equals(ReplayDisks.ENDPOINT)) {
      omissions.add("a change of the disks' speed for a write of another version");
    } else if (!endpoint.equals("control")) {
      omissions.add("a request to a published port");
    }
    return calls;
  }

  private Consumer<Optional<HttpResponse>> translate(Api api, String node, HttpRequest request) {
    Function<Optional<HttpResponse>, ClientCommand> translation =
        api.whole().translate(node, request);
    Function<Optional<HttpResponse>, ClientCommand> masking = api.masked().translate(node, request);
    long atNanos = history.nowNanos();
    return response -> {
      ClientCommand command = translation.apply(response);
      command.omissions().forEach(omissions::add);
      if (command.line().isEmpty()) {
        return;
      }
      SessionInput input =
          history.add(
              Optional.empty(),
              Action.Command.of(api.program(), new Target.Node(node), command.line()),
              Optional.empty());
      input.step = input.step.at(atNanos);
      input.files.putAll(command.files());
      ClientCommand masked = masking.apply(response);
      List<String> further =
          masked.omissions().stream().filter(one -> !command.omissions().contains(one)).toList();
      input.masked = Optional.of(new ClientCommand(masked.line(), masked.files(), further));
      if (response.isPresent()) {
        int status = response.get().status();
        int exitCode = status > 0 && status < FIRST_ERROR ? 0 : 1;
        input.ended(history.nowNanos(), new CommandClient.Result(exitCode, "", ""));
      }
    };
  }

  @Override
  public void responded(long number, WorldStage stage, HttpResponse response) {
    if (pending.containsKey(number)) {
      pending.remove(number).accept(Optional.of(response));
    }
  }

  /** Treats real clients like typed commands, for a scenario that is run and not saved. */
  public void keepValuesOfClients() {
    masksClients = false;
  }

  /** Names a part of the session that the replay lacks. */
  public void omit(String what) {
    omissions.add(what);
  }

  /**
   * Returns the scenario. Call it once, after the replay.
   *
   * @param withSecrets whether to keep secrets, passwords and the private values of real clients
   */
  public SavedScenario save(ScenarioReader reader, boolean withSecrets) {
    return save(reader, withSecrets, true);
  }

  private SavedScenario save(ScenarioReader reader, boolean withSecrets, boolean rounds) {
    if (world.live().exercise().isPresent()) {
      return saveAnswer();
    }
    pending.values().forEach(request -> request.accept(Optional.empty()));
    boolean keepsOpened = world.header().steps() && !rounds;
    noteSettings(keepsOpened);
    var steps =
        new SessionSteps(
            history,
            setup(withSecrets || !masksClients),
            reader,
            withSecrets ? Optional.empty() : Optional.of(secrets),
            omissions);
    var repeated =
        new RepeatedValues(
            secrets.hiddenIn(withSecrets ? "" : ScenarioWriter.write(steps.exact())));
    repeated.choose(steps.exact(), history, reader);
    Set<ScenarioSpec> drafts = rounds ? steps.roundings() : Set.of(steps.exact());
    ScenarioTrial best = closestTrial(drafts.stream().map(repeated::hide).toList(), reader);
    var notes = new ArrayList<>(omissions.notes());
    notes.replaceAll(repeated::hideInNote);
    best.differences().forEach(difference -> notes.add("differs: " + difference));
    ScenarioSpec saved = best.scenario();
    if (keepsOpened) {
      saved = OpenedParts.addTo(saved, world.scenario(), history, reader, notes);
    }
    if (rounds && best.passesWithoutFaults()) {
      notes.add("note: " + UNTESTED);
      // A run prints this text, and no comment.
      saved = saved.but().about(Prose.capitalized(UNTESTED) + ".").build();
    }
    history.violation.ifPresent(failure ->
        notes.add(
            "note: the check "
                + failure.check()
                + " has failed in the session, and a run ends at that failure"));
    var head = new ArrayList<String>();
    if (history.leadNanos() > 0) {
      head.add(
          "The cluster boots first, so all times are "
              + Durations.format(history.leadNanos())
              + " later than on the page.");
    }
    if (rounds
        && best.scenario().steps().stream().anyMatch(step -> step.atNanos() % 1_000_000 != 0)) {
      head.add("Some times are not rounded, because the run would then take another course.");
    }
    if (best.scenario().steps().stream()
        .anyMatch(step -> step.action().toString().matches(".*SWM(TKN|KEY)-.*"))) {
      notes.add(
          "note: a join token or unlock key is valid only with this seed; for a campaign, let an"
              + " earlier step print it, with \"as: TOKEN\"");
    }
    if (hasClients) {
      notes.add(
          "left out: the reads of real clients, and any faults for clients, such as lose-response");
    }
    if (withSecrets) {
      notes.add("kept: all values, with any secrets and passwords");
    } else if (masksClients) {
      notes.addAll(privacyNotes(repeated));
      if (hasClients && !best.differences().isEmpty()) {
        notes.add(
            "note: the run may differ because of a hidden value; report --with-secrets keeps them");
      }
    } else if (hasClients) {
      notes.add(
          "kept: the values of real clients, except recognized passwords; a lock file has them"
              + " too");
    }
    notes.replaceAll(Prose::oneLine);
    head.addAll(notes);
    return new SavedScenario(
        ScenarioWriter.write(saved, new ScenarioComments(head, Map.of()), Optional.empty()), notes);
  }

  private SavedScenario saveAnswer() {
    ExercisePlay play = world.live().exercise().orElseThrow();
    var notes = new ArrayList<>(List.of("kept: all typed lines, with any secrets in them"));
    if (hasClients) {
      notes.add("left out: the requests of real clients; an answer has only the terminal's lines");
    }
    ScenarioSpec answered = world.scenario().with(play.exercise().answeredBy(play.answer("", 0)));
    return new SavedScenario(
        ScenarioWriter.write(answered, new ScenarioComments(notes, Map.of()), Optional.empty()),
        notes);
  }

  private List<String> privacyNotes(RepeatedValues repeated) {
    var notes = new ArrayList<String>();
    if (hasClients) {
      notes.add(
          "left out: the private values from real clients, such as those of variables, commands and"
              + " configs");
      notes.add(
          "kept: their other settings, such as names, images, mounts, labels for selectors, and"
              + " commands like sleep 5");
    }
    if (history.inputs.stream()
        .anyMatch(
            input -> input.step.action() instanceof Action.Command && input.masked.isEmpty())) {
      notes.add(
          "kept: typed commands and their files, with any password that was not recognized by its"
              + " name");
    }
    if (history.inputs.stream()
        .anyMatch(input -> input.line.filter(line -> !line.isPlain()).isPresent())) {
      notes.add("kept: lines of the shell, with any secret that they put together from parts");
    }
    if (repeated.needed() > 0) {
      notes.add(
          "kept: "
              + Prose.count(repeated.needed(), "private value")
              + " whose text is also a name, an image or a setting that the run needs");
    }
    if (world.scenario().cluster().imported().isPresent()) {
      notes.add("kept: the imported cluster, with hashes in place of its private values");
    }
    return notes;
  }

  /**
   * Like {@link #save}, but the times are not rounded, so that a run has the same events. An opened
   * scenario keeps its {@link OpenedParts}.
   */
  public SavedScenario saveExactly(ScenarioReader reader, boolean withSecrets) {
    return save(reader, withSecrets, false);
  }

  /** Returns the trial with the roundest times that keep the outcome, or else the closest one. */
  private ScenarioTrial closestTrial(List<ScenarioSpec> roundings, ScenarioReader reader) {
    var trials = new ArrayList<ScenarioTrial>();
    for (ScenarioSpec rounded : roundings) {
      trials.add(new ScenarioTrial(rounded, history, reader));
      if (trials.getLast().differences().isEmpty()) {
        break;
      }
    }
    return Collections.min(trials, Comparator.comparingInt(trial -> trial.differences().size()));
  }

  private void noteSettings(boolean keepsOpened) {
    long nowNanos = history.nowNanos() - history.leadNanos();
    boolean dropsOpened = world.header().steps() && !keepsOpened;
    if (dropsOpened && !world.scenario().expect().claims().isEmpty()) {
      omissions.add("the expectations of the opened scenario; these are what the session has seen");
    }
    if (dropsOpened
        && world.scenario().steps().stream().anyMatch(step -> step.atNanos() > nowNanos)) {
      omissions.add("the steps of the opened scenario that are still to come");
    }
    if (world.header().kubernetes().filter(settings -> !settings.cloud()).isPresent()) {
      omissions.add("the option --no-cloud, so load balancers get an address");
    }
    if (world.live().lesson().flatMap(lesson -> lesson.stages().swarm()).isPresent()) {
      omissions.add("the swarm that the lesson runs beside this cluster");
    }
  }

  /** Returns the parts of the served scenario that a session uses. */
  private ScenarioSpec setup(boolean withSecrets) {
    ScenarioSpec served = world.scenario();
    ClusterLayout cluster =
        (withSecrets ? served : SecretFreeScenario.withoutImportedValues(served)).cluster();
    return ScenarioSpec.on(cluster, "experiment")
        .seed(world.header().seed())
        .servedNanos(Optional.of(served.servedNanos().orElse(world.cluster().bootNanos())))
        .settings(served.settings())
        .network(served.network())
        .disk(served.disk())
        .clocks(served.clocks())
        .containers(served.containers())
        .limits(served.limits())
        .build();
  }
}
