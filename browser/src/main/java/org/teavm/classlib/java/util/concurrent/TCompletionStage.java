package org.teavm.classlib.java.util.concurrent;

/** The parameter type of the methods that combine futures. */
public interface TCompletionStage<T> {
  TCompletableFuture<T> toCompletableFuture();
}
