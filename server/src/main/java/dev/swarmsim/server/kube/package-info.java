/**
 * The Kubernetes API over HTTP.
 *
 * <p>Start with {@link KubeApi}, the routes of one API server. {@link Discovery} serves what needs
 * no etcd. {@link ResourcePath} and {@link RequestBodies} read a request, and {@link
 * ResponseFormat} writes its result. {@link WatchStream} and {@link PodStreams} are the responses
 * that last. {@link KubeCredentials} finds its user. {@link Kubeconfig} is the file that leads a
 * client here.
 *
 * <p>The rules of the API are in the module {@code kubernetes}.
 */
package dev.swarmsim.server.kube;
