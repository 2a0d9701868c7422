package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.simulator.kubectl.text.GoYaml;
import dev.swarmsim.simulator.kubectl.text.TabbedText;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** {@code kubectl config}, which shows and changes the {@link UserConfig}. */
final class KubectlConfig {
  private KubectlConfig() {}

  static CompletableFuture<Void> view(KubectlRun run) {
    KubectlLine line = run.line();
    line.requireArguments(0);
    UserConfig config = run.config();
    String current = line.text("context", config.current());
    boolean minify = line.flag("minify");
    if (minify && current.isEmpty()) {
      throw new KubectlException("current-context must exist in order to minify");
    }
    var clusters = new ArrayList<Tree>();
    for (String node : minify ? List.of(config.server(line)) : config.clusters()) {
      clusters.add(Tree.of("name", node, "cluster", Tree.of("server", ApiConnection.url(node))));
    }
    var contexts = new ArrayList<Tree>();
    for (String name : minify ? List.of(current) : config.contexts().keys()) {
      contexts.add(Tree.of("name", name, "context", config.contexts().get(name)));
    }
    Tree user = Tree.of("token", line.flag("raw") ? UserConfig.ADMIN : "REDACTED");
    Tree file =
        Tree.of("apiVersion", "v1", "kind", "Config", "clusters", clusters, "contexts", contexts)
            .put("current-context", minify ? current : config.current())
            .put("users", List.of(Tree.of("name", UserConfig.ADMIN, "user", user)));
    run.write(1, line.has("output") ? ObjectPrinter.print(line, file) : GoYaml.of(file));
    return KubectlRun.done();
  }

  static CompletableFuture<Void> contexts(KubectlRun run) {
    KubectlLine line = run.line();
    Tree contexts = run.config().contexts();
    boolean names = line.has("output");
    var table = new TabbedText();
    if (!names && !line.flag("no-headers")) {
      table.line(0, "CURRENT\tNAME\tCLUSTER\tAUTHINFO\tNAMESPACE");
    }
    for (String name : line.arguments().isEmpty() ? contexts.keys() : line.arguments()) {
      if (contexts.get(name) instanceof Tree context) {
        String mark = name.equals(run.config().current()) ? "*" : " ";
        table.line(
            0,
            names
                ? name
                : String.join(
                    "\t",
                    mark,
                    name,
                    context.text("cluster"),
                    context.text("user"),
                    context.text("namespace")));
      } else {
        run.fail(new KubectlException("context " + name + " not found"));
      }
    }
    run.write(1, table.asTable());
    return KubectlRun.done();
  }

  /** Prints the clusters or the users. */
  static CompletableFuture<Void> names(KubectlRun run, List<String> names) {
    run.line().requireArguments(0);
    run.print("NAME");
    names.forEach(run::print);
    return KubectlRun.done();
  }

  static CompletableFuture<Void> current(KubectlRun run) {
    run.line().requireArguments(0);
    if (run.config().current().isEmpty()) {
      throw new KubectlException("current-context is not set");
    }
    run.print(run.config().current());
    return KubectlRun.done();
  }

  static CompletableFuture<Void> use(KubectlRun run) {
    run.requireConsole("`config use-context`", "give each command --context");
    String name = run.line().name();
    if (run.config().contexts().get(name) == null) {
      throw new KubectlException("no context exists with the name: \"" + name + "\"");
    }
    run.config().use(name);
    run.print("Switched to context \"" + name + "\".");
    return KubectlRun.done();
  }

  static CompletableFuture<Void> set(KubectlRun run) {
    run.requireConsole("`config set-context`", "give each command --namespace");
    KubectlLine line = run.line();
    UserConfig config = run.config();
    if (line.flag("current") && !line.arguments().isEmpty()) {
      throw new KubectlException("you cannot specify both a context name and --current");
    }
    String name = line.flag("current") ? config.current() : line.name();
    if (name.isEmpty()) {
      throw new KubectlException("no current context is set");
    } else if (!line.text("user", UserConfig.ADMIN).equals(UserConfig.ADMIN)) {
      throw KubectlException.lacking(
          "swarmsim's built-in kubectl has only the user "
              + UserConfig.ADMIN
              + "; to act as another, give a command --as "
              + line.text("user"));
    } else if (line.has("cluster") && !config.clusters().contains(line.text("cluster"))) {
      throw KubectlException.lacking(
          "swarmsim's built-in kubectl has only the clusters "
              + String.join(", ", config.clusters()));
    }
    boolean exists = config.contexts().get(name) != null;
    Tree context = exists ? (Tree) config.contexts().get(name) : Tree.of("user", UserConfig.ADMIN);
    for (String field : List.of("cluster", "namespace")) {
      if (line.has(field)) {
        context = context.put(field, line.text(field).isEmpty() ? null : line.text(field));
      }
    }
    config.put(name, context);
    run.print("Context \"" + name + "\" " + (exists ? "modified." : "created."));
    return KubectlRun.done();
  }
}
