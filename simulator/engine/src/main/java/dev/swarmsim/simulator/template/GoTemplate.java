package dev.swarmsim.simulator.template;

import java.util.List;

/**
 * A parsed Go template, such as {@code {{range .Ports}}{{.PublishedPort}} {{end}}}.
 *
 * <p>Its data are {@link dev.swarmsim.simulator.json.Json} trees and {@link Struct}s. As in docker,
 * a missing map key prints {@code <no value>}, and selecting a field of it is an error.
 *
 * <p>All executions share one {@link TemplateBudget}, so parse a template for each use.
 */
public final class GoTemplate {
  private final List<TemplateNode> pieces;
  private final TemplateBudget budget = new TemplateBudget();

  private GoTemplate(List<TemplateNode> pieces) {
    this.pieces = pieces;
  }

  /**
   * Parses a template.
   *
   * @throws TemplateException on a syntax error
   */
  public static GoTemplate parse(String source) {
    return new GoTemplate(TemplateParser.read(source));
  }

  /**
   * Executes the template.
   *
   * @throws TemplateException if evaluation fails
   */
  public String fill(Object data) {
    return new TemplateExecution(data, Functions.OF_VALUES, budget).text(pieces);
  }

  /**
   * Renders the header row of a table. Formatting functions leave headings unchanged.
   *
   * @param headings the heading of each field
   */
  public String headings(Struct headings) {
    return new TemplateExecution(headings, Functions.OF_HEADINGS, budget).text(pieces);
  }
}
