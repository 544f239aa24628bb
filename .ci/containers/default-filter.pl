# Runs a command under a seccomp filter that refuses what Docker's default profile refuses of Minos, on x86-64.
# Arguments: 1 if the container has SYS_PTRACE and otherwise 0, and the command.
use strict;

my ($has_ptrace, @command) = @ARGV;
my %REFUSED = (pivot_root => 155, mount => 165, umount2 => 166, unshare => 272, perf_event_open => 298, setns => 308,
    bpf => 321, userfaultfd => 323, io_uring_setup => 425, open_tree => 428, move_mount => 429, fsopen => 430,
    $has_ptrace ? () : (kcmp => 312, pidfd_getfd => 438, process_madvise => 440));
my ($PRCTL, $SET_SECCOMP, $CLONE, $CLONE3, $LAST_KNOWN, $NEW_NAMESPACES) = (157, 22, 56, 435, 470, 0x7e020000);
my ($LOAD, $IF_EQUAL, $IF_GREATER, $IF_BITS, $RETURN) = (0x20, 0x15, 0x25, 0x45, 0x06);
my ($ALLOW, $EPERM, $ENOSYS) = map { [$RETURN, 0, 0, $_] } 0x7fff0000, 0x50001, 0x50026;

# The profile lists what it allows. It therefore refuses every number that is no call, also the -1 of a tracer.
my @filter = ([$LOAD, 0, 0, 0], [$IF_GREATER, 0, 1, $LAST_KNOWN], $ENOSYS, [$IF_EQUAL, 0, 1, $CLONE3], $ENOSYS);
push @filter, [$IF_EQUAL, 0, 1, $_], $EPERM for values %REFUSED;
push @filter, [$IF_EQUAL, 0, 3, $CLONE], [$LOAD, 0, 0, 16], [$IF_BITS, 0, 1, $NEW_NAMESPACES], $EPERM, $ALLOW;
my $code = join '', map { pack 'S C C L', @$_ } @filter;
my $program = pack 'S x6 P', scalar @filter, $code;
syscall($PRCTL, $SET_SECCOMP, 2, $program) == 0 or die "seccomp: $!\n";

# This is the container's first process. Like the `tail -f` of a CI job, it reaps no orphans.
system { $command[0] } @command;
exit($? & 127 ? 128 + ($? & 127) : $? >> 8);
