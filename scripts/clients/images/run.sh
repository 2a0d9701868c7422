#!/bin/sh
# Builds and pushes with five clients on m1, then pulls and runs each image on another node.
# Usage: run.sh PORT_OF_M1 PORT_OF_OTHER_NODE, against a fresh "swarmsim serve --publish".
set -eu
cd "$(dirname "$0")"
scratch=$(mktemp -d)
trap 'rm -rf "$scratch"' EXIT
export DOCKER_HOST="tcp://127.0.0.1:$1" DOCKER_CONFIG="$scratch"
export TESTCONTAINERS_RYUK_DISABLED=true
export TESTCONTAINERS_DOCKER_CLIENT_STRATEGY=org.testcontainers.dockerclient.EnvironmentAndSystemPropertyClientProviderStrategy

docker run -q --rm --entrypoint htpasswd httpd:2 -Bbn ci secret > "$scratch/htpasswd"
docker create -q --name registry -p 5000:5000 -e REGISTRY_AUTH=htpasswd \
  -e REGISTRY_AUTH_HTPASSWD_REALM=test -e REGISTRY_AUTH_HTPASSWD_PATH=/etc/htpasswd registry:2
docker cp "$scratch/htpasswd" registry:/etc
docker start registry

failed=0
/usr/bin/python3 push.py || failed=$((failed + 1))
node push.js || failed=$((failed + 1))
# The plugin takes tcp:// for TLS on any port but 2375.
mvn -q -B -Ddocker.host="http://127.0.0.1:$1" dependency:build-classpath -Dmdep.outputFile="$scratch/classpath" \
  docker:build docker:push || failed=$((failed + 1))
java -Duser.home="$scratch" -cp "$(cat "$scratch/classpath")" Push.java || failed=$((failed + 1))

echo secret | docker login -u ci --password-stdin m1:5000 2> /dev/null
for client in python dockerode maven docker-java testcontainers; do
  if [ "$(docker -H "tcp://127.0.0.1:$2" run -q --rm "m1:5000/$client:1" cat /client)" = $client ]; then
    echo "ok $client"
  else
    failed=$((failed + 1))
  fi
done
echo "$failed steps failed"
[ $failed = 0 ]
