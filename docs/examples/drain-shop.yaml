# The disruption budget of payments allows no eviction, so the drain of w2 fails until it is loosened.
scenario: 1
name: drain-shop
cluster: {from: shop.cluster}
steps:
  - {at: 30s, kubectl: drain w2 --ignore-daemonsets --timeout 30s, refused: disruption budget}
  - {at: 2m, kubectl: "patch pdb/payments -n shop -p '{\"spec\":{\"minAvailable\":1}}'"}
  - {at: 2m10s, kubectl: drain w2 --ignore-daemonsets, shows: drained}
