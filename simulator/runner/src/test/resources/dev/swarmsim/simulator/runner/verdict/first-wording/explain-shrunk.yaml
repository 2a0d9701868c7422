scenario: 1
name: explain-shrunk
about: >-
  Fails at 2s: at 2s: explain elections: it does not show "lost": 0:00.000 m1 stands for term 2: it is the only manager
  won after 1ms with 1 vote of 1 manager, 1 needed: leads term 2.
cluster: {managers: 1}
steps:
  - {at: 2s, explain: elections, shows: lost}
verdict: {fails: "at TIME: explain elections: it does not show \"lost\":   #:#  NODE stands for term #: it is the only manager"}
