package dev.swarmsim.simulator.base.template;

import java.util.List;
import java.util.Map;

/**
 * A parsed Go template, such as {@code {{range .Ports}}{{.PublishedPort}} {{end}}}.
 *
 * <p>Its data are {@link dev.swarmsim.simulator.base.text.json.Json} trees and {@link Struct}s. As
 * in docker, a missing map key prints {@code <no value>}, and selecting a field of it is an error.
 *
 * <p>All executions share one {@link TemplateBudget}, so parse a template for each use.
 */
public final class GoTemplate {
  private final List<TemplateNode> pieces;
  private final Map<String, TemplateFunction> functions;
  private final boolean lenient;
  private final TemplateBudget budget = new TemplateBudget();

  private GoTemplate(String source, Map<String, TemplateFunction> functions, boolean lenient) {
    this.pieces = TemplateParser.read(source, functions.keySet());
    this.functions = functions;
    this.lenient = lenient;
  }

  /**
   * Parses a template.
   *
   * @throws TemplateException on a syntax error
   */
  public static GoTemplate parse(String source) {
    return new GoTemplate(source, Functions.OF_VALUES, false);
  }

  /** Like {@link #parse}, with the functions of SwarmKit instead of those of the docker command. */
  public static GoTemplate parseInService(String source) {
    return new GoTemplate(source, Functions.OF_SWARMKIT, false);
  }

  /**
   * Like {@link #parse}, with the functions of kubectl. A field of a missing key is missing too.
   */
  public static GoTemplate parseInKubectl(String source) {
    return new GoTemplate(source, Functions.OF_KUBECTL, true);
  }

  /**
   * Executes the template.
   *
   * @throws TemplateException if evaluation fails
   */
  public String fill(Object data) {
    return new TemplateExecution(data, functions, budget, lenient).text(pieces);
  }

  /**
   * Renders the header row of a table. Formatting functions leave headings unchanged.
   *
   * @param headings the heading of each field
   */
  public String headings(Struct headings) {
    return new TemplateExecution(headings, Functions.OF_HEADINGS, budget, lenient).text(pieces);
  }
}
