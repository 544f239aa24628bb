# Defines functions that take the ids of a node's processes. $1 is a directory that may have jcmd.
PATH=$PATH:$1

is_jvm() { grep -qs 'libjvm\.so' "/proc/$1/maps"; }
is_go() { grep -qsF 'Go buildinf:' "/proc/$1/exe"; }

kernel_view() {
  for pid; do
    echo "Threads of process $pid (id, name, state, where it waits in the kernel):"
    for task in "/proc/$pid/task/"*; do
      read -r stat <"$task/stat" || continue
      state=${stat##*) } channel=
      read -r channel <"$task/wchan"
      echo "  ${stat%) *}) ${state%% *} $channel"
    done
    echo "Descriptors of process $pid:"
    ls -l "/proc/$pid/fd"
  done 2>/dev/null
  return 0
}

jvm_stacks() {
  for pid; do
    if is_jvm "$pid"; then timeout 25 jcmd -J-XX:TieredStopAtLevel=1 "$pid" Thread.print -l 2>&1; fi
  done
  return 0
}

# A store may have hundreds of processes, so no debugger is started after ten seconds. None may download symbols.
native_stacks() {
  end=$(($(date +%s) + 10))
  for pid; do
    if is_jvm "$pid" || is_go "$pid" || [ "$(date +%s)" -gt "$end" ]; then continue; fi
    echo "Stacks of process $pid:"
    if command -v eu-stack >/dev/null; then
      DEBUGINFOD_URLS='' timeout 15 eu-stack -p "$pid"
    elif command -v gdb >/dev/null; then
      DEBUGINFOD_URLS='' timeout 15 gdb -nx -batch -p "$pid" -ex 'thread apply all backtrace 40'
    else
      echo "Install eu-stack or gdb to see them, or add stacks to the store's profile."
    fi
  done 2>&1
  return 0
}

go_processes() {
  for pid; do
    if is_go "$pid"; then echo "$pid"; fi
  done
}
