package dev.swarmsim.browser.batch;

import dev.swarmsim.simulator.machine.CommandClient;
import java.io.IOException;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Scanner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Runs the script of a case that was recorded with Kubernetes; see {@code kubectl-case.sh}. */
record KubectlCase(BothPlatforms both, Path directory) {
  static final Path CASES = Path.of("../scripts/kubernetes/cases").toAbsolutePath();

  private static final double COMMAND_SECONDS = 0.25;

  /** Returns the number of commands. */
  int play(String name) throws IOException {
    Path script = CASES.resolve(name + ".sh");
    open(Files.readAllLines(script).getFirst());
    Process bash =
        new ProcessBuilder(
                "bash",
                BothPlatforms.RESOURCES.resolve("kubectl-case.sh").toString(),
                CASES.resolveSibling("harness.sh").toString(),
                script.toString())
            .directory(directory.toFile())
            .start();
    int commands = 0;
    try (var fields =
            new Scanner(bash.getInputStream(), StandardCharsets.UTF_8).useDelimiter("\0");
        Writer responses = bash.outputWriter(StandardCharsets.UTF_8)) {
      while (fields.hasNext()) {
        List<String> request = Stream.generate(fields::next).limit(fields.nextInt()).toList();
        CommandClient.Result result = execute(request);
        commands += request.getFirst().equals("kubectl") ? 1 : 0;
        responses
            .append(result.exitCode() + "\0" + result.stdout() + "\0" + result.stderr() + "\0")
            .flush();
      }
    } finally {
      bash.destroy();
    }
    return commands;
  }

  private void open(String lab) {
    both.open(
        """
        scenario: 1
        name: lab
        cluster:
          orchestrator: kubernetes
          control-planes: {count: %s, cpu: 2, memory: 4g}
          workers: {count: %s, cpu: 2, memory: 4g}
        images: {missing: {missing: true}, "nginx:missing": {missing: true}}
        """
            .formatted(count(lab, "--control-planes"), count(lab, "--workers")));
  }

  private static String count(String lab, String option) {
    Matcher given = Pattern.compile(option + " (\\d+)").matcher(lab);
    return given.find() ? given.group(1) : "1";
  }

  private CommandClient.Result execute(List<String> request) throws IOException {
    String argument = request.get(1);
    switch (request.getFirst()) {
      case "kubectl" -> {
        both.pass(COMMAND_SECONDS);
        List<String> words = request.subList(2, request.size());
        boolean readsFiles = words.stream().anyMatch(word -> word.matches("-f|--.*file.*"));
        return both.type(
            "kubectl",
            "cp1",
            words,
            readsFiles ? BothPlatforms.files(Path.of(argument)) : Map.of());
      }
      case "idle" -> both.pass(Double.parseDouble(argument));
      case "crash" -> both.step("{crash: " + argument + "}");
      case "start" -> both.step("{restart: " + argument + "}");
      default -> throw new IllegalArgumentException("unknown request " + request);
    }
    return new CommandClient.Result(0, "", "");
  }
}
