package dev.swarmsim.simulator.report;

/** Escaping for HTML and SVG. */
public final class Html {
  private Html() {}

  /** Escapes text for element content and quoted attributes. */
  public static String text(String text) {
    var escaped = new StringBuilder(text.length());
    for (int i = 0; i < text.length(); i++) {
      char next = text.charAt(i);
      switch (next) {
        case '&' -> escaped.append("&amp;");
        case '<' -> escaped.append("&lt;");
        case '>' -> escaped.append("&gt;");
        case '"' -> escaped.append("&quot;");
        case '\'' -> escaped.append("&#39;");
        default -> escaped.append(next < ' ' && next != '\n' && next != '\t' ? '\uFFFD' : next);
      }
    }
    return escaped.toString();
  }
}
