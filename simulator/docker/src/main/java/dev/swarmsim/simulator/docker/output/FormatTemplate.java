package dev.swarmsim.simulator.docker.output;

import dev.swarmsim.simulator.base.template.GoTemplate;
import dev.swarmsim.simulator.base.template.Struct;
import dev.swarmsim.simulator.base.template.TemplateException;
import dev.swarmsim.simulator.docker.command.DockerException;
import java.util.function.Supplier;

/** A {@code --format} template, with docker's error messages. */
public record FormatTemplate(GoTemplate template) {
  /** Parses a format for one object. */
  public static FormatTemplate parse(String source) {
    return new FormatTemplate(withDockerErrors(() -> GoTemplate.parse(source)));
  }

  /**
   * Parses a format for the rows of a list, in which {@code \t} and {@code \n} may be written out.
   */
  static FormatTemplate ofRows(String source) {
    return parse(source.replace("\\t", "\t").replace("\\n", "\n"));
  }

  public String fill(Object data) {
    return withDockerErrors(() -> template.fill(data));
  }

  String headings(Struct headings) {
    return withDockerErrors(() -> template.headings(headings));
  }

  /**
   * Rejects unknown fields. Other errors depend on the values and appear only when printing.
   *
   * @param headings something with the same fields
   */
  void check(Struct headings) {
    try {
      template.headings(headings);
    } catch (TemplateException failure) {
      if (failure.isUnknownField()) {
        throw refusal(failure);
      }
    }
  }

  private static <T> T withDockerErrors(Supplier<T> action) {
    try {
      return action.get();
    } catch (TemplateException failure) {
      throw refusal(failure);
    }
  }

  private static DockerException refusal(TemplateException failure) {
    return DockerException.refusal("template parsing error: " + failure.getMessage());
  }
}
