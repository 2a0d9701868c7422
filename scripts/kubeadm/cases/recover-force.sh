# Three control planes and a worker. The operator begins after five minutes, when the API server keeps restarting.
OUTAGE=300 paste_advice "If they are gone for good"
