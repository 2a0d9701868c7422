# Three control planes and a worker. The operator begins after a minute.
OUTAGE=60 paste_advice "If that fails"
