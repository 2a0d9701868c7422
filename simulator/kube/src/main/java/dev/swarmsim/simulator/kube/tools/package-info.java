/**
 * The programs with which operators repair a control plane: etcdctl, etcdutl and kubeadm, and the
 * flags in etcd's manifest. Their output follows etcd 3.6 and kubeadm 1.34.
 *
 * <p>Start with {@link ToolCommand}, the table of commands. {@link ToolClient} parses a {@link
 * ToolLine}, and passes a {@link ToolRun} to the command. Commands reach members through an {@link
 * EtcdConnection}, which takes virtual time but sends no message.
 *
 * <p>With static pods, {@link KubeadmSystem} gives the shell its files, {@link Crictl} and {@link
 * ProcessPrograms}.
 *
 * <p>There is no access to the values of keys.
 */
package dev.swarmsim.simulator.kube.tools;
