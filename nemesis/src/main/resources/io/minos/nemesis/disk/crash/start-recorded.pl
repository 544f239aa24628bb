# Executes a command under a seccomp filter that hands the calls which change files to disk-recorder.pl.
# Arguments: the architecture, the calls as that script prints them, and the command. seccomp-filter.pl comes first.
use strict;

my ($architecture, $calls, @command) = @ARGV;
my $FSYNC = $architecture eq 'amd64' ? 74 : 82;
# With this flag, no signal restarts a call that the recorder has already executed.
my $WAIT_KILLABLE_RECV = 32;
install_filter($architecture eq 'amd64', $WAIT_KILLABLE_RECV, split /,/, $calls) >= 0 or die "minos: seccomp: $!\n";
# This call returns when the recorder has taken over the listener, which the exec closes.
syscall $FSYNC, -1;
exec { $command[0] } @command or die "minos: cannot run $command[0]: $!\n";
