package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.WebFiles;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.zip.CRC32;

/**
 * Stamps a site's files with a version, so that a page never mixes two versions. That could happen
 * with a stale cache, or during an upload.
 *
 * <p>Each URL of a script or style sheet has {@code ?v=VERSION}, so a cache has no older file for
 * it. A server ignores the query, so each module also throws if it is loaded with another version.
 * The last line of each file has the version too, which lets the service worker store only a
 * consistent site.
 */
public final class SiteVersion {
  private static final Pattern ADDRESS =
      Pattern.compile("\"((?:\\.\\.?|web)/[a-z./-]+\\.(?:js|css)|worker\\.js)\"");

  /** A module's version check. It goes on the first line, so line numbers stay the same. */
  private static final String GUARD =
      "if (!/^(\\?v=VERSION)?$/.test(new URL(import.meta.url).search)) {"
          + " const text = \"This site has just been updated. Reload the page.\";"
          + " globalThis.document?.getElementById(\"connecting\")?.replaceChildren(text);"
          + " throw new Error(text); } ";

  private SiteVersion() {}

  /**
   * Returns the files with their version, and with {@code service-worker.js}.
   *
   * @param files the texts of a site's pages, scripts and style sheets, by their paths
   */
  public static SortedMap<String, String> stamped(SortedMap<String, String> files) {
    var checksum = new CRC32();
    for (Map.Entry<String, String> file : files.entrySet()) {
      checksum.update((file.getKey() + file.getValue()).getBytes(StandardCharsets.UTF_8));
    }
    String version = Long.toHexString(checksum.getValue());
    var stamped = new TreeMap<String, String>();
    files.forEach((path, text) -> stamped.put(path, stamped(path, text, version)));

    // A browser stores the site again when this script changes.
    Map<String, Object> site =
        new JsonObject().put("version", version).put("files", List.copyOf(files.keySet())).build();
    stamped.put(
        "service-worker.js",
        LiveSite.replace(
            WebFiles.text("site/service-worker.js"),
            "{version: \"\", files: []}",
            Json.compact(site)));
    return stamped;
  }

  private static String stamped(String path, String text, String version) {
    String stamp = "swarmsim site " + version;
    String linked =
        path.startsWith("web/") || path.equals("live.html")
            ? ADDRESS.matcher(text).replaceAll("\"$1?v=" + version + "\"")
            : text.replace("src: \"live.html\"", "src: \"live.html?v=" + version + "\"");
    if (path.endsWith(".html")) {
      return linked + "<!-- " + stamp + " -->\n";
    }
    boolean isModule = path.endsWith(".js") && !path.matches("(web/prism|manual)/.*");
    return (isModule ? GUARD.replace("VERSION", version) : "") + linked + "\n/* " + stamp + " */\n";
  }
}
