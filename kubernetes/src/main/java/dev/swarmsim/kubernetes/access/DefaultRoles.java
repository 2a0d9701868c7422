package dev.swarmsim.kubernetes.access;

import dev.swarmsim.kubernetes.api.ObjectCache;
import dev.swarmsim.kubernetes.object.Tree;
import dev.swarmsim.kubernetes.schema.ApiKind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The roles and bindings of Kubernetes 1.34 that users and charts refer to. Those of the cluster's
 * own components are left out.
 */
public final class DefaultRoles {
  private static final String READ = "get,list,watch";
  private static final String WRITE = "create,delete,deletecollection,patch,update";
  private static final String BOTH = "create,delete,deletecollection,get,list,patch,update,watch";
  private static final String AGGREGATE = "rbac.authorization.k8s.io/aggregate-to-";
  static final List<Tree> EVERYTHING = List.of(rule("*", "*", "*"), paths("*", "*"));
  private static final List<Tree> ALL = create();

  private DefaultRoles() {}

  /** Returns those that do not exist. */
  public static List<Tree> missingIn(ObjectCache objects) {
    return ALL.stream()
        .filter(one -> objects.find(ApiKind.of(one).orElseThrow(), one.key()).isEmpty())
        .toList();
  }

  /** Returns whether an object is one of them, and no client has changed what it grants. */
  public static boolean isUnchanged(ApiKind kind, Tree object) {
    for (Tree original : ALL) {
      if (original.key().equals(object.key()) && original.text("kind").equals(kind.kind())) {
        return original.labels().equals(object.labels())
            && subjects(original).equals(subjects(object))
            && (object.has("aggregationRule")
                || original.trees("rules").equals(object.trees("rules")));
      }
    }
    return false;
  }

  private static List<String> subjects(Tree binding) {
    return binding.trees("subjects").stream().map(subject -> subject.text("name")).toList();
  }

  private static List<Tree> create() {
    var all = new ArrayList<Tree>();
    all.add(
        role(
                "system:aggregate-to-view",
                rule(
                    READ,
                    "",
                    "bindings,configmaps,endpoints,events,limitranges,namespaces,namespaces/status,persistentvolumeclaims,persistentvolumeclaims/status,pods,pods/log,pods/status"),
                rule(
                    READ,
                    "",
                    "replicationcontrollers,replicationcontrollers/scale,replicationcontrollers/status,resourcequotas,resourcequotas/status,serviceaccounts,services,services/status"),
                rule(READ, "discovery.k8s.io", "endpointslices"),
                rule(
                    READ,
                    "apps",
                    "controllerrevisions,daemonsets,daemonsets/status,deployments,deployments/scale,deployments/status"),
                rule(
                    READ,
                    "apps",
                    "replicasets,replicasets/scale,replicasets/status,statefulsets,statefulsets/scale,statefulsets/status"),
                rule(
                    READ,
                    "autoscaling",
                    "horizontalpodautoscalers,horizontalpodautoscalers/status"),
                rule(READ, "batch", "cronjobs,cronjobs/status,jobs,jobs/status"),
                rule(READ, "policy", "poddisruptionbudgets,poddisruptionbudgets/status"),
                rule(READ, "networking.k8s.io", "ingresses,ingresses/status,networkpolicies"),
                rule(
                    READ,
                    "resource.k8s.io",
                    "resourceclaims,resourceclaims/status,resourceclaimtemplates"))
            .withLabel(AGGREGATE + "view", "true"));
    all.add(
        role(
                "system:aggregate-to-edit",
                rule(
                    READ,
                    "",
                    "pods/attach,pods/exec,pods/portforward,pods/proxy,secrets,services/proxy"),
                rule("impersonate", "", "serviceaccounts"),
                rule(WRITE, "", "pods,pods/attach,pods/exec,pods/portforward,pods/proxy"),
                rule("create", "", "pods/eviction,serviceaccounts/token"),
                rule(
                    WRITE,
                    "",
                    "configmaps,events,persistentvolumeclaims,replicationcontrollers,replicationcontrollers/scale"),
                rule(WRITE, "", "secrets,serviceaccounts,services,services/proxy"),
                rule(
                    WRITE, "apps", "daemonsets,deployments,deployments/rollback,deployments/scale"),
                rule(
                    WRITE, "apps", "replicasets,replicasets/scale,statefulsets,statefulsets/scale"),
                rule(WRITE, "autoscaling", "horizontalpodautoscalers"),
                rule(WRITE, "batch", "cronjobs,jobs"),
                rule(WRITE, "policy", "poddisruptionbudgets"),
                rule(WRITE, "networking.k8s.io", "ingresses,networkpolicies"),
                rule(BOTH, "coordination.k8s.io", "leases"),
                rule(WRITE, "resource.k8s.io", "resourceclaims,resourceclaimtemplates"))
            .withLabel(AGGREGATE + "edit", "true"));
    all.add(
        role(
                "system:aggregate-to-admin",
                rule("create", "authorization.k8s.io", "localsubjectaccessreviews"),
                rule(BOTH, "rbac.authorization.k8s.io", "rolebindings,roles"))
            .withLabel(AGGREGATE + "admin", "true"));
    all.add(aggregate("view", all).withLabel(AGGREGATE + "edit", "true"));
    all.add(aggregate("edit", all).withLabel(AGGREGATE + "admin", "true"));
    all.add(aggregate("admin", all));
    all.add(
        role(
            "system:auth-delegator",
            rule("create", "authentication.k8s.io", "tokenreviews"),
            rule("create", "authorization.k8s.io", "subjectaccessreviews")));
    all.add(
        ApiKind.ROLE
            .named("kube-system", "extension-apiserver-authentication-reader")
            .plus(
                "rules",
                rule(READ, "", "configmaps")
                    .put("resourceNames", List.of("extension-apiserver-authentication"))));
    bound(all, role("cluster-admin").put("rules", EVERYTHING), "system:masters");
    bound(
        all,
        role(
            "system:basic-user",
            rule(
                "create",
                "authorization.k8s.io",
                "selfsubjectaccessreviews,selfsubjectrulesreviews"),
            rule("create", "authentication.k8s.io", "selfsubjectreviews")),
        "system:authenticated");
    bound(
        all,
        role(
            "system:discovery",
            paths(
                "get",
                "/api,/api/*,/apis,/apis/*,/healthz,/livez,/openapi,/openapi/*,/readyz,/version,/version/")),
        "system:authenticated");
    bound(
        all,
        role(
            "system:public-info-viewer",
            paths("get", "/healthz,/livez,/readyz,/version,/version/")),
        "system:authenticated",
        "system:unauthenticated");
    return all.stream()
        .map(one -> one.withLabel("kubernetes.io/bootstrapping", "rbac-defaults"))
        .toList();
  }

  private static List<String> words(String list) {
    return List.of(list.split(",", -1));
  }

  private static Tree rule(String verbs, String group, String resources) {
    return Tree.of(
        "verbs", words(verbs), "apiGroups", List.of(group), "resources", words(resources));
  }

  private static Tree paths(String verb, String urls) {
    return Tree.of("verbs", List.of(verb), "nonResourceURLs", words(urls));
  }

  private static Tree role(String name, Tree... rules) {
    return ApiKind.CLUSTER_ROLE.named("", name).put("rules", List.of(rules));
  }

  private static Tree aggregate(String name, List<Tree> earlier) {
    Tree role =
        role(name)
            .plus(
                "aggregationRule.clusterRoleSelectors",
                Tree.of("matchLabels", Tree.of(AGGREGATE + name, "true")));
    return role.put(
        "rules",
        Authorizer.aggregated(
            role, earlier.stream().sorted(Comparator.comparing(Tree::name)).toList()));
  }

  private static void bound(List<Tree> all, Tree role, String... groups) {
    all.add(role);
    all.add(
        ApiKind.CLUSTER_ROLE_BINDING
            .named("", role.name())
            .put("roleRef", Tree.of("kind", "ClusterRole", "name", role.name()))
            .put(
                "subjects",
                Stream.of(groups).map(group -> Tree.of("kind", "Group", "name", group)).toList()));
  }
}
