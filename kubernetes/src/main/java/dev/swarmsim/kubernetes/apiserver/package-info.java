/**
 * The API server, without HTTP.
 *
 * <p>Start with {@link ApiServer}. It keeps a {@link WatchCache} of all objects, which a watch of
 * etcd fills. For each write, a {@link WriteAttempt} computes a transaction from that cache. It
 * uses {@link Deletions}, {@link Evictions}, {@link QuotaAdmission}, {@link Webhooks} and {@link
 * Scales}. {@link ObjectLists} reads, and {@link InitialObjects} is what a new cluster has.
 *
 * <p>Its callers authorize a request, with the package {@code access}. There is no limit on the
 * rate of requests.
 */
package dev.swarmsim.kubernetes.apiserver;
