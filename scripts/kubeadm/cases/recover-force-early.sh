# Three control planes and a worker. The operator begins at once, while the first API server still hangs.
OUTAGE=30 paste_advice "If they are gone for good"
