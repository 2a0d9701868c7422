package dev.swarmsim.cli.learn.lesson;

import dev.swarmsim.simulator.lessons.play.LessonPlay;
import dev.swarmsim.simulator.lessons.play.Rewind;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.LongSupplier;

/** A lesson with the moves that were made in it. Going back repeats some of them in a new world. */
public final class Sitting {
  private final Function<LongSupplier, LessonPlay> starter;
  private final List<Consumer<LessonPlay>> moves = new ArrayList<>();
  private LessonPlay play;

  /**
   * @param starter plays the lesson's setup in a new world; it is given the count of the moves
   */
  public Sitting(Function<LongSupplier, LessonPlay> starter) {
    this.starter = starter;
    this.play = starter.apply(moves::size);
  }

  LessonPlay play() {
    return play;
  }

  /** Makes a move. Everything that changes the play or advances its time must be one. */
  void move(Consumer<LessonPlay> move) {
    moves.add(move);
    move.accept(play);
  }

  /** Goes back; returns false if there is no such point. */
  boolean rewind(Rewind.To to) {
    Optional<Rewind> point = play.rewind(to);
    if (point.isPresent()) {
      var kept = List.copyOf(moves.subList(0, (int) point.get().inputs()));
      moves.clear();
      play = starter.apply(moves::size);
      kept.forEach(this::move);
    }
    return point.isPresent();
  }
}
