# shellcheck shell=sh
# Prints, for each process among its arguments, lines that begin with what they tell. See proc(5).
for pid; do
  cd "/proc/$pid" 2>/dev/null || continue
  echo "process $pid"
  echo "exe $(readlink exe)"
  echo "cwd $(readlink cwd)"
  tr '\n\0' ' \n' <cmdline | sed 's/^/argument /'
  echo
  tr '\n\0' ' \n' <environ | grep -E '^(\w*PATH|PWD|HOME|LD_PRELOAD|PERL5LIB|RUBYLIB|JDK_JAVA_OPTIONS)=' |
    sed 's/^/variable /'
  sed -n 's/^[^ ]* ..x. [^/]*\//mapped \//p' maps
  for open in fd/*; do
    case $(readlink "$open") in *.jar) echo "mapped $(readlink "$open")";; esac
  done
done 2>/dev/null
exit 0
