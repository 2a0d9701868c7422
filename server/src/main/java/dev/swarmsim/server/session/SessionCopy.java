package dev.swarmsim.server.session;

import java.util.concurrent.CompletableFuture;

/** The input of a live world so far, from which any number of equal worlds can be made. */
public final class SessionCopy {
  private final BranchReplay replay;

  private SessionCopy(BranchReplay replay) {
    this.replay = replay;
  }

  /**
   * Copies the input; fails with {@link IllegalArgumentException} if the world has not kept all of
   * it.
   */
  public static CompletableFuture<SessionCopy> of(SessionWorld world) {
    return world
        .live()
        .enter(stage ->
            new SessionCopy(
                new BranchReplay(
                    world,
                    stage.nowNanos() - stage.beganNanos(),
                    Long.MAX_VALUE,
                    BranchReplay.Purpose.BRANCH)));
  }

  /**
   * Replays the input into a world with the same header that is not started, and leaves it paused.
   */
  public void replayInto(SessionWorld world) {
    replay.into(world);
  }
}
