package dev.swarmsim.simulator.base.template;

/** A function that a template can call. */
@FunctionalInterface
interface TemplateFunction {
  Object call(Arguments arguments);
}
