package dev.swarmsim.simulator.template;

import java.util.List;

/**
 * A format such as {@code {{range .Ports}}{{.PublishedPort}} {{end}}}, ready to be filled in.
 *
 * <p>It stands on trees as {@link dev.swarmsim.simulator.json.Json} has them: maps, lists, texts,
 * numbers, booleans; and on {@link Struct}s. A map that lacks a field says {@code <no value>}, and
 * to ask for a field of that is an error, as it is in docker.
 */
public final class GoTemplate {
  private final List<Piece> pieces;

  private GoTemplate(List<Piece> pieces) {
    this.pieces = pieces;
  }

  /**
   * Reads a template.
   *
   * @throws TemplateException if it cannot be read
   */
  public static GoTemplate parse(String source) {
    return new GoTemplate(Reader.read(source));
  }

  /**
   * The text with everything filled in.
   *
   * @throws TemplateException if something cannot be
   */
  public String fill(Object data) {
    return new Run(data, Functions.OF_VALUES).text(pieces);
  }

  /**
   * The headings over a table whose rows are made of this template: functions that change how a
   * value looks leave a heading as it is.
   *
   * @param headings by field
   */
  public String headings(Struct headings) {
    return new Run(headings, Functions.OF_HEADINGS).text(pieces);
  }
}
