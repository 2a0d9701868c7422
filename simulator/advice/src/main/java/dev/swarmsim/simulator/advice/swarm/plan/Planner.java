package dev.swarmsim.simulator.advice.swarm.plan;

import com.google.protobuf.Message;
import dev.swarmsim.scheduler.model.Cluster;
import dev.swarmsim.scheduler.model.Config;
import dev.swarmsim.scheduler.model.Network;
import dev.swarmsim.scheduler.model.Node;
import dev.swarmsim.scheduler.model.Secret;
import dev.swarmsim.scheduler.model.Service;
import dev.swarmsim.scheduler.model.ServiceSpec;
import dev.swarmsim.scheduler.model.TaskState;
import dev.swarmsim.scheduler.store.ObjectKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.harm.Harm;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.advice.plan.Plan;
import dev.swarmsim.simulator.advice.plan.PlanRequest;
import dev.swarmsim.simulator.advice.swarm.harm.SwarmObservations;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Impact;
import dev.swarmsim.simulator.advice.swarm.rehearsal.ImpactWatch;
import dev.swarmsim.simulator.advice.swarm.rehearsal.Rehearsal;
import dev.swarmsim.simulator.advice.swarm.rehearsal.SwarmState;
import dev.swarmsim.simulator.base.text.NaturalOrder;
import dev.swarmsim.simulator.docker.DockerCli;
import dev.swarmsim.simulator.docker.stackfile.Namespace;
import dev.swarmsim.simulator.docker.stackfile.UnsetVariable;
import dev.swarmsim.simulator.run.CommandEnd;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Plans a docker command by running it in a rehearsal. */
public final class Planner {
  private static final String STACK_LABEL = "com.docker.stack.namespace";
  private static final Pattern PROGRESS =
      Pattern.compile("(Creating|Updating|Removing) (service|network|secret|config) (\\S+).*");
  private static final Pattern PORT_HOLDER =
      Pattern.compile("port '\\d+' is already in use by service '([^']+)'");
  private static final Pattern LOG_PREFIX = Pattern.compile("^time=\"[^\"]*\" level=warning msg=");

  /**
   * Docker's errors that quote a value of a stack file or a line of an environment file. The error
   * of a required variable quotes only its name and the message that the file has for this case.
   */
  private static final Pattern QUOTED_VALUE =
      Pattern.compile(
          "(?<=: )\"(?!required variable \\w+ is missing a value: ).*\"(?=; you may need to escape)"
              + "|(?<=variable )'.*'(?= contains whitespaces)"
              + "|(?<=no variable name on line )'.*'");

  private final Rehearsal rehearsal;
  private final boolean withValues;
  private final SwarmState before;
  private final CommandEnd end;

  /** The swarm when the command exits. Specs are read here, since a rollback undoes them. */
  private final SwarmState submitted;

  private final SwarmState after;
  private final SpecDiff diff;
  private final Map<String, Impact> impacts = new HashMap<>();

  private Planner(Rehearsal rehearsal, PlannedCommand command, boolean withValues, double failing) {
    this.rehearsal = rehearsal;
    this.withValues = withValues;
    this.before = rehearsal.state();
    ImpactWatch watch = rehearsal.watch();
    this.end = rehearsal.docker(rehearsal.manager(), command.line(), command.files());
    this.submitted = rehearsal.state();
    rehearsal.settle(failing == 0 ? () -> {} : new FailingTasks(rehearsal, before, failing));
    watch.close();
    watch.impacts().forEach(impact -> impacts.put(impact.service().getId(), impact));
    this.after = rehearsal.state();
    this.diff = new SpecDiff(before.store(), submitted.store(), withValues);
  }

  /** Plans a command, which stays applied to the rehearsal. */
  public static Plan plan(Rehearsal rehearsal, PlanRequest request) {
    var command = new PlannedCommand(request.words(), request.variables(), request.reader()::apply);
    return new Planner(rehearsal, command, request.withValues(), request.failing()).result(command);
  }

  private Plan result(PlannedCommand command) {
    var changes = new ArrayList<ObjectChange>();
    changes.addAll(changes(ObjectKind.CLUSTER, Planner::settings));
    changes.addAll(changes(ObjectKind.NODE, Node::getSpec));
    changes.addAll(changes(ObjectKind.NETWORK, Network::getSpec));
    changes.addAll(changes(ObjectKind.SECRET, Secret::getSpec));
    changes.addAll(changes(ObjectKind.CONFIG, Config::getSpec));
    changes.addAll(changes(ObjectKind.SERVICE, Service::getSpec));
    var sent = new TreeSet<String>(NaturalOrder.INSTANCE);
    var messages = new ArrayList<String>();
    for (String line : end.output().lines().filter(text -> !text.isBlank()).toList()) {
      Matcher progress = PROGRESS.matcher(line);
      if (!progress.matches()) {
        String message = LOG_PREFIX.matcher(line).replaceFirst("");
        messages.add(
            withValues ? message : QUOTED_VALUE.matcher(message).replaceAll(Advice.HIDDEN));
      } else if (progress.group(2).equals("service")) {
        sent.add(progress.group(3));
      }
    }
    ScenarioSpec run = rehearsal.scenario();
    List<Harm> harms =
        new SwarmObservations(before, after, command.words()).harms(List.copyOf(impacts.values()));
    var unset = new UnsetVariables(command, diff, withValues, end.exitCode() != 0);
    if (end.exitCode() != 0) {
      List<String> kept = keptByRejected(command);
      List<String> portHolders =
          PORT_HOLDER
              .matcher(end.output())
              .results()
              .map(found -> found.group(1))
              .filter(kept::contains)
              .toList();
      return new Plan(
          changes,
          List.of(String.join("\n", messages)),
          List.of(),
          List.of(),
          harms,
          Harm.doubts(harms),
          new SwarmPlanWording(
              before,
              after,
              run,
              portHolders.isEmpty() ? List.of() : kept,
              new TreeMap<>(),
              unset,
              portHolders),
          run);
    }
    List<String> orphans = orphans(sent);
    changes.stream()
        .filter(change -> change.rollout().isPresent())
        .forEach(change -> sent.remove(change.name()));
    // Other commands print the names and ids of their objects.
    messages.removeIf(
        line -> !command.deploysStack() && !line.toLowerCase(Locale.ROOT).startsWith("warning"));
    return new Plan(
        changes,
        List.of(),
        messages,
        List.copyOf(sent),
        harms,
        Harm.doubts(harms),
        new SwarmPlanWording(
            before, after, run, orphans, KeptNetworks.of(before, command), unset, List.of()),
        run);
  }

  /** Rotating a token or key changes a cluster, but not its spec. */
  private static Cluster settings(Cluster cluster) {
    return Cluster.newBuilder()
        .setSpec(cluster.getSpec())
        .setJoinTokens(cluster.getJoinTokens())
        .setUnlockKey(cluster.getUnlockKey())
        .build();
  }

  private List<String> orphans(Set<String> sent) {
    return submitted.services().stream()
        .filter(service -> sent.contains(ObjectKind.SERVICE.name(service)))
        .findFirst()
        .map(service -> orphans(stack(service), sent))
        .orElse(List.of());
  }

  private List<String> orphans(String stack, Collection<String> inFile) {
    return submitted.services().stream()
        .filter(service -> stack.equals(stack(service)))
        .map(ObjectKind.SERVICE::name)
        .filter(name -> !inFile.contains(name))
        .toList();
  }

  /** Returns the orphans of a stack whose deployment has ended before it sent all services. */
  private List<String> keptByRejected(PlannedCommand command) {
    List<ServiceSpec> specs =
        DockerCli.stackServices(command.line(), command.files(), UnsetVariable.Handler.NONE)
            .orElse(List.of());
    if (specs.isEmpty()) {
      return List.of();
    }
    return orphans(
        Namespace.of(specs.getFirst().getAnnotations()),
        specs.stream().map(spec -> spec.getAnnotations().getName()).toList());
  }

  private static String stack(Service service) {
    return service.getSpec().getAnnotations().getLabelsOrDefault(STACK_LABEL, "");
  }

  private <T> List<ObjectChange> changes(ObjectKind<T> kind, Function<T, Message> spec) {
    return Stream.of(before, submitted)
        .flatMap(state -> state.store().all(kind).stream())
        .map(kind::id)
        .distinct()
        .flatMap(id -> change(kind, id, spec).stream())
        .sorted(Comparator.comparing(ObjectChange::name, NaturalOrder.INSTANCE))
        .toList();
  }

  private <T> Optional<ObjectChange> change(
      ObjectKind<T> kind, String id, Function<T, Message> spec) {
    Optional<T> old = before.store().get(kind, id);
    Optional<T> now = submitted.store().get(kind, id);
    T object = now.or(() -> old).orElseThrow();
    Optional<Impact> impact = Optional.ofNullable(impacts.get(id));
    List<ObjectChange.Setting> settings = List.of();
    ObjectChange.Operation operation;
    if (old.isEmpty()) {
      operation = ObjectChange.Operation.ADD;
      if (object instanceof Service service) {
        settings =
            List.of(
                new ObjectChange.Setting(
                    "image",
                    Optional.empty(),
                    Optional.of(service.getSpec().getTask().getContainer().getImage())));
      }
    } else if (now.isEmpty()) {
      operation = ObjectChange.Operation.REMOVE;
    } else {
      boolean same = old.map(spec).equals(now.map(spec));
      settings = same ? List.of() : diff.between(spec.apply(old.get()), spec.apply(object));
      if (settings.isEmpty() && impact.filter(this::movesTasks).isEmpty()) {
        return Optional.empty();
      }
      operation = same ? ObjectChange.Operation.RESCHEDULE : ObjectChange.Operation.CHANGE;
    }
    String name = object instanceof Node node ? before.name(node) : kind.name(object);
    return Optional.of(
        new ObjectChange(
            kind.noun(),
            name,
            operation,
            settings,
            impact.map(new SwarmObservations(before, after)::rollout),
            impact.flatMap(found -> Assumptions.untriedImage(before, found.service())).stream()
                .toList(),
            old.isEmpty() && object instanceof Service created && stack(created).isEmpty()));
  }

  /** Returns whether tasks stop or start because of the command, and not on their own. */
  private boolean movesTasks(Impact impact) {
    Service service = impact.service();
    if (service.hasJobStatus()) {
      return before
          .store()
          .get(ObjectKind.SERVICE, service.getId())
          .filter(old -> old.getJobStatus().equals(service.getJobStatus()))
          .isEmpty();
    }
    boolean shutDown =
        impact.stopped().stream()
            .anyMatch(task ->
                after
                    .store()
                    .get(ObjectKind.TASK, task.getId())
                    .map(last -> last.getStatus().getState())
                    .filter(state -> state == TaskState.FAILED || state == TaskState.COMPLETE)
                    .isEmpty());
    return shutDown || (before.isSteady(service) && impact.after() > impact.before());
  }
}
