# assumed: nothing changed between the import at 2026-01-01T02:00:00Z and 2026-01-02T03:12:41Z
# note: no event has a number of running replicas; those are counted from the import, and from later starts and stops
# note: the outcome of a rollout or of scaling is not checked; to check it, add an expectation
scenario: 1
name: outage
about: A real outage, replayed from its events. The time 0s is 2026-01-02T03:11:28Z.
ends: 4m33s
cluster: {from: shop.swarm}
steps:
  # 2026-01-02T03:12:41Z node update (name=worker-8, state.new=down, state.old=ready)
  # A swarm notices a silent node after about 13s.
  # guess: a crash; for a cut cable, write isolate, and heal in place of restart
  - {at: 1m, crash: worker-8}
  # 2026-01-02T03:13:30Z node update (availability.new=pause, availability.old=active, name=worker-3)
  - {at: 2m2s, docker: node update --availability pause worker-3}
  # 2026-01-02T03:15:07Z node update (name=worker-8, state.new=ready, state.old=down)
  - {at: 3m33s, restart: worker-8}
expect:
  seen:
    - {time: 1m, that: "running(shop_agent) <= 11"}
    - {time: 1m, that: "running(shop_cache) == 0"}
    - {time: 1m, that: "running(shop_search) <= 1"}
    - {time: 1m, that: "running(shop_web) <= 5"}
    - {time: 1m13s, that: "node(worker-8) == down"}
    - {time: 3m39s, that: "node(worker-8) == ready"}
