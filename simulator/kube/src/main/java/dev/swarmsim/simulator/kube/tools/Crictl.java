package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.base.bounded.GoRegexp;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.engine.json.HumanDuration;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.PlaneProgram;
import dev.swarmsim.simulator.kube.node.PodContainers;
import dev.swarmsim.simulator.kube.node.PodContainers.Row;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;

/** {@code crictl}: lists and controls the containers of a machine's pods without the API server. */
record Crictl(ProgramCall call, KubeNode node) {
  private static final int SHORT_ID = 13;
  private static final int MIN_COLUMN = 20;
  private static final String GLOBAL = "r,runtime-endpoint= i,image-endpoint= t,timeout=";

  CompletableFuture<Integer> run() {
    Optional<String> invented = RealTools.inventedOfCrictl("crictl", call.arguments());
    if (invented.isPresent()) {
      return CompletableFuture.completedFuture(undefined(invented.get()));
    }
    List<String> words = ToolOptions.beforeCommand(call.arguments(), GLOBAL).operands();
    String command = words.isEmpty() ? "" : words.getFirst();
    List<String> rest = words.subList(Math.min(1, words.size()), words.size());
    ToIntFunction<List<String>> action =
        switch (command) {
          case "ps" -> this::list;
          case "pods" -> this::pods;
          case "logs" -> this::logs;
          case "stop" -> this::stop;
          case "rm" -> this::remove;
          default ->
              throw new IllegalArgumentException(
                  "only its commands ps, pods, logs, stop and rm are simulated");
        };
    invented = RealTools.inventedOfCrictl("crictl " + command, rest);
    if (invented.isPresent()) {
      return CompletableFuture.completedFuture(undefined(invented.get()));
    }
    return call.turn()
        .thenApply(_ ->
            node.engine().isPresent()
                ? action.applyAsInt(rest)
                : fatal(
                    "validate service connection: rpc error: code = Unavailable desc ="
                        + " connection error: desc = \"transport: Error while dialing: dial"
                        + " unix /run/containerd/containerd.sock: connect: connection"
                        + " refused\""));
  }

  /** Reports an unknown flag. The real crictl also prints its help between the two lines. */
  private int undefined(String flag) {
    String error = "flag provided but not defined: -" + flag;
    call.print("Incorrect Usage: " + error + "\n\n");
    return fatal(error);
  }

  private int fatal(String error) {
    call.printError("FATA[0000] " + error + "\n");
    return 1;
  }

  private List<Row> rows() {
    return new PodContainers(node.host()).all();
  }

  private static String podId(Row row) {
    return PlaneContainer.hash(row.podUid());
  }

  private String age(Row row) {
    long nowNanos = node.kubeadm().orElseThrow().journal().dateNanos();
    return HumanDuration.of(Math.max(0, nowNanos - row.createdNanos())) + " ago";
  }

  static Predicate<String> pattern(String text) {
    return GoRegexp.compile(text)
            .orElseThrow(
                () -> new IllegalArgumentException("\"" + text + "\" is no regular expression"))
        ::occursIn;
  }

  private int list(List<String> arguments) {
    var options =
        new ToolOptions(arguments, "a,all q,quiet l,latest name= namespace= s,state= p,pod= id=");
    options.operands(0, 0);
    Predicate<String> name = pattern(options.text("name").orElse(""));
    Predicate<String> namespace = pattern(options.text("namespace").orElse(""));
    String state =
        options
            .text("s")
            .orElse(options.has("a") || options.has("l") ? "" : "running")
            .toLowerCase(Locale.ROOT);
    ToolOptions.require(state.matches("|running|exited"), "the state " + state);
    List<Row> rows =
        rows().stream()
            .filter(row -> state.isEmpty() || row.runs() == state.equals("running"))
            .filter(row -> name.test(row.name()) && namespace.test(row.namespace()))
            .filter(row ->
                row.id().startsWith(options.text("id").orElse(""))
                    && podId(row).startsWith(options.text("p").orElse("")))
            .limit(options.has("l") ? 1 : Long.MAX_VALUE)
            .toList();
    if (options.has("q")) {
      rows.forEach(row -> call.print(row.id() + "\n"));
      return 0;
    }
    return table(
        "CONTAINER,IMAGE,CREATED,STATE,NAME,ATTEMPT,POD ID,POD,NAMESPACE",
        rows.stream()
            .map(row ->
                List.of(
                    row.id().substring(0, SHORT_ID),
                    PlaneContainer.hash(row.image()).substring(0, SHORT_ID),
                    age(row),
                    row.runs() ? "Running" : "Exited",
                    row.name(),
                    Integer.toString(row.attempt()),
                    podId(row).substring(0, SHORT_ID),
                    row.pod(),
                    row.namespace()))
            .toList());
  }

  private int pods(List<String> arguments) {
    var options = new ToolOptions(arguments, "q,quiet name= namespace=");
    options.operands(0, 0);
    Predicate<String> name = pattern(options.text("name").orElse(""));
    Predicate<String> namespace = pattern(options.text("namespace").orElse(""));
    var seen = new TreeSet<String>();
    List<Row> pods =
        rows().reversed().stream()
            .filter(row ->
                name.test(row.pod()) && namespace.test(row.namespace()) && seen.add(row.podUid()))
            .toList()
            .reversed();
    if (options.has("q")) {
      pods.forEach(row -> call.print(podId(row) + "\n"));
      return 0;
    }
    return table(
        "POD ID,CREATED,STATE,NAME,NAMESPACE,ATTEMPT,RUNTIME",
        pods.stream()
            .map(row ->
                List.of(
                    podId(row).substring(0, SHORT_ID),
                    age(row),
                    node.host().sandbox(row.podUid()).isPresent() ? "Ready" : "NotReady",
                    row.pod(),
                    row.namespace(),
                    "0",
                    "(default)"))
            .toList());
  }

  private int table(String header, List<List<String>> rows) {
    var all = new ArrayList<List<String>>(rows);
    all.addFirst(List.of(header.split(",", -1)));
    int[] widths = new int[all.getFirst().size()];
    all.forEach(row ->
        Arrays.setAll(
            widths, at -> Math.max(Math.max(MIN_COLUMN, widths[at]), row.get(at).length() + 3)));
    for (List<String> row : all) {
      var line = new StringBuilder();
      for (int at = 0; at < widths.length; at++) {
        line.append(row.get(at)).append(" ".repeat(widths[at] - row.get(at).length()));
      }
      call.print(line.toString().stripTrailing() + "\n");
    }
    return 0;
  }

  /** Runs an action on the container that each id prefix names, and returns the exit code. */
  private int each(List<String> ids, Consumer<Row> action) {
    if (ids.isEmpty()) {
      return fatal("ID cannot be empty");
    }
    for (String id : ids) {
      List<Row> found =
          rows().stream().filter(row -> !id.isEmpty() && row.id().startsWith(id)).toList();
      if (found.size() != 1) {
        return fatal(
            "rpc error: code = NotFound desc = an error occurred when try to find container \"%s\": %s"
                .formatted(
                    id, found.isEmpty() ? "not found" : "multiple IDs found with provided prefix"));
      }
      action.accept(found.getFirst());
    }
    return 0;
  }

  private int logs(List<String> arguments) {
    var options = new ToolOptions(arguments, "tail= f,follow");
    int tail =
        options
            .text("tail")
            .filter(text -> !text.equals("-1"))
            .map(ToolOptions::count)
            .orElse(Integer.MAX_VALUE);
    return each(
        options.operands(0, 1),
        row -> {
          List<String> lines = row.log().get();
          // The control plane logs only to standard error. Other containers' logs do not record
          // the stream here.
          Consumer<String> stream =
              PlaneProgram.isOfKubernetes(row.image()) ? call::printError : call::print;
          lines
              .subList(Math.max(0, lines.size() - tail), lines.size())
              .forEach(line -> stream.accept(line + "\n"));
          if (options.has("f") && row.runs()) {
            call.note("crictl does not follow a log here; repeat the command");
          }
        });
  }

  private int stop(List<String> arguments) {
    var options = new ToolOptions(arguments, "t,timeout=");
    long graceNanos = Times.seconds(options.text("t").map(ToolOptions::count).orElse(0));
    return each(
        options.operands(),
        row -> {
          row.stop().accept(graceNanos);
          call.print(row.id() + "\n");
        });
  }

  private int remove(List<String> arguments) {
    var options = new ToolOptions(arguments, "f,force");
    var running = new ArrayList<String>();
    int code =
        each(
            options.operands(),
            row -> {
              if (row.runs() && !options.has("f")) {
                running.add(row.id());
              } else {
                row.remove().run();
                call.print(row.id() + "\n");
              }
            });
    return running.isEmpty()
        ? code
        : fatal("container \"%s\" is running, please stop it first".formatted(running.getFirst()));
  }
}
