# shellcheck shell=sh
# The argument names the function to run.
export PATH=/tmp/bin:"$PATH"
[ -d /tmp/bin ] || { busybox mkdir /tmp/bin && busybox --install -s /tmp/bin; }

resolves() { if getent ahostsv4 "$1" >/dev/null; then echo resolves; else echo "does not resolve"; fi; }
writable() { if (: >>"$1") 2>/dev/null; then echo writable; else echo read-only; fi; }
answers() { timeout 2 wget -Y off -qO /dev/null "http://$1/services.sh" 2>/dev/null; }

gate() { exec sleep 9999; }

# It passes at its second probe. The ages are in hundredths of a second.
gate_check() {
  age=$(($(cut -d ' ' -f 22 /proc/self/stat) - $(cut -d ' ' -f 22 /proc/1/stat)))
  probes=$(grep -sc probe /order/steps)
  if [ "$age" -ge $((80 * (${probes:-0} + 1))) ]; then echo "probe on time"; else echo "probe early"; fi >>/order/steps
  [ "${probes:-0}" -gt 0 ]
}

probe() {
  echo "saw before the job: $(head -n 2 /order/steps | xargs)"
  echo job >>/order/steps
  tr '\0' '\n' </proc/$$/environ | sed 's/^/saw variable /'
  echo "saw process: user $(id -u), in $PWD, parent $PPID, umask $(umask), $(grep 'open files' /proc/self/limits | xargs)"
  for file in /etc/app.conf /etc/new*/* /etc/file.conf /run/secrets/* /a*/*; do
    echo "saw file $file: $(stat -c '%a %u:%g' "$file"), $(writable "$file"), $(md5sum <"$file")"
  done
  echo "saw mount /scratch: $(stat -f -c %T /scratch)"
  echo "saw mount /static: $(writable /static/page)"
  echo "saw mount in a volume of the image: $(cat /etc/secrets/ca), $(writable /etc/secrets/ca)"
  echo "saw own name: $(hostname)"
  for name in own-name elsewhere gate spec-gate-1 door.of-the-stack.EXAMPLE sub web; do
    echo "saw name $name: $(resolves $name)"
  done
}

web() {
  echo "saw before the node: $(grep -v probe /order/steps | xargs)"
  echo "saw default host name: $(hostname | sed 's/^[0-9a-f]\{12\}$/an id/')"
  echo life >>/tmp/lives
  trap 'echo "saw stop signal"; sleep 2.7; echo "saw time beyond the grace period"; exit' USR1
  httpd -f -h / &
  wait
}

# No service awaits this check, and the faults must not begin before it passes.
web_check() {
  echo "saw health check in life $(wc -l </tmp/lives)" >/proc/1/fd/1
  touch "/order/check-$(wc -l </tmp/lives)"
  [ -e /order/worker-1 ] && [ -e /order/watcher-1 ]
}

# It ends when it loses its server, and leaves the rest to its restart policy.
worker() {
  until answers web; do sleep 0.1; done
  echo life >>/tmp/lives
  echo "saw worker connected, $([ "$(wc -l </tmp/lives)" = 1 ] && echo first || echo after a restart)"
  address=$(getent ahostsv4 web | awk '{print $1; exit}')
  touch "/order/worker-$(wc -l </tmp/lives)"
  while answers "$address"; do sleep 0.2; done
  echo "lost the server: Connection refused"
  exit 1
}

watcher() {
  until answers web; do sleep 0.1; done
  echo "saw running node"
  touch /order/watcher-1
  # Podman's name server reloads when a container ends, and resolves no name at all in that moment.
  until [ "$(resolves web)" != resolves ] && [ "$(resolves gate)" = resolves ]; do sleep 0.2; done
  echo "saw killed node: its name does not resolve, and gate resolves"
  until answers web; do sleep 0.1; done
  echo "saw restarted node: its name $(resolves web)"
  touch /order/watcher-2
  exec sleep 9999
}

apart() {
  echo "saw other network: gate $(resolves gate)"
  exec sleep 9999
}

"$1"
