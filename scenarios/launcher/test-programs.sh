# shellcheck shell=bash
# Installs the programs that `./minos test --all` compares with.

# what some tests want to stand beside; without it they are skipped, and say so
install_test_peers() {
  local missing=()
  command -v etcd >/dev/null || missing+=(etcd-server)
  command -v etcdctl >/dev/null || missing+=(etcd-client)
  command -v curl >/dev/null || missing+=(curl)
  command -v redis-server >/dev/null || missing+=(redis-server)
  [ -e /usr/share/java/zookeeper.jar ] || missing+=(zookeeper)
  compgen -G '/usr/lib/postgresql/*/bin/initdb' >/dev/null || missing+=(postgresql)
  { command -v pgbouncer || [ -x /usr/sbin/pgbouncer ]; } >/dev/null || missing+=(pgbouncer)
  { command -v mariadbd || [ -x /usr/sbin/mariadbd ]; } >/dev/null || missing+=(mariadb-server galera-4 rsync)
  /usr/bin/python3 -c 'import etcd3gw' 2>/dev/null || missing+=(python3-etcd3gw)
  /usr/bin/python3 -c 'import etcd3' 2>/dev/null || missing+=(python3-etcd3)
  # what some faults need
  command -v strace >/dev/null || missing+=(strace)
  command -v perl >/dev/null || missing+=(perl-base)
  command -v busybox >/dev/null || missing+=(busybox)
  { command -v xfs_io || [ -x /usr/sbin/xfs_io ]; } >/dev/null || missing+=(xfsprogs)
  { command -v nft || [ -x /usr/sbin/nft ]; } >/dev/null || missing+=(nftables)
  { command -v tc || [ -x /usr/sbin/tc ]; } >/dev/null || missing+=(iproute2)
  { command -v dnsmasq || [ -x /usr/sbin/dnsmasq ]; } >/dev/null || missing+=(dnsmasq-base)
  { command -v sshd || [ -x /usr/sbin/sshd ]; } >/dev/null || missing+=(openssh-server)
  # for the machine code of clock faults
  command -v x86_64-linux-gnu-as >/dev/null || missing+=(binutils-x86-64-linux-gnu)
  command -v aarch64-linux-gnu-as >/dev/null || missing+=(binutils-aarch64-linux-gnu)
  # for clusters in containers
  command -v podman >/dev/null || missing+=(podman netavark aardvark-dns iptables)
  { command -v dockerd || [ -x /usr/sbin/dockerd ]; } >/dev/null || missing+=(docker.io)
  { command -v runc || [ -x /usr/sbin/runc ]; } >/dev/null || missing+=(runc)
  { command -v debootstrap || [ -x /usr/sbin/debootstrap ]; } >/dev/null || missing+=(debootstrap)
  command -v catatonit >/dev/null || missing+=(catatonit)
  # for Kubernetes
  command -v containerd >/dev/null || missing+=(containerd)
  [ -x /usr/lib/cni/bridge ] || missing+=(containernetworking-plugins)
  command -v openssl >/dev/null || missing+=(openssl)
  # for npm's etcd3, and the lint of the reports' scripts
  command -v node >/dev/null || missing+=(nodejs)
  command -v npm >/dev/null || missing+=(npm)
  # for the lint of Python, Go and Perl
  command -v perlcritic >/dev/null || missing+=(libperl-critic-perl)
  python3 -c 'import ensurepip' 2>/dev/null || missing+=(python3-venv)
  command -v go >/dev/null || missing+=(golang-go)
  [ ${#missing[@]} = 0 ] || install "${missing[@]}" || say "tests against the real etcd, and with clients and faults that are missing, are skipped"
  # by itself: not every distribution has a package of this name
  command -v chromium >/dev/null || command -v chromium-browser >/dev/null || command -v google-chrome >/dev/null ||
    install chromium || say "the tests of the pages in a browser are skipped"
}

# install_emulator: what the deep tests need for their ARM64 machine
install_emulator() {
  PATH=$PATH:/usr/sbin type -P qemu-system-aarch64 depmod cpio xz mke2fs >/dev/null ||
    install qemu-system-arm kmod cpio xz-utils e2fsprogs
}

# install_npm MODULE WHAT: the packages of a module's src/test/javascript, into its target/npm and nowhere else
install_npm() {
  local there="$home/$1/target/npm" wanted="$home/$1/src/test/javascript"
  if ! command -v node >/dev/null || ! command -v npm >/dev/null; then say "no node or no npm: $2 is skipped"; return; fi
  if [ -d "$there/node_modules" ] && cmp -s "$there/package-lock.json" "$wanted/package-lock.json"; then return; fi
  say "installing npm's packages in $1/target/npm"
  mkdir -p "$there"
  cp "$wanted/package.json" "$wanted/package-lock.json" "$there"
  (cd "$there" && npm ci --ignore-scripts --no-audit --no-fund) >"$state/npm.log" 2>&1 || { rm -rf "$there"; say "npm failed, see $state/npm.log: $2 is skipped"; }
}

# install_pip: ruff, mypy and what the examples import, into target/python and nowhere else
install_pip() {
  local there="$state/python" wanted="$home/scenarios/src/test/python/requirements.txt"
  if cmp -s "$there/requirements.txt" "$wanted"; then return; fi
  say "installing pip's packages in target/python"
  { python3 -m venv "$there" && "$there/bin/pip" install --no-compile -r "$wanted" && cp "$wanted" "$there"; } >"$state/pip.log" 2>&1 ||
    { rm -rf "$there"; say "pip failed, see $state/pip.log: the lint of Python is skipped"; }
}

# install_stores: the stores and tools that Debian lacks or has only in old versions, into target/stores and nowhere else
install_stores() {
  local there="$state/stores" program
  mkdir -p "$there/bin"
  local programs=(kube-{apiserver,controller-manager,scheduler} kubelet kubectl coredns valkey-server)
  if [ "$(type -P "${programs[@]}" | wc -l)" != ${#programs[@]} ]; then
    say "installing Kubernetes and Valkey from conda-forge in target/stores"
    if micromamba create -y -q -p "$there/conda" --override-channels -c conda-forge kubernetes-{server,client}=1.34 coredns valkey-server >"$state/conda.log" 2>&1; then
      for program in "${programs[@]}"; do ln -sf "../conda/bin/$program" "$there/bin"; done
    else
      say "micromamba is missing or failed, see $state/conda.log: the runs on Kubernetes and Valkey are skipped"
    fi
  fi
  if ! command -v gradle >/dev/null || ! command -v actionlint >/dev/null || ! command -v shellcheck >/dev/null; then
    say "installing Gradle, actionlint and ShellCheck from conda-forge in target/stores"
    # Gradle comes without its dependencies, which are a second JDK.
    if { micromamba create -y -q -p "$there/linters" --override-channels -c conda-forge actionlint shellcheck &&
      micromamba create -y -q -p "$there/gradle" --override-channels -c conda-forge --no-deps gradle=9; } >"$state/tools.log" 2>&1; then
      ln -sf ../linters/bin/{actionlint,shellcheck} ../gradle/bin/gradle "$there/bin"
    else
      say "micromamba is missing or failed, see $state/tools.log: the Gradle example and the lint of CI's files are skipped"
    fi
  fi
  if ! docker-compose version 2>/dev/null | grep -q 'Docker Compose'; then
    say "installing Compose from conda-forge in target/stores"
    if micromamba create -y -q -p "$there/compose" --override-channels -c conda-forge docker-compose >"$state/compose.log" 2>&1; then
      ln -sf ../compose/bin/docker-compose "$there/bin"
    else
      say "micromamba is missing or failed, see $state/compose.log: the runs in containers are skipped"
    fi
  fi
  if ! nats-server --version 2>/dev/null | grep -qE 'v2\.(1[1-9]|[2-9][0-9])\.'; then
    say "installing NATS in target/stores"
    GOBIN="$there/bin" go install github.com/nats-io/nats-server/v2@v2.15.4 >"$state/nats.log" 2>&1 ||
      say "go is too old or failed, see $state/nats.log: the runs on NATS are skipped"
  fi
}

# install_into_targets: all but the packages of the system. What is there already is kept.
install_into_targets() {
  mkdir -p "$state"
  PATH=$state/stores/bin:$PATH
  install_npm node/server "the test with npm's etcd3" &
  install_npm reports "the lint of the timeline's scripts" &
  install_pip &
  install_stores
  wait
}
