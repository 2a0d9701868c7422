package dev.swarmsim.server.classroom;

import dev.swarmsim.simulator.base.stored.Checksum;
import dev.swarmsim.simulator.base.text.json.JsonObject;
import dev.swarmsim.simulator.lessons.Lesson;
import dev.swarmsim.simulator.lessons.play.LessonPlay;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * Each student's first guess at each step, and which questions are held. They are kept apart from
 * the swarms, so that no undo, retry or reset changes them. Thread-safe.
 */
final class Guesses {
  /** An index of an option that is not known. */
  static final int UNKNOWN = -1;

  /**
   * A first guess.
   *
   * @param outcome the option that came true in the student's own swarm
   */
  record Guess(int seat, Question question, int option, int outcome) {}

  /**
   * A guess with its text.
   *
   * @param right empty while nothing is known about the answer
   */
  record Result(int seat, Question question, String text, Optional<Boolean> right) {}

  private final ClassStore store;
  private final Map<String, Question> questions = new TreeMap<>();

  /** By question: the option that came true in a run without a student. */
  private final Map<String, Integer> simulated = new TreeMap<>();

  /** By step, and then by seat. */
  private final Map<String, SortedMap<Integer, Guess>> guesses = new TreeMap<>();

  /** The option that has not entered a seat's swarm yet, by seat and step. */
  private final Map<String, Integer> waiting = new TreeMap<>();

  private Optional<Lesson> lesson = Optional.empty();
  private int round = 1;
  private boolean holding;

  /** The questions of the class's lesson up to this step are revealed. */
  private int revealed;

  Guesses(ClassStore store) {
    this.store = store;
    store
        .get("guesses")
        .ifPresent(value -> {
          round = value.integer("round");
          holding = value.flag("holding");
          revealed = value.integer("revealed");
        });
    for (ClassStore.Value value : store.all("question")) {
      Question question = Question.of(value);
      questions.put(question.key(), question);
      simulated.put(question.key(), value.integer("simulated"));
    }
    for (ClassStore.Value value : store.all("guess")) {
      Question question = questions.get(value.text("question"));
      if (question != null) {
        int seat = value.integer("seat");
        at(question)
            .put(
                seat, new Guess(seat, question, value.integer("option"), value.integer("outcome")));
        if (value.integer("waiting") != UNKNOWN) {
          waiting.put(key(seat, question), value.integer("waiting"));
        }
      }
    }
  }

  /**
   * Continues the stored round if it was about this lesson, and otherwise begins one.
   *
   * @return whether the lesson differs from that of the stored round
   */
  synchronized boolean resume(Optional<Lesson> current) {
    lesson = current;
    boolean changed =
        store
            .get("guesses")
            .filter(value -> !value.text("checksum").equals(checksum()))
            .isPresent();
    if (changed) {
      begin(current);
    }
    save();
    return changed;
  }

  /** Begins a round: the class guesses again, and earlier guesses stay in the results. */
  synchronized void begin(Optional<Lesson> next) {
    lesson = next;
    round++;
    revealed = 0;
    save();
  }

  /** Returns the lesson that the teacher has set. */
  synchronized Optional<Lesson> lesson() {
    return lesson;
  }

  synchronized void hold(boolean hold) {
    holding = hold;
    save();
  }

  /** Reveals the questions up to a step, and returns those that were not revealed before. */
  synchronized List<Question> reveal(int step) {
    if (current().stream().noneMatch(question -> question.step() == step)) {
      throw new ClassroomException(409, "No seat has reached a question in step " + step + ".");
    }
    int before = revealed;
    revealed = Math.max(revealed, step);
    save();
    return current().stream()
        .filter(question -> question.step() > before && question.step() <= step)
        .toList();
  }

  /** Returns the question of a lesson's current step, and adds it to those of the class. */
  synchronized Question question(LessonPlay play) {
    boolean set = lesson.filter(own -> own.source().equals(play.lesson().source())).isPresent();
    Question asked = Question.of(play, set ? round : 0);
    Question known = questions.get(asked.key());
    if (known == null) {
      questions.put(asked.key(), asked);
      simulated(asked, UNKNOWN);
    }
    return known == null ? asked : known;
  }

  synchronized void simulated(Question question, int option) {
    simulated.put(question.key(), option);
    store.put("question " + question.key(), question.json().put("simulated", option));
  }

  /** Returns whether guesses at a question must wait for the teacher. */
  synchronized boolean isHeld(Question question) {
    return holding && question.round() == round && question.step() > revealed;
  }

  /**
   * Notes a guess. Only the first one at a step counts.
   *
   * @return whether it is held
   */
  synchronized boolean guess(int seat, Question question, int option) {
    boolean held = isHeld(question);
    at(question).putIfAbsent(seat, new Guess(seat, question, option, UNKNOWN));
    if (held) {
      waiting.putIfAbsent(key(seat, question), option);
    } else {
      waiting.remove(key(seat, question));
    }
    save(at(question).get(seat));
    return held;
  }

  /** Returns the option that a seat guessed while the question was held, until it is passed on. */
  synchronized Optional<Integer> waiting(int seat, Question question) {
    return Optional.ofNullable(waiting.get(key(seat, question)));
  }

  /** Notes what came true in a seat's swarm, the first time that its step had a result. */
  synchronized void decided(int seat, Question question, int outcome) {
    Guess guess = at(question).get(seat);
    if (guess != null && guess.outcome() == UNKNOWN && guess.question().equals(question)) {
      at(question).put(seat, new Guess(seat, question, guess.option(), outcome));
      save(at(question).get(seat));
    }
  }

  /** Deletes the guesses of a seat. */
  synchronized void forget(int seat) {
    for (Question question : questions.values()) {
      at(question).remove(seat);
      waiting.remove(key(seat, question));
      store.remove("guess " + key(seat, question));
    }
  }

  /** Returns all guesses. One without an outcome of its own is judged by the class's. */
  synchronized List<Result> results() {
    return questions.values().stream()
        .sorted(Question.ORDER)
        .flatMap(question -> results(question).stream())
        .toList();
  }

  private List<Result> results(Question question) {
    int common = answer(question);
    var results = new ArrayList<Result>();
    for (Guess guess : of(question)) {
      int answer = guess.outcome() == UNKNOWN ? common : guess.outcome();
      results.add(
          new Result(
              guess.seat(),
              question,
              question.options().get(guess.option()),
              answer == UNKNOWN ? Optional.empty() : Optional.of(answer == guess.option())));
    }
    return results;
  }

  /** Returns the option that came true in most seats, or else in a run without a student. */
  private int answer(Question question) {
    var seats = new TreeMap<Integer, Integer>();
    of(question).stream()
        .filter(guess -> guess.outcome() != UNKNOWN)
        .forEach(guess -> seats.merge(guess.outcome(), 1, Integer::sum));
    return seats.entrySet().stream()
        .max(Map.Entry.comparingByValue())
        .map(Map.Entry::getKey)
        .orElse(simulated.get(question.key()));
  }

  /** Adds the questions of the class's lesson. Only a revealed one has its answer. */
  synchronized JsonObject into(JsonObject json) {
    return json.put("holding", holding)
        .put("round", round)
        .put("lesson", lesson.map(Lesson::title).orElse(""))
        .put("questions", current().stream().map(this::json).toList());
  }

  private Map<String, Object> json(Question question) {
    List<Guess> given = of(question);
    JsonObject json =
        question
            .json()
            .put(
                "seats",
                IntStream.range(0, question.options().size())
                    .mapToObj(option ->
                        given.stream()
                            .filter(guess -> guess.option() == option)
                            .map(Guess::seat)
                            .toList())
                    .toList())
            .put("revealed", question.step() <= revealed);
    return (question.step() <= revealed ? json.put("answer", answer(question)) : json).build();
  }

  private List<Question> current() {
    return questions.values().stream()
        .filter(question -> question.round() == round)
        .sorted(Question.ORDER)
        .toList();
  }

  private List<Guess> of(Question question) {
    return at(question).values().stream()
        .filter(guess -> guess.question().chosen() == question.chosen())
        .toList();
  }

  private SortedMap<Integer, Guess> at(Question question) {
    return guesses.computeIfAbsent(question.stepKey(), _ -> new TreeMap<>());
  }

  private static String key(int seat, Question question) {
    return seat + " " + question.stepKey();
  }

  private String checksum() {
    return lesson.map(own -> Checksum.of(own.source())).orElse("");
  }

  private void save() {
    store.put(
        "guesses",
        new JsonObject()
            .put("round", round)
            .put("checksum", checksum())
            .put("holding", holding)
            .put("revealed", revealed));
  }

  private void save(Guess guess) {
    String key = key(guess.seat(), guess.question());
    store.put(
        "guess " + key,
        new JsonObject()
            .put("seat", guess.seat())
            .put("question", guess.question().key())
            .put("option", guess.option())
            .put("outcome", guess.outcome())
            .put("waiting", waiting.getOrDefault(key, UNKNOWN)));
  }
}
