package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.kubernetes.api.ApiRequest;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import dev.swarmsim.simulator.machine.CommandConsole;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * {@code kubectl cp} between a machine and a container. Files are texts here, so it runs {@code sh}
 * and {@code cat} in the container, and not {@code tar}.
 */
final class KubectlCopy {
  /** Matches {@code [NAMESPACE/]POD:PATH}. */
  private static final Pattern REMOTE = Pattern.compile("(?:([^/:]+)/)?([^/:]+):(.+)");

  private final KubectlRun run;
  private final CommandConsole console;

  KubectlCopy(KubectlRun run) {
    this.run = run;
    this.console = run.requireConsole("`cp`", "use `kubectl exec POD -- cat FILE`");
  }

  CompletableFuture<Void> start() {
    List<String> words = run.line().arguments();
    if (words.size() != 2) {
      throw new KubectlException("source and destination are required");
    }
    boolean uploads = REMOTE.matcher(words.getLast()).matches();
    Matcher remote = REMOTE.matcher(uploads ? words.getLast() : words.getFirst());
    String local = uploads ? words.getFirst() : words.getLast();
    if (!remote.matches() || REMOTE.matcher(local).matches()) {
      throw new KubectlException(
          "one of src or dest must be a " + (uploads ? "local" : "remote") + " file specification");
    }
    String namespace = remote.group(1) == null ? run.namespace() : remote.group(1);
    return run.send(ApiRequest.get(ApiKind.POD, namespace, remote.group(2)))
        .thenCompose(pod -> {
          String container = KubectlStreams.container(run, pod, run.line().text("container"));
          return uploads
              ? upload(pod, container, local, remote.group(3))
              : download(pod, container, remote.group(3), local);
        });
  }

  private CompletableFuture<Void> upload(Tree pod, String container, String local, String remote) {
    List<String> files =
        console.read(local).isPresent()
            ? List.of("")
            : console.list(local).stream().map(path -> "/" + path).toList();
    if (files.isEmpty()) {
      throw new KubectlException(local + " doesn't exist in local filesystem");
    }
    String name = local.replaceFirst("/+$", "").replaceFirst(".*/", "");
    return shell(pod, container, "if [ -d \"$1\" ]; then echo directory; fi", remote, "")
        .thenCompose(directory -> {
          // A simulated container knows a directory of its image only once it contains a file,
          // so the usual ones are listed here.
          boolean into =
              !directory.isEmpty() || remote.matches(".*/|\\.|/(etc|home|root|tmp|usr|var)");
          String target = into ? remote + "/" + name : remote;
          return run.each(
              files,
              file -> {
                String parent = (target + file).replaceFirst("[^/]*$", "");
                CompletableFuture<?> ready =
                    file.isEmpty()
                        ? KubectlRun.done()
                        : shell(pod, container, "mkdir -p \"$1\"", parent, "");
                return ready.thenCompose(_ ->
                    shell(
                        pod,
                        container,
                        "cat > \"$1\"",
                        target + file,
                        console.read(local + file).orElse("")));
              });
        });
  }

  private CompletableFuture<Void> download(
      Tree pod, String container, String remote, String local) {
    String script =
        "if [ -d \"$1\" ]; then echo \"$1 is a directory; this kubectl copies only single files"
            + " from a container\" >&2; exit 1; fi; cat \"$1\"";
    return shell(pod, container, script, remote, "")
        .thenAccept(content -> {
          try {
            console.write(local, content);
          } catch (UncheckedIOException failed) {
            throw new KubectlException("open " + local + ": " + failed.getCause().getMessage());
          }
        });
  }

  /** Runs a script with a path as its argument, and returns its standard output. */
  private CompletableFuture<String> shell(
      Tree pod, String container, String script, String path, String input) {
    var output = new StringBuilder();
    Tree options = Tree.of("command", List.of("sh", "-c", script, "sh", path), "stdin", true);
    BiConsumer<Integer, String> reader =
        (channel, text) -> {
          if (channel == 1) {
            output.append(text);
          } else {
            run.write(2, text);
          }
        };
    return KubectlStreams.stream(run, pod, container, "exec", options, input, reader)
        .thenApply(_ -> output.toString());
  }
}
