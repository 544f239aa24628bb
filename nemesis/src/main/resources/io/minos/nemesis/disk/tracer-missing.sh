# shellcheck shell=sh
# PTRACE_GET_SYSCALL_INFO came with Linux 5.3.
command -v perl >/dev/null || { echo 'needs perl: apt install perl-base'; exit 0; }
case $(uname -m) in x86_64|aarch64) ;; *) echo 'needs an x86-64 or AArch64 processor'; exit 0;; esac
case $(uname -r) in [1-4].*|5.[0-2].*) echo 'needs Linux 5.3 or later';; esac
