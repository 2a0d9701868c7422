package dev.swarmsim.browser.compile;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.teavm.backend.javascript.JSModuleType;
import org.teavm.callgraph.CallGraph;
import org.teavm.callgraph.CallGraphNode;
import org.teavm.callgraph.CallSite;
import org.teavm.diagnostics.DefaultProblemTextConsumer;
import org.teavm.diagnostics.Problem;
import org.teavm.model.CallLocation;
import org.teavm.tooling.TeaVMTool;
import org.teavm.tooling.TeaVMToolException;
import org.teavm.vm.TeaVMOptimizationLevel;

/** Runs TeaVM, and describes each missing class or member with a call path. */
public final class TeaVmCompiler {
  private static final int MAX_CALLERS = 25;

  private TeaVmCompiler() {}

  /** Writes an ES module. Returns the problems, or an empty text after a success. */
  public static String compile(
      List<Path> classPath, String entryClass, Path output, boolean minified)
      throws TeaVMToolException {
    var tool = new TeaVMTool();
    tool.setMainClass(entryClass);
    tool.setTargetDirectory(output.getParent().toFile());
    tool.setTargetFileName(output.getFileName().toString());
    tool.setJsModuleType(JSModuleType.ES2015);
    tool.setObfuscated(minified);
    // Checks null references, array bounds and casts, as the JVM does.
    tool.setStrict(true);
    tool.getTransformers().add(ArithmeticTransformer.class.getName());
    tool.setAssertionsRemoved(true);
    // The precise analysis takes too long for a program of the simulator's size.
    tool.setFastDependencyAnalysis(true);
    tool.setOptimizationLevel(TeaVMOptimizationLevel.SIMPLE);
    tool.setClassLoader(TeaVmCompiler.class.getClassLoader());
    tool.setClassPath(classPath.stream().map(Path::toFile).toList());
    tool.generate();

    CallGraph graph = tool.getDependencyInfo().getCallGraph();
    var problems = new TreeMap<String, String>();
    for (Problem problem : tool.getProblemProvider().getProblems()) {
      var text = new DefaultProblemTextConsumer();
      problem.render(text);
      problems.computeIfAbsent(
          text.getText(),
          message -> message + "\n" + callPath(graph, problem.getLocation(), entryClass));
    }
    return String.join("", problems.values()) + Notices.problems(tool.getClasses());
  }

  /** Returns a shortest path to the entry class, or else to the most distant known caller. */
  private static String callPath(CallGraph graph, CallLocation location, String entryClass) {
    if (location == null || location.getMethod() == null) {
      return "";
    }
    CallGraphNode node = graph.getNode(location.getMethod());
    if (node == null) {
      return "    at " + location.getMethod() + "\n";
    }
    var callees = new HashMap<CallGraphNode, CallGraphNode>();
    callees.put(node, null);
    var queue = new ArrayDeque<>(List.of(node));
    while (!queue.isEmpty() && !node.getMethod().getClassName().equals(entryClass)) {
      node = queue.remove();
      for (CallSite site : node.getCallerCallSites()) {
        for (CallGraphNode caller : site.getCallers()) {
          if (!callees.containsKey(caller)) {
            callees.put(caller, node);
            queue.add(caller);
          }
        }
      }
    }
    var lines = new ArrayDeque<String>();
    for (; node != null; node = callees.get(node)) {
      lines.push(
          "    at " + node.getMethod().getClassName() + "." + node.getMethod().getName() + "\n");
    }
    return lines.stream().limit(MAX_CALLERS).collect(Collectors.joining());
  }
}
