package dev.swarmsim.simulator.advice.kube.plan;

import dev.swarmsim.kubernetes.custom.CustomType;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.advice.Advice;
import dev.swarmsim.simulator.advice.kube.harm.CustomRoute;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeRehearsal;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubeState;
import dev.swarmsim.simulator.advice.kube.rehearsal.KubectlErrors;
import dev.swarmsim.simulator.advice.plan.ObjectChange;
import dev.swarmsim.simulator.base.text.Prose;
import dev.swarmsim.simulator.engine.imported.HashKeys;
import dev.swarmsim.simulator.kube.imported.ClusterFile;
import dev.swarmsim.simulator.kube.imported.CustomDefinition;
import dev.swarmsim.simulator.kube.imported.CustomObject;
import dev.swarmsim.simulator.kube.imported.CustomResources;
import dev.swarmsim.simulator.kube.imported.DerivedSecret;
import dev.swarmsim.simulator.kube.imported.ServiceReference;
import dev.swarmsim.simulator.kubectl.KubectlCli;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the custom resources in a command's manifests with those of the cluster file. The
 * simulated copy of the cluster lacks their definitions, so its kubectl writes none of them. The
 * copy also lacks the real roles, so definitions and roles are compared after the command has
 * created them there.
 */
final class CustomChanges {
  private static final String SECRETS_FILE = "derived-secrets.yaml";

  /** The names of definitions whose objects are likely to refer to services. */
  private static final Pattern ROUTES =
      Pattern.compile("\\w*(route\\w*|prox(y|ie)s|virtualse\\w+|ingresses|mappings)\\..*");

  private final KubeRehearsal run;
  private final KubeState submitted;
  private final String command;
  private final CustomResources known;

  /** By kind and name; a later manifest of one object replaces the earlier one. */
  private final SequencedMap<String, CustomRoute> routes = new LinkedHashMap<>();

  private final List<ObjectChange> changes = new ArrayList<>();
  private final Set<ObjectChange> doubted = new HashSet<>();
  private final List<String> unchanged = new ArrayList<>();
  private final List<DerivedSecret> secrets = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private final Set<String> doubts = new TreeSet<>();
  private final Set<String> advice = new TreeSet<>();
  private final Set<String> unchangedUids = new TreeSet<>();
  private final Set<ApiKind> deletedKinds = EnumSet.noneOf(ApiKind.class);
  private final Set<String> kinds = new TreeSet<>();

  /** Compares the manifests of a command that has just run. */
  CustomChanges(
      KubeRehearsal run, KubeState before, List<String> words, Map<String, String> files) {
    this.run = run;
    this.submitted = run.state();
    this.command = KubectlCli.command(words);
    Optional<ClusterFile> file = ClusterFile.of(run.scenario());
    this.known = file.map(one -> one.capture().custom()).orElse(CustomResources.UNKNOWN);
    for (CustomObject object : known.objects().values()) {
      if (!object.services().isEmpty()) {
        put(
            new CustomRoute(
                object.kind(), object.label(), object.services(), CustomRoute.Origin.STORED));
      }
    }
    for (Tree manifest : file.isEmpty() ? List.<Tree>of() : KubectlCli.objectsOf(words, files)) {
      if (CustomResources.isOne(manifest)
          && CustomType.definitionOf(manifest, before.objects()).isEmpty()) {
        kinds.add(manifest.text("kind") + " " + manifest.text("apiVersion"));
        compare(known.scoped(manifest));
      } else if (command.equals("delete")) {
        ApiKind.of(manifest)
            .filter(kind -> CustomResources.ROLES.contains(kind) && known.knows(kind))
            .ifPresent(kind -> deleteRole(kind, manifest));
      }
    }
    if (losesPort(before)) {
      known.unread().keySet().stream()
          .filter(ROUTES.asMatchPredicate())
          .forEach(name -> doubts.add("the " + name + ", which were not read"));
    }
  }

  private void deleteRole(ApiKind kind, Tree given) {
    Tree manifest = kind.isNamespaced() ? given : given.without("metadata.namespace");
    deletedKinds.add(kind);
    if (known.find(manifest).isPresent()) {
      changes.add(
          ObjectChange.of(
              KubePlanner.noun(kind), label(manifest), ObjectChange.Operation.REMOVE, List.of()));
    }
  }

  /** Returns whether this class lists a kind's deletions, since the copy lacks its objects. */
  boolean listsDeletions(ApiKind kind) {
    return deletedKinds.contains(kind);
  }

  /** Returns whether a service has gone, or no longer has one of its ports. */
  private boolean losesPort(KubeState before) {
    for (Tree old : before.objects().notIn(ApiKind.SERVICE, submitted.objects())) {
      Tree now = submitted.objects().find(ApiKind.SERVICE, old.key()).orElse(Tree.EMPTY);
      if (!portsOf(now).containsAll(portsOf(old))) {
        return true;
      }
    }
    return false;
  }

  private static List<String> portsOf(Tree service) {
    return service.trees("spec.ports").stream()
        .flatMap(port -> Stream.of(port.text("name"), Long.toString(port.number("port"))))
        .filter(port -> !port.isEmpty())
        .toList();
  }

  private void put(CustomRoute route) {
    routes.put(route.kind() + " " + route.name(), route);
  }

  private void compare(Tree manifest) {
    Optional<CustomObject> stored = known.find(manifest);
    Optional<String> unread = known.whyUnread(manifest).filter(_ -> stored.isEmpty());
    Optional<String> rejection = rejection(manifest, stored.isPresent());
    if (rejection.isPresent()) {
      errors.add(noun(manifest) + " " + label(manifest) + ": " + rejection.get());
    } else if (unread.isPresent()) {
      advice.add(howToRead(manifest, unread.get()));
      add(manifest, ObjectChange.Operation.UNKNOWN, List.of(), "which was not read");
    } else if (stored.isEmpty() && known.definitionOf(manifest).isEmpty()) {
      withoutDefinition(manifest);
    } else if (command.equals("delete")) {
      stored.ifPresent(_ -> write(manifest, ObjectChange.Operation.REMOVE, List.of()));
    } else if (stored.isEmpty() && command.matches("apply|create")) {
      write(manifest, ObjectChange.Operation.ADD, List.of());
    } else if (!command.equals("apply")) {
      write(manifest, ObjectChange.Operation.UNKNOWN, List.of());
    } else if (stored.get().canCompare()) {
      update(manifest, known.differences(stored.get(), manifest));
    } else {
      if (!known.key().canCompare()) {
        advice.add(
            "With the hash key of its import, the plan would show which custom resources change"
                + HashKeys.HINT
                + ".");
      }
      add(manifest, ObjectChange.Operation.UNKNOWN, List.of(), "which cannot be compared");
    }
  }

  /** Returns why the real kubectl fails, as far as the names in the cluster file show that. */
  private Optional<String> rejection(Tree manifest, boolean exists) {
    String version = manifest.text("apiVersion").replaceFirst(".*/", "");
    Optional<CustomDefinition> definition =
        CustomType.definitionOf(manifest, submitted.objects())
            .map(CustomDefinition::of)
            .or(() -> known.definitionOf(manifest));
    if (manifest.name().isEmpty() && command.equals("apply")) {
      return Optional.of("resource name may not be empty");
    } else if (definition.isEmpty()) {
      return Optional.empty();
    } else if (!definition.get().versions().contains(version)) {
      return Optional.of(
          "no matches for kind \"%s\" in version \"%s\"; the cluster serves %s"
              .formatted(
                  manifest.text("kind"),
                  manifest.text("apiVersion"),
                  Prose.list(definition.get().versions())));
    } else if (exists) {
      return Optional.of("it already exists").filter(_ -> command.equals("create"));
    }
    String namespace = manifest.namespace();
    boolean homeless =
        definition.get().isNamespaced()
            && run.unknowns().unread().knows(ApiKind.NAMESPACE)
            && submitted.objects().find(ApiKind.NAMESPACE, "", namespace).isEmpty();
    return Optional.of("namespaces \"" + namespace + "\" not found")
        .filter(_ -> homeless && !command.equals("delete"));
  }

  /**
   * Adds a resource whose kind has no definition. That is only a doubt and no certain rejection,
   * since an aggregated API server serves kinds without definitions.
   */
  private void withoutDefinition(Tree manifest) {
    String kind = ApiKind.qualifiedKind(manifest);
    changes.add(
        ObjectChange.of(noun(manifest), label(manifest), ObjectChange.Operation.ADD, List.of()));
    doubts.add(
        run.assumptions()
            .likelyHarm(
                "the missing definition of " + kind,
                "kubectl rejects the " + kind + "; install its definition first."));
  }

  private void update(Tree manifest, List<CustomObject.Difference> differences) {
    if (differences.isEmpty()) {
      addUnchanged(manifest);
    } else {
      write(manifest, ObjectChange.Operation.CHANGE, settings(differences));
    }
  }

  /** Returns whether the copy has created an object that the real cluster has already. */
  boolean isUnchanged(Tree created) {
    return unchangedUids.contains(created.uid());
  }

  private void addUnchanged(Tree manifest) {
    unchanged.add(ApiKind.qualifiedKind(manifest).toLowerCase(Locale.ROOT) + "/" + manifest.name());
  }

  private static List<ObjectChange.Setting> settings(List<CustomObject.Difference> differences) {
    Optional<String> hidden = Optional.of(Advice.HIDDEN);
    return differences.stream()
        .map(one ->
            new ObjectChange.Setting(
                one.path().replaceFirst("^(spec|metadata)\\.", ""),
                hidden.filter(_ -> one.before()),
                hidden.filter(_ -> one.after())))
        .toList();
  }

  private void write(
      Tree manifest, ObjectChange.Operation operation, List<ObjectChange.Setting> settings) {
    add(manifest, operation, settings, "whose controller does not run on the copy");
  }

  private void add(
      Tree manifest,
      ObjectChange.Operation operation,
      List<ObjectChange.Setting> settings,
      String clause) {
    changes.add(ObjectChange.of(noun(manifest), label(manifest), operation, settings));
    doubted.add(changes.getLast());
    doubts.add(doubt(manifest.text("kind"), clause));
    if (command.matches("apply|create|replace|delete")) {
      follow(manifest, command.equals("delete") ? Tree.EMPTY : manifest);
    }
  }

  /** Records the secret and the services of a resource. {@code next} is empty if it is deleted. */
  private void follow(Tree manifest, Tree next) {
    Optional<CustomObject> stored = known.find(manifest);
    Optional<DerivedSecret> secret = DerivedSecret.of(next);
    secret.ifPresent(secrets::add);
    stored
        .flatMap(CustomObject::secret)
        .ifPresent(old ->
            doubts.addAll(new DroppedKeys(submitted, run.unknowns()).ofDerived(old, secret)));
    List<ServiceReference> services = ServiceReference.in(next);
    List<String> named = services.stream().map(ServiceReference::key).toList();
    boolean redirected =
        stored.stream()
            .flatMap(one -> one.services().stream())
            .anyMatch(old -> !named.contains(old.key()));
    put(
        new CustomRoute(
            ApiKind.qualifiedKind(manifest),
            label(manifest),
            services,
            redirected ? CustomRoute.Origin.REDIRECTED : CustomRoute.Origin.WRITTEN));
  }

  /**
   * Creates stand-ins for the secrets that the controllers of the written resources would create,
   * so that pods do not wait for them. The doubt about each of these resources covers this
   * assumption.
   */
  void createSecrets() {
    if (!secrets.isEmpty()) {
      String manifests =
          secrets.stream()
              .map(one -> one.standIn().toString())
              .collect(Collectors.joining("\n---\n"));
      run.kubectl(List.of("apply", "-f", SECRETS_FILE), Map.of(SECRETS_FILE, manifests));
    }
  }

  /** Returns the text of a doubt. Users' assumption files match the words before the clause. */
  private static String doubt(String kind, String clause) {
    return "the custom resource " + kind + ", " + clause;
  }

  private String howToRead(Tree manifest, String reason) {
    String name =
        known
            .definitionOf(manifest)
            .map(CustomDefinition::name)
            .orElse(CustomResources.DEFINITIONS);
    return reason.equals(CustomResources.NOT_SAVED)
        ? "The cluster file lacks custom resources. A new import would show which of them change."
        : "The import could not list %s (%s). A new one that can would show what changes."
            .formatted(name, reason);
  }

  /**
   * Compares a definition or a role that the copy has created, since it had none. Returns false if
   * the cluster file cannot show what the real cluster has.
   */
  boolean addCreated(ApiKind kind, Tree created) {
    if (!known.knows(kind) || !command.equals("apply")) {
      return false;
    }
    Tree object = kind.typed(created);
    Optional<List<CustomObject.Difference>> differences;
    if (kind == ApiKind.DEFINITION) {
      CustomDefinition desired = CustomDefinition.of(object);
      differences =
          Optional.ofNullable(known.definitions().get(desired.kind()))
              .map(present ->
                  present.hasSpecOf(desired)
                      ? List.of()
                      : List.of(new CustomObject.Difference("spec", true, true)));
    } else {
      Optional<CustomObject> stored = known.find(object);
      if (stored.filter(one -> !one.canCompare()).isPresent()) {
        return false;
      }
      differences = stored.map(one -> known.differences(one, object));
    }
    addCreated(KubePlanner.noun(kind), object, differences);
    return true;
  }

  /** Adds a created object: new without a list of differences, unchanged with an empty one. */
  private void addCreated(
      String noun, Tree object, Optional<List<CustomObject.Difference>> differences) {
    if (differences.isEmpty()) {
      changes.add(ObjectChange.of(noun, label(object), ObjectChange.Operation.ADD, List.of()));
    } else if (differences.get().isEmpty()) {
      addUnchanged(object);
      unchangedUids.add(object.uid());
    } else if (differences.get().stream().anyMatch(one -> one.path().startsWith("roleRef."))) {
      errors.add(noun + " " + label(object) + ": roleRef: cannot change roleRef");
    } else {
      changes.add(
          ObjectChange.of(
              noun, label(object), ObjectChange.Operation.CHANGE, settings(differences.get())));
    }
  }

  /** Returns the kind in lower case, with its group if a built-in one has the same name. */
  static String noun(Tree manifest) {
    String kind = manifest.text("kind");
    boolean ambiguous = ApiKind.BUILT_IN.stream().anyMatch(one -> one.kind().equals(kind));
    return (ambiguous ? ApiKind.qualifiedKind(manifest) : kind).toLowerCase(Locale.ROOT);
  }

  private static String label(Tree manifest) {
    return manifest.namespace().isEmpty() ? manifest.name() : manifest.key();
  }

  /** Adds a kind that kubectl has not found, unless its manifests have been compared. */
  void addUndefined(KubectlErrors.Undefined type) {
    if (!kinds.contains(type.kind() + " " + type.apiVersion())) {
      String noun = type.kind().toLowerCase(Locale.ROOT);
      changes.add(ObjectChange.of(noun, type.name(), ObjectChange.Operation.UNKNOWN, List.of()));
      doubts.add(doubt(type.kind(), "whose definition and controller the copy lacks"));
    }
  }

  List<ObjectChange> changes() {
    return changes;
  }

  /** Returns the changes that have their own doubt. Unordered: do not iterate over them. */
  Set<ObjectChange> doubted() {
    return doubted;
  }

  List<String> unchanged() {
    return unchanged;
  }

  List<String> errors() {
    return errors;
  }

  Set<String> doubts() {
    return doubts;
  }

  /** Returns advice on which doubts a new import would resolve. */
  List<String> advice() {
    return List.copyOf(advice);
  }

  /** Returns the custom resources that name services after the command. */
  List<CustomRoute> routes() {
    return List.copyOf(routes.values());
  }
}
