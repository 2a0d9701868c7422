package dev.swarmsim.simulator.base.template;

import dev.swarmsim.simulator.base.template.TemplateOperand.Call;
import dev.swarmsim.simulator.base.template.TemplateOperand.Pipeline;
import dev.swarmsim.simulator.base.template.TemplateOperand.Place;
import java.util.AbstractMap;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import java.util.stream.LongStream;

/** One execution of a template. */
final class TemplateExecution {
  /** The value of a missing map key. */
  private record Absent(String name) {}

  /** Control flow after a piece: proceed, {@code continue} or {@code break}. */
  private enum Flow {
    PROCEED,
    CONTINUE,
    BREAK
  }

  private static final class Variable {
    private final String name;
    private Object value;

    Variable(String name, Object value) {
      this.name = name;
      this.value = value;
    }
  }

  private final Map<String, TemplateFunction> functions;
  private final StringBuilder text = new StringBuilder();
  private final Deque<Variable> variables = new ArrayDeque<>();
  private final Object data;

  /** Whether nil, and any field of it, counts as a missing key. */
  private final boolean lenient;

  private final TemplateBudget budget;

  TemplateExecution(
      Object data,
      Map<String, TemplateFunction> functions,
      TemplateBudget budget,
      boolean lenient) {
    this.data = data;
    this.budget = budget;
    this.functions = functions;
    this.lenient = lenient;
    variables.push(new Variable("$", data));
  }

  String text(List<TemplateNode> pieces) {
    budget.refill();
    pieces(pieces, data);
    return text.toString();
  }

  private Flow pieces(List<TemplateNode> pieces, Object dot) {
    int known = variables.size();
    Flow flow = Flow.PROCEED;
    for (TemplateNode piece : pieces) {
      flow = piece(piece, dot);
      if (flow != Flow.PROCEED) {
        break;
      }
    }
    forget(known);
    return flow;
  }

  private Flow piece(TemplateNode piece, Object dot) {
    budget.step();
    return switch (piece) {
      case TemplateNode.Text(String plain) -> {
        text.append(budget.counted(plain));
        yield Flow.PROCEED;
      }
      case TemplateNode.Output(Pipeline pipeline) -> {
        Object value = value(pipeline, dot);
        if (pipeline.variables().isEmpty()) {
          boolean missing = value instanceof Absent || (lenient && value == null);
          text.append(budget.counted(GoText.of(missing ? GoText.NO_VALUE : value)));
        }
        yield Flow.PROCEED;
      }
      case TemplateNode.Choice choice -> choice(choice, dot);
      case TemplateNode.Loop loop -> loop(loop, dot);
      case TemplateNode.Jump(boolean leaves) -> leaves ? Flow.BREAK : Flow.CONTINUE;
    };
  }

  private Flow choice(TemplateNode.Choice choice, Object dot) {
    int known = variables.size();
    Object value = value(choice.condition(), dot);
    Flow flow =
        GoText.isTrue(present(value))
            ? pieces(choice.then(), choice.moves() ? value : dot)
            : pieces(choice.otherwise(), dot);
    forget(known);
    return flow;
  }

  private Flow loop(TemplateNode.Loop loop, Object dot) {
    Iterator<? extends Map.Entry<?, ?>> items =
        items(present(value(new Pipeline(List.of(), false, loop.items().calls()), dot)));
    if (!items.hasNext()) {
      return pieces(loop.otherwise(), dot);
    }
    int known = variables.size();
    while (items.hasNext()) {
      budget.step();
      Map.Entry<?, ?> item = items.next();
      List<String> names = loop.items().variables();
      if (names.size() == 2) {
        variables.push(new Variable(names.getFirst(), item.getKey()));
      }
      if (!names.isEmpty()) {
        variables.push(new Variable(names.getLast(), item.getValue()));
      }
      Flow flow = pieces(loop.body(), item.getValue());
      forget(known);
      if (flow == Flow.BREAK) {
        break;
      }
    }
    return Flow.PROCEED;
  }

  /** Returns the elements of a range, by index or key. */
  private Iterator<? extends Map.Entry<?, ?>> items(Object value) {
    return switch (value) {
      case null -> Collections.emptyIterator();
      case List<?> list -> indexed(list.size(), i -> list.get((int) i));
      case Map<?, ?> map -> {
        map.forEach((_, _) -> budget.step());
        yield new TreeMap<Object, Object>(map).entrySet().iterator();
      }
      case Long number -> indexed(number, i -> i);
      default -> throw TemplateException.of("1: range can't iterate over " + GoText.of(value));
    };
  }

  private static Iterator<? extends Map.Entry<?, ?>> indexed(
      long count, LongFunction<Object> item) {
    return LongStream.range(0, count)
        .mapToObj(i -> new AbstractMap.SimpleImmutableEntry<>(i, item.apply(i)))
        .iterator();
  }

  private void forget(int known) {
    while (variables.size() > known) {
      variables.pop();
    }
  }

  private Object value(Pipeline pipeline, Object dot) {
    Object value = null;
    boolean first = true;
    for (Call call : pipeline.calls()) {
      value = call(call, dot, first ? List.of() : listOf(present(value)));
      first = false;
    }
    for (String name : pipeline.variables()) {
      if (pipeline.declares()) {
        variables.push(new Variable(name, value));
      } else {
        variable(name).value = value;
      }
    }
    return value;
  }

  /**
   * @param last the result of the previous call, if any
   */
  private Object call(Call call, Object dot, List<Object> last) {
    budget.step();
    TemplateOperand head = call.terms().getFirst();
    List<TemplateOperand> rest = call.terms().subList(1, call.terms().size());
    if (head instanceof TemplateOperand.Named(String name, Place place)) {
      IntFunction<Object> values =
          i -> i < rest.size() ? present(term(rest.get(i), dot)) : last.get(i - rest.size());
      return functions
          .get(name)
          .call(new Arguments(place, name, rest.size() + last.size(), values, budget));
    }
    Object value =
        head instanceof TemplateOperand.Path path
            ? path(path, term(path.base(), dot))
            : term(head, dot);
    if (value instanceof Struct.Method method) {
      List<Object> arguments = new ArrayList<>();
      rest.forEach(term -> arguments.add(present(term(term, dot))));
      arguments.addAll(last);
      return method.call(arguments);
    }
    if (!rest.isEmpty() || !last.isEmpty()) {
      String written =
          head instanceof TemplateOperand.Path path ? path.place().text() : GoText.of(value);
      throw TemplateException.of("1: can't give argument to non-function " + written);
    }
    return value;
  }

  private Object term(TemplateOperand term, Object dot) {
    budget.step();
    return switch (term) {
      case TemplateOperand.Dot() -> dot;
      case TemplateOperand.Variable(String name) -> variable(name).value;
      case TemplateOperand.Literal(Object value) -> value;
      case TemplateOperand.Named named -> call(new Call(List.of(named)), dot, List.of());
      case TemplateOperand.Nested(Pipeline pipeline) -> value(pipeline, dot);
      case TemplateOperand.Path path -> called(path(path, term(path.base(), dot)));
    };
  }

  private static Object called(Object value) {
    return value instanceof Struct.Method method ? method.call(List.of()) : value;
  }

  private Variable variable(String name) {
    for (Variable variable : variables) {
      if (variable.name.equals(name)) {
        return variable;
      }
      budget.step();
    }
    throw TemplateException.of("1: undefined variable \"" + name + '"');
  }

  private Object path(TemplateOperand.Path path, Object base) {
    Object value = base;
    for (String name : path.names()) {
      value =
          lenient && present(value) == null ? new Absent(name) : field(path.place(), value, name);
    }
    return value;
  }

  private static Object field(Place place, Object value, String name) {
    return switch (value) {
      case Struct struct when struct.fields().containsKey(name) -> struct.fields().get(name);
      case Struct struct ->
          throw TemplateException.unknownField(
              place.during() + "can't evaluate field " + name + " in type " + struct.goType());
      case Map<?, ?> map when map.containsKey(name) -> map.get(name);
      case Map<?, ?> _ -> new Absent(name);
      case Absent(String absent) ->
          throw TemplateException.of(place.during() + "map has no entry for key \"" + absent + '"');
      case null ->
          throw TemplateException.of(
              place.during() + "nil pointer evaluating interface {}." + name);
      default ->
          throw TemplateException.of(
              "%scan't evaluate field %s in type %s"
                  .formatted(place.during(), name, GoText.type(value)));
    };
  }

  private static Object present(Object value) {
    return value instanceof Absent ? null : value;
  }

  private static List<Object> listOf(Object value) {
    List<Object> one = new ArrayList<>();
    one.add(value);
    return one;
  }
}
