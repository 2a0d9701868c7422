package dev.swarmsim.browser.compile;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.node.AbstractVisitor;
import org.commonmark.node.Code;
import org.commonmark.node.Delimited;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.node.Text;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** One Markdown file of the directory {@code docs}, as HTML and as sections of plain text. */
final class ManualPage {
  private static final List<Extension> EXTENSIONS =
      List.of(TablesExtension.create(), HeadingAnchorExtension.create());

  /**
   * A heading and the text up to the next one.
   *
   * @param level 1 for the title
   * @param links the paths of the manual's files that the text links to
   */
  record Section(int level, String id, String heading, String text, List<String> links) {}

  private final Path docs;
  private final Path file;
  private final String body;
  private final Map<Node, String> ids = new HashMap<>();
  private final List<Section> sections = new ArrayList<>();

  ManualPage(Path docs, Path file) throws IOException {
    this.docs = docs;
    this.file = file;
    Node document = Parser.builder().extensions(EXTENSIONS).build().parse(Files.readString(file));
    this.body =
        HtmlRenderer.builder()
            .extensions(EXTENSIONS)
            .attributeProviderFactory(_ -> this::adapt)
            .build()
            .render(document);
    for (Node block = document.getFirstChild(); block != null; block = block.getNext()) {
      if (block instanceof Heading heading) {
        sections.add(section(heading));
      }
    }
  }

  /** Returns the path that a file of {@code docs} has in the manual. */
  static String pathOf(Path docs, Path file) {
    return renamed(docs.relativize(file).toString().replace('\\', '/'));
  }

  private static String renamed(String path) {
    return path.replaceFirst("README(?=\\.md)", "index").replaceFirst("\\.md(?=#|$)", ".html");
  }

  String path() {
    return pathOf(docs, file);
  }

  /** Returns the relative path from this page to the manual's directory, such as "../". */
  String root() {
    return "../".repeat(docs.relativize(file).getNameCount() - 1);
  }

  String title() {
    return sections.isEmpty() ? "The swarmsim manual" : sections.getFirst().heading();
  }

  String body() {
    return body;
  }

  List<Section> sections() {
    return sections;
  }

  private void adapt(Node node, String tag, Map<String, String> attributes) {
    if (node instanceof Heading) {
      ids.put(node, attributes.get("id"));
    } else if (tag.equals("pre") || tag.equals("table")) {
      // Code blocks and tables may scroll sideways, and keyboard users need the focus for that.
      attributes.put("tabindex", "0");
    } else if (node instanceof Link link && isRelative(link)) {
      relink(link, attributes);
    }
  }

  /**
   * Points a link at the HTML page. The site has no source code, so a link to code becomes text
   * with the file's path as its tooltip.
   */
  private void relink(Link link, Map<String, String> attributes) {
    Path target = targetOf(link);
    if (target.startsWith(docs) && Files.isRegularFile(target)) {
      attributes.put("href", renamed(link.getDestination()));
    } else {
      attributes.remove("href");
      attributes.put("title", "In the source code: " + docs.getParent().relativize(target));
    }
  }

  private static boolean isRelative(Link link) {
    return !link.getDestination().matches("(#|\\w+:).*");
  }

  private Path targetOf(Link link) {
    return file.resolveSibling(link.getDestination().replaceFirst("#.*", "")).normalize();
  }

  private Section section(Heading heading) {
    var title = new PlainText();
    heading.accept(title);
    var text = new PlainText();
    for (Node block = heading.getNext();
        block != null && !(block instanceof Heading);
        block = block.getNext()) {
      block.accept(text);
    }
    return new Section(heading.getLevel(), ids.get(heading), title.line(), text.line(), text.links);
  }

  /** Collects the words and the links of blocks. */
  private final class PlainText extends AbstractVisitor {
    private final StringBuilder text = new StringBuilder();
    private final List<String> links = new ArrayList<>();

    @Override
    protected void visitChildren(Node node) {
      switch (node) {
        case Text words -> text.append(words.getLiteral());
        case Code code -> text.append(code.getLiteral());
        case FencedCodeBlock code -> text.append(code.getLiteral());
        case IndentedCodeBlock code -> text.append(code.getLiteral());
        case Link link -> {
          if (isRelative(link)) {
            links.add(pathOf(docs, targetOf(link)));
          }
          super.visitChildren(link);
        }
        case Delimited _ -> super.visitChildren(node);
        default -> {
          super.visitChildren(node);
          text.append(' ');
        }
      }
    }

    String line() {
      return text.toString().replaceAll("\\s+", " ").strip();
    }
  }
}
