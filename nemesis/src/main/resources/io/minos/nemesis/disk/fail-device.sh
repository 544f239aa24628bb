# shellcheck shell=sh
device=$(readlink -f "/sys/dev/block/$(mountpoint -d "$1")") && echo 'an error that Minos injects' >"/sys/fs/ext4/${device##*/}/trigger_fs_error"
