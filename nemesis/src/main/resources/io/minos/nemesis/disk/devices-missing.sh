# shellcheck shell=sh
# The first line is the complaint.
[ -w /dev/loop-control ] || echo 'needs root and loop devices'
command -v mkfs.ext4 >/dev/null || echo 'needs mkfs.ext4: apt install e2fsprogs'
command -v xfs_io >/dev/null || echo 'needs xfs_io: apt install xfsprogs'
