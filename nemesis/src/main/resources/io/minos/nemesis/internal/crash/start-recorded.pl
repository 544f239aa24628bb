# Executes a command under a seccomp filter that hands the calls which change files to disk-recorder.pl.
# Arguments: the architecture, the calls as that script prints them, and the command.
use strict;

my ($architecture, $calls, @command) = @ARGV;
my ($AUDIT_ARCH, $SECCOMP, $PRCTL, $FSYNC)
    = $architecture eq 'amd64' ? (0xc000003e, 317, 157, 74) : (0xc00000b7, 277, 167, 82);
my ($LOAD, $IF_EQUAL, $IF_BITS, $RETURN) = (0x20, 0x15, 0x45, 0x06);
my ($ALLOW, $NOTIFY) = ([$RETURN, 0, 0, 0x7fff0000], [$RETURN, 0, 0, 0x7fc00000]);
# With WAIT_KILLABLE_RECV, no signal restarts a call that the recorder has already executed.
my $FLAGS = 4 | 8 | 32;    # SPEC_ALLOW, NEW_LISTENER, WAIT_KILLABLE_RECV
my ($SET_MODE_FILTER, $SET_NO_NEW_PRIVS) = (1, 38);

my @filter = ([$LOAD, 0, 0, 4], [$IF_EQUAL, 1, 0, $AUDIT_ARCH], $ALLOW, [$LOAD, 0, 0, 0]);
for (split /,/, $calls) {
    my ($number, $argument, $bits) = split /:/;
    my @then = $bits ? ([$LOAD, 0, 0, 16 + 8 * $argument], [$IF_BITS, 0, 1, $bits], $NOTIFY, $ALLOW) : $NOTIFY;
    push @filter, [$IF_EQUAL, 0, scalar @then, $number], @then;
}
my $code = join '', map { pack 'S C C L', @$_ } @filter, $ALLOW;
my $program = pack 'S x6 P', @filter + 1, $code;
if (syscall($SECCOMP, $SET_MODE_FILTER, $FLAGS, $program) < 0) {
    syscall $PRCTL, $SET_NO_NEW_PRIVS, 1, 0, 0, 0;
    syscall($SECCOMP, $SET_MODE_FILTER, $FLAGS, $program) >= 0 or die "minos: seccomp: $!\n";
}
# This call returns when the recorder has taken over the listener, which the exec closes.
syscall $FSYNC, -1;
exec { $command[0] } @command or die "minos: cannot run $command[0]: $!\n";
