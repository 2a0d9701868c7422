package dev.swarmsim.simulator.kube.tools;

import dev.swarmsim.kubernetes.object.Times;
import dev.swarmsim.simulator.container.shell.ProgramCall;
import dev.swarmsim.simulator.container.tool.ToolOptions;
import dev.swarmsim.simulator.container.tool.UnsupportedArgumentsException;
import dev.swarmsim.simulator.kube.KubeNode;
import dev.swarmsim.simulator.kube.KubeadmNode;
import dev.swarmsim.simulator.kube.kubeadm.KubeadmFiles;
import dev.swarmsim.simulator.kube.kubeadm.PlaneContainer;
import dev.swarmsim.simulator.kube.kubeadm.ProgramLog;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** {@code journalctl}, {@code ps} and {@code pgrep}, for the kubelet and the control plane. */
record ProcessPrograms(ProgramCall call, KubeNode node) {
  /** A span in systemd's spellings of seconds, minutes and hours. */
  private static final Pattern AGO =
      Pattern.compile("-?([0-9]{1,5}) ?(s|sec|seconds?|m|min|minutes?|h|hr|hours?)(?: ago)?");

  private static final String JOURNAL_OPTIONS =
      "u,unit= n,lines= f,follow S,since= r,reverse no-pager e,pager-end x,catalog l,full";
  private static final int KUBELET_PID = 700;
  private static final int FOLLOWED_LINES = 10;

  /** A process, with its command line. */
  private record Running(int pid, String line) {
    String name() {
      return line.replaceFirst(" .*", "").replaceFirst(".*/", "");
    }
  }

  private KubeadmNode own() {
    return node.kubeadm().orElseThrow();
  }

  CompletableFuture<Integer> journal() {
    ToolOptions options;
    try {
      options = new ToolOptions(call.arguments(), JOURNAL_OPTIONS);
    } catch (UnsupportedArgumentsException unsupported) {
      String invented =
          unsupported
              .option()
              .filter(option -> !RealTools.isOfJournalctl(option.split("=", 2)[0]))
              .orElseThrow(() -> unsupported);
      call.printError(
          invented.startsWith("--")
              ? "journalctl: unrecognized option '" + invented + "'\n"
              : "journalctl: invalid option -- '" + invented.substring(1) + "'\n");
      return CompletableFuture.completedFuture(1);
    }
    options.operands(0, 0);
    for (String unit : options.all("u")) {
      ToolOptions.require(unit.matches("kubelet(\\.service)?"), "the log of the unit " + unit);
    }
    if (!options.has("u")) {
      call.note("the journal has only the lines of the kubelet");
    }
    long sinceNanos = options.text("S").map(this::dateOf).orElse(0L);
    int count =
        options
            .text("n")
            .map(ToolOptions::count)
            .orElse(options.has("f") ? FOLLOWED_LINES : Integer.MAX_VALUE);
    return call.turn()
        .thenCompose(_ -> {
          List<ProgramLog.Line> all =
              own().journal().lines().stream()
                  .filter(line -> line.dateNanos() >= sinceNanos)
                  .toList();
          List<ProgramLog.Line> lines = all.subList(Math.max(0, all.size() - count), all.size());
          (options.has("r") ? lines.reversed() : lines).forEach(this::print);
          call.print(lines.isEmpty() && !options.has("f") ? "-- No entries --\n" : "");
          var ended = new CompletableFuture<Integer>();
          if (options.has("f")) {
            follow(
                own().journal().lines().stream()
                    .mapToLong(ProgramLog.Line::number)
                    .max()
                    .orElse(0));
          } else {
            ended.complete(0);
          }
          return ended;
        });
  }

  private long dateOf(String since) {
    Matcher ago = AGO.matcher(since);
    ToolOptions.require(
        ago.matches() && since.startsWith("-") != since.endsWith(" ago"),
        "a time that is not like \"5 min ago\"");
    long unitNanos =
        ago.group(2).startsWith("s")
            ? Times.SECOND
            : Times.MINUTE * (ago.group(2).startsWith("m") ? 1 : 60);
    return own().journal().dateNanos() - Long.parseLong(ago.group(1)) * unitNanos;
  }

  private void follow(long printed) {
    var _ =
        call.sleep(Times.SECOND / 2)
            .thenRun(() -> {
              List<ProgramLog.Line> lines =
                  own().journal().lines().stream().filter(line -> line.number() > printed).toList();
              follow(lines.isEmpty() ? printed : lines.getLast().number());
              lines.forEach(this::print);
            });
  }

  private void print(ProgramLog.Line line) {
    String date = Times.format(line.dateNanos());
    call.print(
        "%s %s %s %s %s%s\n"
            .formatted(
                KubeadmCerts.month(date),
                date.substring(8, 10),
                date.substring(11, 19),
                node.host().name(),
                line.text().startsWith("systemd") ? "" : "kubelet[" + KUBELET_PID + "]: ",
                line.text()));
  }

  private List<Running> processes() {
    var all = new ArrayList<Running>();
    if (node.host().machine().process(KubeNode.KUBELET).isPresent()
        && own().kubeletError().isEmpty()) {
      all.add(
          new Running(
              KUBELET_PID,
              "/usr/bin/kubelet --kubeconfig=%s --config=%s"
                  .formatted(KubeadmFiles.KUBELET_CONF, KubeadmFiles.KUBELET_CONFIG)));
    }
    for (PlaneContainer container : own().containers().all()) {
      if (container.runs()) {
        all.add(
            new Running(
                1000 + Integer.parseInt(container.id().substring(0, 4), 16),
                container.commandLine()));
      }
    }
    return all;
  }

  CompletableFuture<Integer> ps() {
    String form = String.join(" ", call.arguments());
    ToolOptions.require(form.matches("-?(aux|ax|ef|e|A)w*"), "any form but ps aux and ps -ef");
    call.note("ps shows only the kubelet and the control plane, and only three columns");
    return call.turn()
        .thenApply(_ -> {
          call.print("USER         PID COMMAND\n");
          processes()
              .forEach(process ->
                  call.print("root     %7d %s\n".formatted(process.pid(), process.line())));
          return 0;
        });
  }

  CompletableFuture<Integer> pgrep() {
    var options = new ToolOptions(call.arguments(), "a,list-full l,list-name f,full");
    String pattern = options.operands(1, 1).getFirst();
    ToolOptions.require(
        pattern.matches(".*(kube|etcd|api|sched|controller).*"),
        "a process outside the kubelet and the control plane");
    Predicate<String> matches = Crictl.pattern(pattern);
    return call.turn()
        .thenApply(_ -> {
          // Linux keeps only 15 characters of a name.
          List<Running> found =
              processes().stream()
                  .filter(one ->
                      matches.test(
                          options.has("f")
                              ? one.line()
                              : one.name().substring(0, Math.min(15, one.name().length()))))
                  .toList();
          found.forEach(one ->
              call.print(
                  one.pid()
                      + (options.has("a")
                          ? " " + one.line()
                          : options.has("l") ? " " + one.name() : "")
                      + "\n"));
          return found.isEmpty() ? 1 : 0;
        });
  }
}
