package dev.swarmsim.simulator.lessons.page;

import dev.swarmsim.simulator.report.Html;
import dev.swarmsim.simulator.report.WebFiles;

/** The header of the front page and the manual, with links to the parts that a site has. */
public final class SiteHeader {
  private static final String SLOT = "<!-- header -->\n";

  private SiteHeader() {}

  /**
   * Puts the header into the place that a page has for it.
   *
   * @param path the page's path in the site, with {@code /} between its parts
   */
  public static String insert(String page, String path, SiteContents site) {
    String root = path.replaceAll("[^/]+/", "../").replaceFirst("[^/]*$", "");
    var links = new StringBuilder();
    if (!site.exercises().isEmpty() && !site.lessons().isEmpty()) {
      // On the front page, a link to index.html would load it again.
      links.append(link("Exercises", (root.isEmpty() ? "" : root + "index.html") + "#exercises"));
    }
    if (site.live()) {
      links.append(link("Kubernetes", root + "live.html#" + FreeCluster.KUBERNETES.fragment()));
    }
    if (site.manual()) {
      links.append(link("Manual", root + "manual/index.html"));
    }
    return page.replace(SLOT, WebFiles.text("course/header.html").formatted(root, links));
  }

  private static String link(String label, String address) {
    return "<a href=\"%s\">%s</a>".formatted(Html.text(address), label);
  }
}
