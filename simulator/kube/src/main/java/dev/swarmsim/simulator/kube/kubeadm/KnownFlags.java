package dev.swarmsim.simulator.kube.kubeadm;

import java.util.Map;

/**
 * The names of the real programs' flags, as {@code --help} lists them. One that takes a value ends
 * with {@code =}. They tell a typo from a flag that is only not simulated.
 */
final class KnownFlags {
  /** Those of all three programs of Kubernetes 1.34. */
  static final String SERVING =
      """
      allow-metric-labels-manifest= allow-metric-labels= authentication-token-webhook-cache-ttl=
      authorization-webhook-cache-authorized-ttl= authorization-webhook-cache-unauthorized-ttl=
      bind-address= cert-dir= client-ca-file= contention-profiling disable-http2-serving
      disabled-metrics= emulated-version= feature-gates= help http2-max-streams-per-connection=
      log-flush-frequency= log-json-info-buffer-size= log-json-split-stream
      log-text-info-buffer-size= log-text-split-stream logging-format= permit-address-sharing
      permit-port-sharing profiling requestheader-allowed-names= requestheader-client-ca-file=
      requestheader-extra-headers-prefix= requestheader-group-headers=
      requestheader-uid-headers= requestheader-username-headers= secure-port=
      show-hidden-metrics-for-version= tls-cert-file= tls-cipher-suites= tls-min-version=
      tls-private-key-file= tls-sni-cert-key= v= version vmodule=
      """;

  /** Those of the scheduler and the controller manager. */
  static final String ELECTED =
      """
      authentication-kubeconfig= authentication-skip-lookup
      authentication-tolerate-lookup-failure authorization-always-allow-paths=
      authorization-kubeconfig= kube-api-burst= kube-api-content-type= kube-api-qps= kubeconfig=
      leader-elect leader-elect-lease-duration= leader-elect-renew-deadline=
      leader-elect-resource-lock= leader-elect-resource-name= leader-elect-resource-namespace=
      leader-elect-retry-period= master=
      """;

  /** The further ones of the API server. */
  static final String API_SERVER =
      """
      admission-control-config-file= admission-control= advertise-address=
      aggregator-reject-forwarding-redirect allow-privileged anonymous-auth api-audiences=
      audit-log-batch-buffer-size= audit-log-batch-max-size= audit-log-batch-max-wait=
      audit-log-batch-throttle-burst= audit-log-batch-throttle-enable
      audit-log-batch-throttle-qps= audit-log-compress audit-log-format= audit-log-maxage=
      audit-log-maxbackup= audit-log-maxsize= audit-log-mode= audit-log-path=
      audit-log-truncate-enabled audit-log-truncate-max-batch-size=
      audit-log-truncate-max-event-size= audit-log-version= audit-policy-file=
      audit-webhook-batch-buffer-size= audit-webhook-batch-max-size=
      audit-webhook-batch-max-wait= audit-webhook-batch-throttle-burst=
      audit-webhook-batch-throttle-enable audit-webhook-batch-throttle-qps=
      audit-webhook-config-file= audit-webhook-initial-backoff= audit-webhook-mode=
      audit-webhook-truncate-enabled audit-webhook-truncate-max-batch-size=
      audit-webhook-truncate-max-event-size= audit-webhook-version= authentication-config=
      authentication-token-webhook-config-file= authentication-token-webhook-version=
      authorization-config= authorization-mode= authorization-policy-file=
      authorization-webhook-config-file= authorization-webhook-version=
      coordinated-leadership-lease-duration= coordinated-leadership-renew-deadline=
      coordinated-leadership-retry-period= cors-allowed-origins= debug-socket-path=
      default-not-ready-toleration-seconds= default-unreachable-toleration-seconds=
      delete-collection-workers= disable-admission-plugins= egress-selector-config-file=
      emulation-forward-compatible enable-admission-plugins= enable-aggregator-routing
      enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler
      enable-priority-and-fairness encryption-provider-config-automatic-reload
      encryption-provider-config= endpoint-reconciler-type= etcd-cafile= etcd-certfile=
      etcd-compaction-interval= etcd-count-metric-poll-period= etcd-db-metric-poll-interval=
      etcd-healthcheck-timeout= etcd-keyfile= etcd-prefix= etcd-readycheck-timeout=
      etcd-servers-overrides= etcd-servers= event-ttl= external-hostname= goaway-chance=
      kubelet-certificate-authority= kubelet-client-certificate= kubelet-client-key=
      kubelet-preferred-address-types= kubelet-timeout= kubernetes-service-node-port=
      lease-reuse-duration-seconds= livez-grace-period= max-connection-bytes-per-sec=
      max-mutating-requests-inflight= max-requests-inflight= min-request-timeout= oidc-ca-file=
      oidc-client-id= oidc-groups-claim= oidc-groups-prefix= oidc-issuer-url=
      oidc-required-claim= oidc-signing-algs= oidc-username-claim= oidc-username-prefix=
      peer-advertise-ip= peer-advertise-port= peer-ca-file= proxy-client-cert-file=
      proxy-client-key-file= request-timeout= runtime-config-emulation-forward-compatible
      runtime-config= service-account-extend-token-expiration service-account-issuer=
      service-account-jwks-uri= service-account-key-file= service-account-lookup
      service-account-max-token-expiration= service-account-signing-endpoint=
      service-account-signing-key-file= service-cluster-ip-range= service-node-port-range=
      shutdown-delay-duration= shutdown-send-retry-after
      shutdown-watch-termination-grace-period= storage-backend= storage-initialization-timeout=
      storage-media-type= strict-transport-security-directives= token-auth-file=
      tracing-config-file= watch-cache watch-cache-sizes=
      """;

  /** The further ones of the controller manager. */
  static final String CONTROLLER_MANAGER =
      """
      allocate-node-cidrs attach-detach-reconcile-sync-period= cidr-allocator-type=
      cloud-config= cloud-provider= cluster-cidr= cluster-name= cluster-signing-cert-file=
      cluster-signing-duration= cluster-signing-key-file=
      cluster-signing-kube-apiserver-client-cert-file=
      cluster-signing-kube-apiserver-client-key-file= cluster-signing-kubelet-client-cert-file=
      cluster-signing-kubelet-client-key-file= cluster-signing-kubelet-serving-cert-file=
      cluster-signing-kubelet-serving-key-file= cluster-signing-legacy-unknown-cert-file=
      cluster-signing-legacy-unknown-key-file= concurrent-cron-job-syncs=
      concurrent-daemonset-syncs= concurrent-deployment-syncs= concurrent-endpoint-syncs=
      concurrent-ephemeralvolume-syncs= concurrent-gc-syncs=
      concurrent-horizontal-pod-autoscaler-syncs= concurrent-job-syncs=
      concurrent-namespace-syncs= concurrent-rc-syncs= concurrent-replicaset-syncs=
      concurrent-resource-quota-syncs= concurrent-service-endpoint-syncs=
      concurrent-service-syncs= concurrent-serviceaccount-token-syncs=
      concurrent-statefulset-syncs= concurrent-ttl-after-finished-syncs=
      concurrent-validating-admission-policy-status-syncs= configure-cloud-routes
      controller-start-interval= controllers= disable-attach-detach-reconcile-sync
      disable-force-detach-on-timeout enable-dynamic-provisioning enable-garbage-collector
      enable-hostpath-provisioner enable-leader-migration endpoint-updates-batch-period=
      endpointslice-updates-batch-period= external-cloud-volume-plugin= flex-volume-plugin-dir=
      horizontal-pod-autoscaler-cpu-initialization-period=
      horizontal-pod-autoscaler-downscale-stabilization=
      horizontal-pod-autoscaler-initial-readiness-delay= horizontal-pod-autoscaler-sync-period=
      horizontal-pod-autoscaler-tolerance= large-cluster-size-threshold=
      leader-migration-config= legacy-service-account-token-clean-up-period=
      max-endpoints-per-slice= min-resync-period= mirroring-concurrent-service-endpoint-syncs=
      mirroring-endpointslice-updates-batch-period= mirroring-max-endpoints-per-subset=
      namespace-sync-period= node-cidr-mask-size-ipv4= node-cidr-mask-size-ipv6=
      node-cidr-mask-size= node-eviction-rate= node-monitor-grace-period= node-monitor-period=
      node-startup-grace-period= pv-recycler-increment-timeout-nfs=
      pv-recycler-minimum-timeout-hostpath= pv-recycler-minimum-timeout-nfs=
      pv-recycler-pod-template-filepath-hostpath= pv-recycler-pod-template-filepath-nfs=
      pv-recycler-timeout-increment-hostpath= pvclaimbinder-sync-period=
      resource-quota-sync-period= root-ca-file= route-reconciliation-period=
      secondary-node-eviction-rate= service-account-private-key-file= service-cluster-ip-range=
      terminated-pod-gc-threshold= unhealthy-zone-threshold= use-service-account-credentials
      """;

  /** The further ones of the scheduler. */
  static final String SCHEDULER =
      """
      config= pod-max-in-unschedulable-pods-duration= write-config-to=
      """;

  /** Those of etcd 3.6.5 that have one name, without the prefix {@code experimental-}. */
  static final String ETCD =
      """
      advertise-client-urls= auth-token-ttl= auth-token= auto-compaction-mode=
      auto-compaction-retention= auto-tls backend-batch-interval= backend-batch-limit=
      backend-bbolt-freelist-type= bcrypt-cost= cert-file= cipher-suites=
      client-cert-allowed-hostname= client-cert-auth client-cert-file= client-crl-file=
      client-key-file= config-file= cors= data-dir= discovery-fallback= discovery-proxy=
      discovery-srv-name= discovery-srv= discovery= election-timeout= enable-grpc-gateway
      enable-log-rotation enable-pprof feature-gates= force-new-cluster grpc-keepalive-interval=
      grpc-keepalive-min-time= grpc-keepalive-timeout= heartbeat-interval= host-whitelist=
      initial-advertise-peer-urls= initial-cluster-state= initial-cluster-token=
      initial-cluster= initial-election-tick-advance key-file= listen-client-http-urls=
      listen-client-urls= listen-metrics-urls= listen-peer-urls= log-format= log-level=
      log-outputs= log-rotation-config-json= logger= max-concurrent-streams= max-learners=
      max-request-bytes= max-snapshots= max-txn-ops= max-wals= metrics= name= peer-auto-tls
      peer-cert-allowed-cn= peer-cert-allowed-hostname= peer-cert-file= peer-client-cert-auth
      peer-client-cert-file= peer-client-key-file= peer-crl-file= peer-key-file=
      peer-trusted-ca-file= pre-vote quota-backend-bytes= raft-read-timeout= raft-write-timeout=
      self-signed-cert-validity= snapshot-count= socket-reuse-address socket-reuse-port
      strict-reconfig-check tls-max-version= tls-min-version= trusted-ca-file= unsafe-no-fsync
      v2-deprecation= wal-dir=
      """;

  /** Those of etcd 3.6.5 that have an older alias with that prefix. */
  static final String ETCD_ALIASED =
      """
      bootstrap-defrag-threshold-megabytes= compact-hash-check-time= compaction-batch-limit=
      compaction-sleep-interval= corrupt-check-time= distributed-tracing-address=
      distributed-tracing-instance-id= distributed-tracing-sampling-rate=
      distributed-tracing-service-name= downgrade-check-time= enable-distributed-tracing
      memory-mlock peer-skip-client-san-verification snapshot-catchup-entries=
      warning-apply-duration= warning-unary-request-duration= watch-progress-notify-interval=
      """;

  /** The switches of etcd 3.6.5 that exist only with the prefix, and their feature gates. */
  static final Map<String, String> ETCD_GATES =
      Map.of(
          "experimental-compact-hash-check-enabled",
          "CompactHashCheck",
          "experimental-enable-lease-checkpoint",
          "LeaseCheckpoint",
          "experimental-enable-lease-checkpoint-persist",
          "LeaseCheckpointPersist",
          "experimental-initial-corrupt-check",
          "InitialCorruptCheck",
          "experimental-stop-grpc-service-on-defrag",
          "StopGRPCServiceOnDefrag",
          "experimental-txn-mode-write-with-shared-buffer",
          "TxnModeWriteWithSharedBuffer");

  private KnownFlags() {}
}
