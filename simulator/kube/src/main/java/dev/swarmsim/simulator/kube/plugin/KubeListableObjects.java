package dev.swarmsim.simulator.kube.plugin;

import dev.swarmsim.kubernetes.object.Selector;
import dev.swarmsim.kubernetes.object.SelectorParser;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.kubernetes.schema.ResourceName;
import dev.swarmsim.simulator.kube.KubeSoftware;
import dev.swarmsim.simulator.kube.node.PodHost;
import dev.swarmsim.simulator.kube.plane.CommittedChange;
import dev.swarmsim.simulator.run.cluster.ListableObjects;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The objects of Kubernetes, as {@code kubectl get} and {@code describe} find them. */
final class KubeListableObjects extends ListableObjects {
  /** Events are listed by the objects that they describe. */
  private static final List<ApiKind> KINDS =
      ApiKind.BUILT_IN.stream().filter(kind -> kind != ApiKind.EVENT).toList();

  private static final Pattern TAKES_VALUE =
      Pattern.compile(
          "-[nloL]|--(namespace|(field-)?selector|output|sort-by|label-columns|template|context"
              + "|kubeconfig|as|as-group|request-timeout|chunk-size)");

  private static final Pattern LABELS = Pattern.compile("(?:-l=?|--selector=)(.+)");
  private static final Pattern NAME_FIELD = Pattern.compile("metadata\\.name==?([^,]+)");
  private static final Pattern NO_SUCH_PHASE =
      Pattern.compile("status\\.phase==?+(?!(Pending|Running|Succeeded|Failed|Unknown)\\b)");

  private final KubeSoftware software;

  KubeListableObjects(KubeSoftware software) {
    this.software = software;
  }

  void committed(CommittedChange change) {
    ApiKind kind = change.kind();
    Tree before = change.before();
    if (!before.isEmpty()
        && KINDS.contains(kind)
        && (change.after().isEmpty() || !before.labels().equals(change.after().labels()))) {
      items(kind, before).forEach(this::remember);
    }
  }

  @Override
  protected Stream<Item> present() {
    return KINDS.stream()
        .flatMap(kind -> software.objects().all(kind).stream().flatMap(one -> items(kind, one)));
  }

  /**
   * Returns the items under which an object can be listed. A workload also counts as the pods or
   * jobs that it may generate, since these may never exist: a quota may reject its pods, and a cron
   * job may be suspended. A volume also counts under the name of its claim, which its row shows.
   */
  private static Stream<Item> items(ApiKind kind, Tree object) {
    String namespace = object.namespace();
    String workload = kind == ApiKind.POD ? PodHost.workload(object) : withoutHash(object);
    String generated = object.name() + "-";
    var items = new ArrayList<Item>();
    items.add(item(kind, namespace, object.name(), workload, object));
    Tree template = kind.podTemplate(object);
    if (kind != ApiKind.POD && !template.isEmpty()) {
      items.add(item(ApiKind.POD, namespace, generated, workload, template));
    }
    if (kind == ApiKind.CRON_JOB) {
      items.add(item(ApiKind.JOB, namespace, generated, workload, object.tree("spec.jobTemplate")));
    } else if (kind == ApiKind.VOLUME && object.has("spec.claimRef.name")) {
      String claim = object.text("spec.claimRef.name");
      items.add(item(kind, namespace, claim, claim, object));
    }
    return items.stream();
  }

  private static String withoutHash(Tree object) {
    String hash = "-" + object.labels().value("pod-template-hash");
    String name = object.name();
    return name.endsWith(hash) ? name.substring(0, name.length() - hash.length()) : name;
  }

  private static Item item(
      ApiKind kind, String namespace, String name, String workload, Tree labelled) {
    var labels = new TreeMap<String, String>();
    labelled.labels().forEach((key, value) -> labels.put(key, value.toString()));
    return new Item(kind.plural(), namespace, name, workload, labels);
  }

  @Override
  public Optional<Query> query(List<String> words, String namespace) {
    var arguments = new ArrayList<String>();
    var options = new ArrayList<String>();
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (TAKES_VALUE.matcher(word).matches() && i + 1 < words.size()) {
        options.add(word + "=" + words.get(++i));
      } else {
        (word.startsWith("-") ? options : arguments).add(word);
      }
    }
    if (arguments.size() < 2 || !arguments.getFirst().matches("get|describe")) {
      return Optional.empty();
    }
    String[] target = arguments.get(1).split("/", 2);
    var kinds = new TreeSet<String>();
    for (String word : target[0].toLowerCase(Locale.ROOT).split(",", -1)) {
      List<String> meant = kindsCalled(word.replaceFirst("\\..*", ""));
      if (meant.isEmpty()) {
        return Optional.empty();
      }
      kinds.addAll(meant);
    }
    var names = new TreeSet<String>();
    arguments.stream()
        .skip(target.length == 2 ? 1 : 2)
        .forEach(name -> names.add(name.substring(name.indexOf('/') + 1)));
    boolean everywhere = options.contains("-A") || options.contains("--all-namespaces");
    return Optional.of(
        new Query(
            kinds, everywhere ? Optional.empty() : Optional.of(namespace), filter(names, options)));
  }

  private static List<String> kindsCalled(String word) {
    return KINDS.stream()
        .map(ApiKind::resource)
        .filter(kind ->
            word.equals(kind.plural())
                || word.equals(kind.singular())
                || kind.shortNames().contains(word)
                || kind.categories().contains(word))
        .map(ResourceName::plural)
        .toList();
  }

  private static Predicate<Item> filter(Set<String> names, List<String> options) {
    Predicate<Item> filter = item -> names.isEmpty() || names.contains(item.name());
    for (String option : options) {
      var labels = LABELS.matcher(option);
      var name = NAME_FIELD.matcher(option);
      if (labels.matches()) {
        filter = filter.and(withLabels(labels.group(1)));
      } else if (NO_SUCH_PHASE.matcher(option).find()) {
        filter = filter.and(item -> !item.kind().equals(ApiKind.POD.plural()));
      } else if (name.find()) {
        filter = filter.and(item -> item.name().equals(name.group(1)));
      }
    }
    return filter;
  }

  private static Predicate<Item> withLabels(String text) {
    try {
      Selector selector = SelectorParser.parse(text);
      return item -> selector.matches(Tree.from(new TreeMap<>(item.labels())));
    } catch (IllegalArgumentException malformed) {
      return _ -> false;
    }
  }
}
