package dev.swarmsim.simulator.kubectl;

import dev.swarmsim.simulator.wording.NameTable;

/** What kubectl 1.34 has beyond the {@link KubectlTable}. It tells a gap from a typo. */
final class RealKubectl {
  /** A pattern for the values of {@code --output}. */
  static final String FORMATS =
      "(?s)(json|k?yaml|name|wide|(go-)?template|templatefile|jsonpath|custom-columns)"
          + "(-file|-as-json)?(=.*)?";

  /** By the command above them, with their aliases. */
  private static final String COMMANDS =
      """
      kubectl: alpha certificate completion debug diff explain kustomize options plugin
      kubectl: port-forward proxy top
      auth: reconcile whoami
      cluster-info: dump
      config: delete-cluster delete-context delete-user rename-context set set-cluster
      config: set-credentials unset use
      create: clusterrole clusterrolebinding ing ingress pc priorityclass quota resourcequota role
      create: rolebinding sa serviceaccount token
      create secret: docker-registry tls
      create service: externalname
      set: env resources sa selector serviceaccount subject
      """;

  /** The key {@code any} has the global flags, and those that most commands share. */
  private static final String FLAGS =
      """
      any: --as-uid --cache-dir --certificate-authority --client-certificate --client-key --cluster
      any: --disable-compression --insecure-skip-tls-verify --kuberc --log-flush-frequency -v --v
      any: --match-server-version --password --profile --profile-output --tls-server-name --token
      any: --user --username --vmodule --warnings-as-errors --allow-missing-template-keys --record
      any: --chunk-size --dry-run --field-manager --kustomize -k --output -o --save-config
      any: --show-managed-fields --template --validate
      annotate, label: --all-namespaces -A --field-selector --list --local --resource-version
      api-resources: --cached --categories --sort-by
      apply: --all --force-conflicts --openapi-patch --overwrite --prune --prune-allowlist
      apply: --server-side
      apply, create: --selector -l
      apply, edit, replace: --subresource
      apply, replace, run: --cascade --force --grace-period --timeout --wait
      attach: --tty -t
      attach, auth can-i, exec: --quiet -q
      attach, exec, logs, run: --pod-running-timeout
      auth can-i: --list --no-headers
      config view: --flatten --merge
      cp: --no-preserve --retries
      create, delete, replace: --raw
      create, edit: --edit --output-patch --windows-line-endings
      create configmap, create secret generic: --append-hash --from-env-file
      create cronjob: --restart
      create job: --from
      delete: --interactive -i
      describe: --show-events
      drain: --pod-selector --skip-wait-for-delete-timeout
      exec, run: --filename -f
      expose: --external-ip --labels -l --load-balancer-ip --session-affinity
      expose, run: --override-type --overrides
      get: --output-watch-events --server-print
      logs: --all-pods --ignore-errors --insecure-skip-tls-verify-backend --limit-bytes --since-time
      patch: --patch-file
      patch, set image, wait: --local
      rollout status: --revision
      run: --annotations --expose --image-pull-policy --leave-stdin-open --privileged --recursive -R
      scale: --resource-version --timeout
      """;

  private RealKubectl() {}

  /** Returns whether a group has a command; the empty name stands for kubectl itself. */
  static boolean hasCommand(String group, String word) {
    return NameTable.get(COMMANDS, group.isEmpty() ? "kubectl" : group).contains(word);
  }

  /** Returns whether a command has a flag; {@code *} stands for any command. */
  static boolean hasFlag(String command, String flag) {
    return NameTable.get(FLAGS, command).contains(flag)
        || NameTable.get(FLAGS, "any").contains(flag);
  }

  /** Returns the formats of a command, as its error lists them. */
  static String formatsOf(String command) {
    String all =
        "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,name,template,templatefile,";
    return command.equals("get")
        ? "custom-columns,custom-columns-file," + all + "wide,yaml"
        : all + "yaml";
  }
}
