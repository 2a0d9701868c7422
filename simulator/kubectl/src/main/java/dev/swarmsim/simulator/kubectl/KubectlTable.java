package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.simulator.base.text.Suggestions;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The table of commands. A flag is written as its name, its letter after a comma, and {@code =} if
 * it needs a value.
 */
final class KubectlTable {
  /**
   * One command.
   *
   * @param flags separated by spaces; {@code --} if the words after {@code --} are a container's
   *     command
   */
  record Entry(String name, String flags, Function<KubectlRun, CompletableFuture<Void>> action) {}

  /** The command without a name, which lists the others. */
  static final Entry HELP = group("");

  /** For a command without flags of its own, since an entry without any is a group. */
  private static final String PLAIN = "help,h";

  private static final String PRINTS = " output,o= dry-run ";
  private static final String FILES = " filename,f= recursive,R ";
  private static final String SELECTS = FILES + "selector,l= ";
  private static final String NEW = PRINTS + "save-config ";
  private static final String METADATA = PRINTS + SELECTS + "all overwrite";

  private static final List<Entry> ENTRIES =
      List.of(
          new Entry(
              "get",
              SELECTS
                  + "output,o= all-namespaces,A field-selector= no-headers show-labels show-kind"
                  + " label-columns,L= sort-by= ignore-not-found watch,w watch-only template="
                  + " subresource= raw=",
              run ->
                  run.line().has("raw")
                      ? KubectlDiscovery.health(run)
                      : new KubectlGet(run).start()),
          new Entry("describe", SELECTS + "all-namespaces,A", KubectlDescribe::start),
          new Entry(
              "events",
              "output,o= all-namespaces,A for= types= no-headers watch,w",
              run -> new KubectlEvents(run).start()),
          new Entry(
              "wait",
              SELECTS + "all all-namespaces,A field-selector= for= timeout=",
              run -> new KubectlWait(run).start()),
          new Entry("create", NEW + FILES + "validate", KubectlCreate::fromFiles),
          new Entry(
              "create deployment", NEW + "image= replicas,r= port= --", KubectlCreate::deployment),
          new Entry("create namespace", NEW, KubectlCreate::namespace),
          new Entry("create configmap", NEW + "from-literal= from-file=", KubectlCreate::configMap),
          group("create secret"),
          new Entry(
              "create secret generic",
              NEW + "from-literal= from-file= type=",
              KubectlCreate::secret),
          group("create service"),
          new Entry(
              "create service clusterip",
              NEW + "tcp= clusterip=",
              run -> KubectlCreate.service(run, "ClusterIP")),
          new Entry(
              "create service nodeport",
              NEW + "tcp= node-port=",
              run -> KubectlCreate.service(run, "NodePort")),
          new Entry(
              "create service loadbalancer",
              NEW + "tcp=",
              run -> KubectlCreate.service(run, "LoadBalancer")),
          new Entry("create job", NEW + "image= --", KubectlCreate::job),
          new Entry("create cronjob", NEW + "image= schedule= --", KubectlCreate::cronJob),
          new Entry(
              "create poddisruptionbudget",
              NEW + "selector= min-available= max-unavailable=",
              KubectlCreate::budget),
          new Entry(
              "run",
              NEW
                  + "image= port= env= labels,l= restart= command stdin,i tty,t attach rm quiet,q"
                  + " --",
              KubectlCreate::pod),
          new Entry(
              "expose",
              NEW + FILES + "port= target-port= type= name= protocol= selector= cluster-ip=",
              KubectlExpose::start),
          new Entry("apply", PRINTS + FILES + "validate", KubectlApply::start),
          new Entry("replace", NEW + FILES + "validate force grace-period=", KubectlReplace::start),
          new Entry("edit", FILES + "validate", run -> new KubectlEdit(run).start()),
          new Entry("patch", "output,o= patch,p= type= subresource=" + FILES, KubectlEdits::patch),
          new Entry(
              "delete",
              SELECTS
                  + "all all-namespaces,A field-selector= force now grace-period= cascade wait"
                  + " timeout= ignore-not-found",
              KubectlDelete::start),
          new Entry("scale", SELECTS + "all replicas= current-replicas=", KubectlEdits::scale),
          new Entry(
              "autoscale",
              NEW + FILES + "min= max= cpu= cpu-percent= memory= name=",
              KubectlAutoscale::start),
          group("set"),
          new Entry("set image", PRINTS + SELECTS + "all", KubectlEdits::setImage),
          new Entry("label", METADATA, run -> KubectlEdits.metadata(run, "labels")),
          new Entry("annotate", METADATA, run -> KubectlEdits.metadata(run, "annotations")),
          group("rollout"),
          new Entry("rollout status", SELECTS + "watch,w timeout=", KubectlRolloutStatus::start),
          new Entry("rollout history", SELECTS + "revision=", KubectlRollout::history),
          new Entry("rollout undo", SELECTS + "to-revision=", KubectlRollout::undo),
          new Entry("rollout restart", SELECTS, KubectlRollout::restart),
          new Entry("rollout pause", SELECTS, run -> KubectlRollout.pause(run, true)),
          new Entry("rollout resume", SELECTS, run -> KubectlRollout.pause(run, false)),
          new Entry("cordon", "selector,l=", run -> KubectlDrain.cordon(run, true)),
          new Entry("uncordon", "selector,l=", run -> KubectlDrain.cordon(run, false)),
          new Entry(
              "drain",
              "selector,l= ignore-daemonsets delete-emptydir-data force grace-period= timeout="
                  + " disable-eviction",
              KubectlDrain::drain),
          new Entry("taint", "selector,l= all overwrite", KubectlTaint::start),
          new Entry(
              "logs",
              "container,c= selector,l= tail= since= timestamps previous,p follow,f all-containers"
                  + " prefix max-log-requests=",
              KubectlStreams::logs),
          group("auth"),
          new Entry("auth can-i", "subresource= all-namespaces,A", KubectlAuth::canI),
          new Entry("exec", "container,c= stdin,i tty,t --", KubectlStreams::exec),
          new Entry("attach", "container,c= stdin,i", KubectlAttach::start),
          new Entry("cp", "container,c=", run -> new KubectlCopy(run).start()),
          group("config"),
          new Entry("config view", "output,o= template= minify raw", KubectlConfig::view),
          new Entry("config get-contexts", "output,o= no-headers", KubectlConfig::contexts),
          new Entry("config current-context", PLAIN, KubectlConfig::current),
          new Entry("config use-context", PLAIN, KubectlConfig::use),
          new Entry("config set-context", "current cluster= user=", KubectlConfig::set),
          new Entry(
              "config get-clusters",
              PLAIN,
              run -> KubectlConfig.names(run, run.config().clusters())),
          new Entry(
              "config get-users",
              PLAIN,
              run -> KubectlConfig.names(run, List.of(UserConfig.ADMIN))),
          new Entry("version", "output,o= client", KubectlDiscovery::version),
          new Entry("cluster-info", PLAIN, KubectlDiscovery::clusterInfo),
          new Entry(
              "api-resources",
              "output,o= namespaced api-group= verbs= no-headers",
              KubectlDiscovery::resources),
          new Entry("api-versions", PLAIN, KubectlDiscovery::versions));

  private static final Map<String, String> ALIASES =
      Map.of(
          "deploy",
          "deployment",
          "ns",
          "namespace",
          "cm",
          "configmap",
          "svc",
          "service",
          "cj",
          "cronjob",
          "pdb",
          "poddisruptionbudget");

  private KubectlTable() {}

  private static Entry group(String name) {
    return new Entry(name, "", KubectlTable::help);
  }

  private static List<Entry> below(Entry command) {
    return ENTRIES.stream()
        .filter(entry -> command.name().isEmpty() || entry.name().startsWith(command.name() + " "))
        .toList();
  }

  /**
   * Returns whether the next word names a command. Those of {@code cluster-info} are all missing.
   */
  static boolean takesSubcommand(Entry command) {
    return hasSubcommands(command) || command.name().equals("cluster-info");
  }

  private static boolean hasSubcommands(Entry command) {
    return !below(command).isEmpty();
  }

  static Entry subcommand(Entry command, String word) {
    String name = (command.name() + " " + ALIASES.getOrDefault(word, word)).strip();
    return name.equals("help")
        ? HELP
        : ENTRIES.stream()
            .filter(entry -> entry.name().equals(name))
            .findFirst()
            .orElseThrow(() -> unknown(command, word, name));
  }

  private static KubectlException unknown(Entry group, String word, String name) {
    if (RealKubectl.hasCommand(group.name(), word)) {
      return KubectlException.needsServe("the command `" + name + "`");
    }
    String error =
        switch (group.name()) {
          case "" -> "unknown command \"%s\" for \"kubectl\"\n".formatted(word);
          case "create" ->
              KubectlException.usage("Unexpected args: [" + word + "]", "create").getMessage();
          default ->
              KubectlException.usage("unknown command \"" + word + "\"", group.name()).getMessage();
        };
    return new KubectlException(
        Suggestions.nearest(name, ENTRIES.stream().map(Entry::name).toList())
            .filter(near -> !near.equals(group.name()))
            .map(near -> error + "\nswarmsim: did you mean `" + near + "`?")
            .orElse(error.strip()));
  }

  /** Returns the flags of all commands, in the form of {@link Entry#flags}. */
  static Stream<String> allFlags() {
    return ENTRIES.stream().flatMap(entry -> Stream.of(entry.flags().strip().split(" +", -1)));
  }

  /** Prints the flags of a command and the commands below it. */
  static CompletableFuture<Void> help(KubectlRun run) {
    Entry command = run.line().command();
    if (!command.flags().isEmpty()) {
      run.print("Flags of kubectl " + command.name() + ":");
      Stream.of(command.flags().strip().split(" +", -1))
          .forEach(flag ->
              run.print(
                  flag.equals("--")
                      ? "  -- COMMAND..."
                      : "  --" + flag.replace(",", ", -").replace("=", " VALUE")));
    }
    if (hasSubcommands(command)) {
      run.print("Commands of swarmsim's built-in kubectl:");
      below(command).stream()
          .filter(entry -> !entry.flags().isEmpty())
          .forEach(entry -> run.print("  " + entry.name()));
    }
    run.print("All commands take --namespace, --context, --request-timeout, --as and --help.");
    return KubectlRun.done();
  }
}
