/**
 * The columns of {@code kubectl get}, which are the server's work.
 *
 * <p>{@link KindColumns} has the columns of every kind, and {@link PodSummary} those of a pod that
 * need a computation.
 */
package dev.swarmsim.kubernetes.table;
