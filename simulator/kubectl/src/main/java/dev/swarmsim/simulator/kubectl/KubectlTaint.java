package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.object.Nodes;
import dev.swarmsim.kubernetes.object.Tree;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code kubectl taint}. Taints have no merge key, so the patch has the whole list. */
final class KubectlTaint {
  private static final Pattern TAINT =
      Pattern.compile("([^=:]+?)(?:=([^=:]*))?(?::([^=:]+?))?(-?)");

  private KubectlTaint() {}

  static CompletableFuture<Void> start(KubectlRun run) {
    List<String> words = run.line().arguments();
    List<String> objects = words.stream().takeWhile(word -> !word.matches(".*[=:].*|.+-")).toList();
    if (objects.isEmpty()) {
      throw new KubectlException("one or more resources must be specified as <resource> <name>");
    } else if (objects.size() == words.size()) {
      throw new KubectlException("at least one taint update is required");
    } else if (!objects.getFirst().matches("(?i)(no|nodes?)(/.*)?")) {
      throw new KubectlException(
          "invalid resource type " + objects.getFirst() + ", only node types are supported");
    }
    var added = new ArrayList<Tree>();
    var removed = new ArrayList<Tree>();
    words.stream()
        .skip(objects.size())
        .forEach(word -> (word.endsWith("-") ? removed : added).add(parse(word)));
    return new ObjectSelection(run, objects, false).each(node -> change(run, node, added, removed));
  }

  private static Tree parse(String word) {
    Matcher parts = TAINT.matcher(word);
    if (!parts.matches() || (parts.group(3) == null && parts.group(4).isEmpty())) {
      throw KubectlException.usage("invalid taint spec: " + word, "taint");
    } else if (parts.group(3) != null
        && !parts.group(3).matches("NoSchedule|PreferNoSchedule|NoExecute")) {
      throw KubectlException.usage(
          "invalid taint effect: " + parts.group(3) + ", unsupported taint effect", "taint");
    }
    return Tree.of("key", parts.group(1), "value", parts.group(2), "effect", parts.group(3));
  }

  private static boolean covers(Tree given, Tree taint) {
    return given.text("key").equals(taint.text("key"))
        && given.text("effect", taint.text("effect")).equals(taint.text("effect"));
  }

  private static CompletableFuture<Void> change(
      KubectlRun run, Tree node, List<Tree> added, List<Tree> removed) {
    boolean overwrite = run.line().flag("overwrite");
    var taints = new ArrayList<>(Nodes.taints(node));
    for (Tree taint : added) {
      if (taints.removeIf(old -> covers(taint, old)) && !overwrite) {
        throw new KubectlException(
            "node %s already has %s taint(s) with same effect(s) and --overwrite is false"
                .formatted(node.name(), taint.text("key")));
      }
    }
    taints.addAll(0, added);
    for (Tree taint : removed) {
      if (!taints.removeIf(old -> covers(taint, old))) {
        throw new KubectlException(
            "taint \"%s%s\" not found"
                .formatted(
                    taint.text("key"), taint.has("effect") ? ":" + taint.text("effect") : ""));
      }
    }
    return run.change(
        node,
        Tree.EMPTY.with("spec.taints", taints),
        overwrite || (!added.isEmpty() && !removed.isEmpty())
            ? "modified"
            : added.isEmpty() ? "untainted" : "tainted");
  }
}
