# shellcheck shell=sh
# POSIX's read has no timeout, so the input and a ticker are merged into one pipe.
renew() { RENEW_COMMAND; } </dev/null >&2
listen() {
  {
    exec 4<&0 2>/dev/null
    { while read -r word <&4; do echo "beat $word" || exit; done; echo end; } &
    echo "reader $!"
    while echo tick; do sleep 1; done 4<&- &
  } | {
    last='' silent=0 ticks=0
    while read -r event word; do
      case $event in
        reader) reader=$word;;
        beat) silent=0 last=${word:-$last};;
        end) renew "$@" && echo "$last" || echo gone; exit;;
        tick) silent=$((silent + 1)) ticks=$((ticks + 1))
              [ "$silent" -le $((TIMEOUT_SECONDS)) ] || { last=expired; break; }
              [ $((ticks % RENEWAL_SECONDS)) != 0 ] || renew "$@" || { last=gone; break; };;
      esac
    done
    kill -s KILL "$reader" 2>/dev/null
    echo "$last"
  }
}
