scenario: 1
name: failover
about: A short run for measuring what distributing a campaign costs.
cluster: {managers: 3}
network: {wire: direct}
ends: 30s
steps: [{at: 5s, crash: leader}]
