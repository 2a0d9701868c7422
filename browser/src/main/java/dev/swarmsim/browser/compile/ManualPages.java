package dev.swarmsim.browser.compile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** Turns the directory {@code docs} into the pages of the site's manual. */
public final class ManualPages {
  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  private ManualPages() {}

  /** Takes the directory {@code docs}, and the one to write. */
  public static void main(String[] args) throws IOException {
    write(Path.of(args[0]).toAbsolutePath().normalize(), Path.of(args[1]));
  }

  static void write(Path docs, Path output) throws IOException {
    try (Stream<Path> files = Files.walk(docs)) {
      for (Path file : files.filter(Files::isRegularFile).toList()) {
        Path copy = output.resolve(pageOf(docs.relativize(file).toString()));
        Files.createDirectories(copy.getParent());
        if (file.toString().endsWith(".md")) {
          Files.writeString(copy, html(docs, file));
        } else {
          Files.copy(file, copy, StandardCopyOption.REPLACE_EXISTING);
        }
      }
    }
  }

  private static String pageOf(String path) {
    return path.replaceFirst("README(?=\\.md)", "index").replaceFirst("\\.md(?=#|$)", ".html");
  }

  private static String html(Path docs, Path file) throws IOException {
    String text = Files.readString(file);
    Node document = Parser.builder().extensions(EXTENSIONS).build().parse(text);
    String body =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .attributeProviderFactory(
                context -> (node, tag, attributes) -> relink(node, attributes, docs, file))
            .build()
            .render(document);
    String title = text.lines().findFirst().orElse("").replaceAll("^#+ *|[`<&]", "");
    return """
    <!doctype html>
    <html lang="en">
    <meta charset="utf-8">
    <meta name="viewport" content="width=device-width, initial-scale=1">
    <meta name="color-scheme" content="light dark">
    <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'; img-src 'self' data:">
    <link rel="icon" href="data:,">
    <title>%1$s</title>
    <style>
    body { max-width: 54em; margin: auto; padding: 14px clamp(14px, 3vw, 32px) 48px; font: 16px/1.55 system-ui, sans-serif; overflow-wrap: break-word; }
    a[href] { color: light-dark(#2456d6, #7da6ff); }
    h1, h2, h3 { line-height: 1.2; }
    img { max-width: 100%%; }
    code { font: .9em ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", monospace; }
    pre { padding: 10px 14px; overflow-x: auto; border-radius: 10px; background: #8882; }
    table { display: block; overflow-x: auto; border-collapse: collapse; }
    th, td { padding: 5px 14px 5px 0; border-bottom: 1px solid #8884; text-align: left; vertical-align: top; }
    </style>
    <nav><a href="%2$s../index.html"><b>swarmsim</b></a> · <a href="%2$sindex.html">Manual</a></nav>
    <main>
    %3$s</main>
    </html>
    """
        .formatted(title, "../".repeat(docs.relativize(file).getNameCount() - 1), body);
  }

  /** A link to the source code becomes text that names its file, which the site does not have. */
  private static void relink(Node node, Map<String, String> attributes, Path docs, Path file) {
    if (!(node instanceof Link link) || link.getDestination().matches("(#|\\w+:).*")) {
      return;
    }
    Path target = file.resolveSibling(link.getDestination().replaceFirst("#.*", "")).normalize();
    if (target.startsWith(docs) && Files.isRegularFile(target)) {
      attributes.put("href", pageOf(link.getDestination()));
    } else {
      attributes.remove("href");
      attributes.put("title", "In the source code: " + docs.getParent().relativize(target));
    }
  }
}
