package dev.swarmsim.simulator.lesson.page;

import dev.swarmsim.simulator.cluster.RunSettings;
import dev.swarmsim.simulator.cluster.stage.SimStage;
import dev.swarmsim.simulator.orchestrators.Orchestrators;
import dev.swarmsim.simulator.report.DiagramRecorder;
import dev.swarmsim.simulator.report.WebFiles;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
import dev.swarmsim.simulator.stored.Build;
import dev.swarmsim.simulator.text.json.Json;
import dev.swarmsim.simulator.text.json.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Builds what the course's site needs around the compiled simulator: the live page with its
 * modules. All addresses in them are relative.
 */
public final class LiveSite {
  /** The cluster that the live page starts with. */
  public static final String MAIN = "{scenario: 1, name: main, cluster: {managers: 3, workers: 2}}";

  /** The name of the cluster behind the front page's link to Kubernetes. */
  static final String EMPTY_KUBERNETES = "k8s-empty";

  private static final String KUBERNETES =
      """
      scenario: 1
      name: k8s-empty
      cluster: {orchestrator: kubernetes, static-pods: true, control-planes: 3, workers: 2, spare: 2}
      """;

  private static final String POLICY =
      "default-src 'none'; script-src 'self'; style-src 'self'; img-src data:; base-uri 'none';"
          + " form-action 'none'";

  private LiveSite() {}

  /**
   * Returns {@code live.html} and the files that it loads, by their paths.
   *
   * @param scenarios the texts of the shipped scenarios, by name
   * @param build what the page names in its links
   */
  public static SortedMap<String, String> files(
      SiteContents site, Map<String, String> scenarios, Build build) throws ScenarioException {
    var files = new TreeMap<String, String>();
    String head =
        "<link rel=\"stylesheet\" href=\"web/site/live-site.css\">\n"
            + script("site/connection.js")
            + script("site/site.js");
    for (String path : WebFiles.neededBy(head + WebFiles.text("live/live.html"))) {
      files.put("web/" + path, WebFiles.text(path));
    }
    files.put("web/site/worker.js", WebFiles.text("site/worker.js"));
    List<String> late =
        files.keySet().stream()
            .filter(path -> path.matches("web/(live|lesson|course|class)/.*\\.js"))
            .toList();

    String page = WebFiles.text("live/live.html");
    page =
        replace(
            page,
            "<title>",
            "<meta http-equiv=\"Content-Security-Policy\" content=\"" + POLICY + "\">\n<title>");
    page = replace(page, script("live/live.js"), head);
    page =
        replace(
            page,
            "Connecting…",
            "Loading the simulator…<br><small>It needs a web server, and a recent browser. A frame"
                + " with a sandbox must allow scripts and the same origin.</small>");
    page =
        replace(
            page,
            "</body>",
            "<script id=\"data\" type=\"application/json\">"
                + data(site, scenarios, late, build)
                + "</script>\n</body>");
    files.put("live.html", page);
    return files;
  }

  private static String data(
      SiteContents site, Map<String, String> scenarios, List<String> lateModules, Build build)
      throws ScenarioException {
    SimStage stage =
        Orchestrators.open(Orchestrators.parser().read("main", MAIN), RunSettings.DEFAULT, 0);
    var preview = new DiagramRecorder(0);
    stage.watchedBy(preview);
    return Json.escaped(
        new JsonObject()
            .put("main", MAIN)
            .put(
                "version",
                build.commit().isEmpty() ? build.version() : build.version() + "-" + build.commit())
            .put("lateModules", lateModules)
            .put("preview", preview.after(0).build())
            .put("course", CoursePage.chapters(site))
            .put("scenarios", scenarios(site, scenarios))
            .build());
  }

  /** Returns what the editor offers and a link can name. No exercise has its solution there. */
  private static List<Object> scenarios(SiteContents site, Map<String, String> shipped)
      throws ScenarioException {
    var listed = new ArrayList<Object>();
    for (ScenarioSpec own : site.exercises()) {
      ScenarioSpec unsolved = own.with(own.exercise().orElseThrow().unsolved());
      listed.add(scenario(own.name(), ScenarioWriter.write(unsolved), "Exercises"));
    }
    var texts = new TreeMap<>(shipped);
    texts.put(EMPTY_KUBERNETES, KUBERNETES);
    site.exercises().forEach(own -> texts.remove(own.name()));
    for (Map.Entry<String, String> text : texts.entrySet()) {
      ScenarioSpec read = Orchestrators.parser().read(text.getKey(), text.getValue());
      if (read.exercise().isEmpty()) {
        listed.add(scenario(text.getKey(), text.getValue(), read.orchestrator().title()));
      }
    }
    return listed;
  }

  private static Object scenario(String name, String text, String group) {
    return new JsonObject().put("name", name).put("text", text).put("group", group).build();
  }

  private static String script(String path) {
    return "<script type=\"module\" src=\"web/" + path + "\"></script>\n";
  }

  static String replace(String text, String part, String replacement) {
    if (!text.contains(part)) {
      throw new IllegalStateException("a file of the live page lacks " + part);
    }
    return text.replace(part, replacement);
  }
}
