#!/bin/sh
# Runs minos with these arguments, once.
set -eu
# Kubernetes does not guarantee that a Job starts only one pod.
if ! mkdir /reports/started; then
  [ ! -d /reports/started ] || echo "This experiment has been started before. To repeat it, delete its manifests first." >&2
  exit 254
fi

# The timer owns the chaos resources. Kubernetes deletes it, and so them, 30 s after this pod has last extended it.
if [ -n "${TIMER:-}" ]; then
  uptime() { cut -d . -f 1 /proc/uptime; }
  began=$(uptime)
  extend() {
    timeout 20 kubectl patch "job/$TIMER" --output 'jsonpath={.metadata.uid}' \
      --patch "{\"spec\": {\"suspend\": false, \"activeDeadlineSeconds\": $(($(uptime) - began + 30))}}"
  }
  extend >/tmp/timer || exit 255
  while sleep 5; do extend >/dev/null 2>>/reports/timer.log || true; done &
fi

# A new pod has a new address.
export MINOS_IN_POD=true
printf 'networkaddress.cache.%s\n' ttl=1 negative.ttl=0 >/tmp/dns.properties
PATH=$PATH:/experiment MINOS_JAVA_OPTS="-Djava.security.properties=/tmp/dns.properties ${MINOS_JAVA_OPTS:-}" minos "$@" &
minos=$!
trap 'kill $minos; wait $minos' TERM
wait $minos
