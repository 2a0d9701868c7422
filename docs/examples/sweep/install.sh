#!/bin/sh
set -e
if ! kubectl get secret shop >/dev/null 2>&1; then
  kubectl create secret generic shop --from-literal "password=$(od -An -N8 -tx8 /dev/urandom)"
  kubectl create deployment shop --image nginx
fi
