package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.stored.Build;
import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.WebFiles;
import dev.swarmsim.simulator.run.ScenarioRunner;
import dev.swarmsim.simulator.scenario.ScenarioException;
import dev.swarmsim.simulator.scenario.ScenarioSpec;
import dev.swarmsim.simulator.scenario.write.ScenarioWriter;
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
  /** The main cluster of the live page, unless its address names the free Kubernetes. */
  public static final String MAIN = FreeCluster.SWARM.cluster();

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

    JsonObject data = data(site, late, build).put("scenarios", scenarios(site, scenarios, files));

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
                + Json.escaped(data.build())
                + "</script>\n</body>");
    files.put("live.html", page);
    return files;
  }

  private static JsonObject data(SiteContents site, List<String> lateModules, Build build)
      throws ScenarioException {
    return new JsonObject()
        .put("free", List.of(FreeCluster.SWARM.json(), FreeCluster.KUBERNETES.json()))
        .put(
            "version",
            build.commit().isEmpty() ? build.version() : build.version() + "-" + build.commit())
        .put("lateModules", lateModules)
        .put("manual", site.manual())
        .put("course", CoursePage.chapters(site));
  }

  /**
   * Returns what the editor offers and a link can name. No exercise has its solution there.
   *
   * @param files receives the previews of the exercises, which are files so that a page loads only
   *     its own
   */
  private static List<Object> scenarios(
      SiteContents site, Map<String, String> shipped, Map<String, String> files)
      throws ScenarioException {
    var listed = new ArrayList<Object>();
    for (ScenarioSpec own : site.exercises()) {
      ScenarioSpec unsolved = own.with(own.exercise().orElseThrow().unsolved());
      JsonObject entry = scenario(own.name(), ScenarioWriter.write(unsolved), "Exercises");
      listed.add(entry.put("hasPreview", true).build());
      files.put(
          "previews/" + own.name() + ".js",
          "export const preview = " + Json.escaped(Previews.exercise(unsolved)) + ";");
    }
    var texts = new TreeMap<>(shipped);
    // The front page of 0.5.0 links to it.
    texts.put("k8s-empty", FreeCluster.KUBERNETES.cluster().replace("k8s-website", "k8s-empty"));
    texts.put("k8s-website", FreeCluster.KUBERNETES.scenario());
    site.exercises().forEach(own -> texts.remove(own.name()));
    for (Map.Entry<String, String> text : texts.entrySet()) {
      ScenarioSpec read = ScenarioRunner.reader().read(text.getKey(), text.getValue());
      if (read.exercise().isEmpty()) {
        listed.add(scenario(text.getKey(), text.getValue(), read.orchestrator().title()).build());
      }
    }
    return listed;
  }

  private static JsonObject scenario(String name, String text, String group) {
    return new JsonObject().put("name", name).put("text", text).put("group", group);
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
