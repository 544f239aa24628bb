#!/bin/sh
# Runs minos with these arguments, once, unless the Job has expired.
set -eu
# Process 1 ignores a signal for which it has no handler.
trap 'exit 255' TERM
refuse() { echo "$* To repeat it, delete its manifests and apply them again." >&2; exit 254; }

# Kubernetes does not guarantee that a Job starts only one pod.
[ ! -d /reports/started ] || refuse "This experiment has been started before."
mkdir /reports/started || exit 254

# The Job's deadline ends a pod that cannot start. It does not count while a queue keeps the Job suspended.
created=$(timeout 20 kubectl get "job/$JOB" --output 'jsonpath={.metadata.creationTimestamp}') || exit 255
[ $(($(date +%s) - $(date -d "$created" +%s))) -le "$START_WITHIN_SECONDS" ] ||
  refuse "This experiment has expired, because it did not start within $START_WITHIN_SECONDS s."
timeout 20 kubectl patch "job/$JOB" --patch '{"spec": {"activeDeadlineSeconds": null}}' >/dev/null || exit 255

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

# A large file arrives in parts, -001-NAME and so on.
mkdir /tmp/experiment
cd /tmp/experiment
for part in /experiment/*; do
  name=${part##*/}
  cat "$part" >>"${name#-???-}"
done
chmod +x ./*

# The pod's log goes when the Job is deleted, so the report gets a copy.
mkfifo /tmp/output
tee /reports/output.txt </tmp/output &
copier=$!

# A new pod has a new address.
export MINOS_IN_POD=true
printf 'networkaddress.cache.%s\n' ttl=1 negative.ttl=0 >/tmp/dns.properties
export MINOS_JAVA_OPTS="-Djava.security.properties=/tmp/dns.properties -XX:MaxRAMPercentage=60 ${MINOS_JAVA_OPTS:-}"
PATH=$PATH:$PWD minos "$@" >/tmp/output 2>&1 &
minos=$!
trap 'interrupted=true; kill $minos || true' TERM
while
  interrupted=false status=0
  wait $minos || status=$?
  $interrupted
do :; done
timeout 5 tail --pid $copier --sleep-interval 0.1 -f /dev/null || true
[ ! -d /reports/run ] || mv /reports/output.txt /reports/run
exit $status
