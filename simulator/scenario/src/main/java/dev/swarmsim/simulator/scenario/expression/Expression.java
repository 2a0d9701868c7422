package dev.swarmsim.simulator.scenario.expression;

import java.util.Set;

/** A typed node in the syntax tree of a condition. */
public sealed interface Expression {
  /** Returns its offset in the source text, from 0. */
  int offset();

  /** Returns the type of its value. */
  Type type();

  /** Evaluates the expression; if that cannot be known, the result is the word "not known". */
  default Value value(Facts facts) {
    return new Evaluation(facts).of(this).orElse(Sample.NOT_KNOWN);
  }

  /** Adds the facts that it uses, in source order. */
  void addFacts(Set<Fact> facts);

  /** A literal. */
  record Constant(Value constant, Type type, int offset) implements Expression {

    @Override
    public void addFacts(Set<Fact> facts) {}
  }

  /** A fact of the world. */
  record Reading(Fact fact, int offset) implements Expression {
    @Override
    public Type type() {
      return fact.type();
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      facts.add(fact);
    }
  }

  /** The quorum size for N voters: {@code quorum(5)}. */
  record Quorum(Expression voters, int offset) implements Expression {
    @Override
    public Type type() {
      return Type.NUMBER;
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      voters.addFacts(facts);
    }
  }

  /** A test that a node is not "none": {@code leader exists}. */
  record Exists(Expression node) implements Expression {
    @Override
    public int offset() {
      return node.offset();
    }

    @Override
    public Type type() {
      return Type.TRUTH;
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      node.addFacts(facts);
    }
  }

  /** {@code not writable}. */
  record Not(Expression operand, int offset) implements Expression {
    @Override
    public Type type() {
      return Type.TRUTH;
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      operand.addFacts(facts);
    }
  }

  /** A conjunction or disjunction. */
  record Both(Expression left, Junction junction, Expression right) implements Expression {
    @Override
    public int offset() {
      return left.offset();
    }

    @Override
    public Type type() {
      return Type.TRUTH;
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      left.addFacts(facts);
      right.addFacts(facts);
    }
  }

  /** A comparison of two values of the same type. */
  record Comparison(Expression left, Relation relation, Expression right) implements Expression {
    @Override
    public int offset() {
      return left.offset();
    }

    @Override
    public Type type() {
      return Type.TRUTH;
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      left.addFacts(facts);
      right.addFacts(facts);
    }
  }

  /** The sum or difference of two numbers or two durations. */
  record Sum(Expression left, boolean minus, Expression right) implements Expression {
    @Override
    public int offset() {
      return left.offset();
    }

    @Override
    public Type type() {
      return left.type();
    }

    @Override
    public void addFacts(Set<Fact> facts) {
      left.addFacts(facts);
      right.addFacts(facts);
    }
  }

  /** Boolean operators. */
  enum Junction {
    AND,
    OR
  }

  /** Comparison operators. */
  enum Relation {
    EQUAL("=="),
    UNEQUAL("!="),
    LESS("<"),
    AT_MOST("<="),
    MORE(">"),
    AT_LEAST(">=");

    private final String sign;

    Relation(String sign) {
      this.sign = sign;
    }

    boolean ordering() {
      return this != EQUAL && this != UNEQUAL;
    }

    @Override
    public String toString() {
      return sign;
    }
  }
}
