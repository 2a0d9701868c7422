package dev.swarmsim.browser.compile;

import dev.swarmsim.simulator.base.text.json.Json;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.report.Html;
import dev.swarmsim.simulator.report.WebFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Turns the directory {@code docs} into the site's manual: its pages, their script and style sheet,
 * and the texts for the search. The pages get their header when a site is written.
 */
public final class ManualPages {
  private ManualPages() {}

  /** Takes two arguments: the directory {@code docs}, and the output directory. */
  public static void main(String[] args) throws IOException {
    write(Path.of(args[0]).toAbsolutePath().normalize(), Path.of(args[1]));
  }

  static void write(Path docs, Path output) throws IOException {
    var pages = new TreeMap<String, ManualPage>();
    try (Stream<Path> files = Files.walk(docs)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        String path = ManualPage.pathOf(docs, file);
        Files.createDirectories(output.resolve(path).getParent());
        if (file.toString().endsWith(".md")) {
          pages.put(path, new ManualPage(docs, file));
        } else {
          Files.copy(file, output.resolve(path), StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
    var navigation = new ManualNavigation(pages);
    for (ManualPage page : pages.values()) {
      Files.writeString(output.resolve(page.path()), html(page, navigation));
    }
    Files.writeString(output.resolve("manual.css"), WebFiles.style("manual/manual.css"));
    Files.writeString(
        output.resolve("manual.js"),
        "\"use strict\";\n{\n" + WebFiles.script("manual/manual.js") + "}\n");
    Files.writeString(
        output.resolve("sections.js"),
        "window.manualSections = " + Json.escaped(sections(navigation.pages())) + ";\n");
  }

  private static String html(ManualPage page, ManualNavigation navigation) {
    return WebFiles.text("manual/manual.html")
        .formatted(
            Html.text(page.title()),
            page.root(),
            navigation.sideList(page),
            ManualNavigation.contents(page),
            page.body(),
            navigation.neighbours(page));
  }

  /** Returns the sections of all pages, as {@code manual/search-index.js} reads them. */
  private static List<Object> sections(List<ManualPage> pages) {
    var sections = new ArrayList<Object>();
    for (ManualPage page : pages) {
      for (ManualPage.Section section : page.sections()) {
        sections.add(
            new JsonObject()
                .put("address", page.path() + (section.level() == 1 ? "" : "#" + section.id()))
                .put("page", page.title())
                .put("heading", section.heading())
                .put("text", section.text())
                .put("weight", weight(page.path()))
                .build());
      }
    }
    return sections;
  }

  /**
   * Returns the weight of a page in search results. Guides rank highest, since they help a newcomer
   * more than a list of pages or changes does.
   */
  private static int weight(String path) {
    if (path.matches("internals/.*|index\\.html|reference/upgrading\\.html")) {
      return 1;
    } else if (path.startsWith("generated/")) {
      return 2;
    }
    return path.matches("(start|guides|concepts)/.*") ? 4 : 3;
  }
}
