/** The command {@code import} for Kubernetes, which it reads through the kubectl of the user. */
package dev.swarmsim.cli.operate.kube;
