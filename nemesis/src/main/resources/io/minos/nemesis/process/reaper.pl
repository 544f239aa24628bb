# Runs a command as its child, and kills all that descends from the command when the command ends, when this process
# gets SIGTERM, or when Minos is gone. As a subreaper (prctl(2)) it inherits every orphan, so no descendant can leave.
# It exits with the command's status. Reaper.java starts it.
#
# Arguments: whether to adopt orphans; the command's standard error, as `>FILE`, `>>FILE` or `&` for its output; the
# directories for file-watch.pl, if that script comes before this one; and the command.
# Its own standard error gets records, each of which is a letter and a text between two NULs:
#   P PID       the command's process; this is the first record
#   L PROCESS   a process that had left the command's tree, or that outlived the command
#   U           a process does not die
# and those of file-watch.pl.
use strict;

my ($adopts, $errors, $unwatched, @command) = @ARGV;
# The numbers of system calls are known for Linux on x86-64 and AArch64. Elsewhere only the process group is killed.
my $machine = do {
    open my $program, '<', '/proc/self/exe';
    read $program, my $header, 20;
    unpack 'x18 S', $header . "\0" x 20;
};
my $intel = $machine == 62;
my $known = $intel || $machine == 183;
my ($PRCTL, $SETSID, $SIGPROCMASK, $SENDMSG, $RECVMSG, $IOCTL, $POLL)
    = $intel ? (157, 112, 14, 46, 47, 16, 271) : (167, 157, 135, 211, 212, 29, 73);
my ($SET_PDEATHSIG, $SET_CHILD_SUBREAPER, $SIG_SETMASK, $SIGKILL, $WNOHANG) = (1, 36, 2, 9, 1);
my ($AF_UNIX, $SOCK_STREAM, $SOL_SOCKET, $SCM_RIGHTS, $POLLIN) = (1, 1, 1, 1, 1);
my ($WAIT_KILLABLE_RECV, $TSYNC_ESRCH) = (32, 16);
my ($RECEIVE, $SEND, $SET_FLAGS, $CONTINUE) = (0xc0502100, 0xc0182101, 0x40082104, 1);
# Perl handles a signal that comes just before a wait only after it, so no wait is longer than this.
my $TICK = 0.1;
my ($child, $status, $ending);

sub tell_minos { syswrite STDERR, "\0$_[0]$_[1]\0" }

sub begin_session { $known ? syscall $SETSID : setpgrp }

sub children {
    opendir my $threads, "/proc/$_[0]/task" or return;
    return map { split ' ', first_line("/proc/$_[0]/task/$_/children") } grep { /^\d/ } readdir $threads;
}

sub first_line {
    open my $file, '<', $_[0] or return '';
    return <$file> =~ s/\n//r;
}

sub tree { map { $_, tree(children($_)) } @_ }

# Sends or receives a descriptor (unix(7)), since a container's filter refuses pidfd_getfd(2).
sub pass_descriptor {
    my ($call, $socket, $descriptor) = @_;
    my ($byte, $control) = (pack('x'), pack 'Q l3 x4', 20, $SOL_SOCKET, $SCM_RIGHTS, $descriptor);
    my $vector = pack 'P Q', $byte, 1;
    my $message = pack 'x16 P Q P Q x8', $vector, 1, $control, length $control;
    return syscall($call, fileno $socket, $message, 0) == 1 ? unpack 'x16 l', $control : -1;
}

sub become_command {
    my ($reaper, $socket, $log, @calls) = @_;
    begin_session();
    syscall $PRCTL, $SET_PDEATHSIG, $SIGKILL if $known;
    exit 1 if getppid != $reaper;
    # A node must die of a signal that Minos was started to ignore, as under nohup.
    $SIG{$_} = 'DEFAULT' for grep { $SIG{$_} } keys %SIG;
    # Minos has renamed the variables that would have changed this Perl.
    /^MINOS_HIDDEN_(.*)/s and $ENV{$1} = delete $ENV{$_} for keys %ENV;
    $log and open STDERR, '>&', $log or exit 126;
    if (@calls) {
        # The second flag changes nothing. It excludes the kernels before 5.7, some of which cannot let a call go on.
        my $listener = install_filter($intel, $WAIT_KILLABLE_RECV, @calls);
        $listener = install_filter($intel, $TSYNC_ESRCH, @calls) if $listener < 0;
        pass_descriptor($SENDMSG, $socket, $listener) if $listener >= 0;
    }
    exec { $command[0] } @command or print STDERR "minos: cannot run $command[0]: $!\n";
    exit($! == 2 ? 127 : 126);
}

# Returns whether any child is left.
sub collect_children {
    my $pid;
    while (($pid = waitpid -1, $WNOHANG) > 0) {
        $status = $? & 127 ? 128 + ($? & 127) : $? >> 8 if $pid == $child;
    }
    return $pid == 0;
}

# Lets the calls of the command go on, until nothing has happened for a while or something else needs attention.
sub serve {
    my ($listener) = @_;
    my ($polled, $timeout) = (pack('(l s s)2', $listener, $POLLIN, 0, 2, 0, 0), pack 'q2', 0, 1e9 * $TICK);
    syscall($POLL, $polled, 2, $timeout, 0, 0) > 0 or return;
    my ($calls, $minos) = unpack '(x6 s)2', $polled;
    $ending = 1 if $minos;
    return select undef, undef, undef, 0.001 if $calls != $POLLIN;    ## no critic (Sleep)
    syscall $IOCTL, $listener, $RECEIVE, my $request = "\0" x 80 and return;    # a signal has interrupted the call
    my ($id, @call) = unpack 'Q L x4 l x12 q6', $request;
    my $error = watch_call(@call);
    syscall $IOCTL, $listener, $SEND, my $response = pack 'Q q l L', $id, 0, -$error, $error ? 0 : $CONTINUE;
    return;
}

# All are stopped first, because one that runs could start another, or respond after it saw its parent's end.
sub kill_all {
    kill 'STOP', -$child;
    my %stopped;
    while (my @running = grep { !$stopped{$_}++ } tree(children($$))) {
        kill 'STOP', @running;
    }
    tell_minos('L', first_line("/proc/$_/comm") . " (pid $_)") for tree(grep { $_ != $child } children($$));
    kill 'KILL', -$child, keys %stopped, defined $status ? () : $child;
    my ($deadline, $pause) = (time + 6, 0.0002);
    while (collect_children()) {
        return tell_minos('U') if time > $deadline;
        kill 'KILL', tree(children($$));
        select undef, undef, undef, $pause < 0.01 ? $pause *= 2 : $pause;    ## no critic (Sleep)
    }
    return;
}

begin_session();
syscall $PRCTL, $SET_CHILD_SUBREAPER, 1 if $known && $adopts;
syscall $SIGPROCMASK, $SIG_SETMASK, my $none = "\0" x 8, 0, 8 if $known;
my $has_news = 1;
$SIG{CHLD} = sub { $has_news = 1 };
$SIG{TERM} = sub { $ending = 1 };
$SIG{$_} = 'IGNORE' for qw(INT HUP QUIT PIPE);
my @calls = $known && defined &watch_files ? watch_files($intel, \&tell_minos, $unwatched) : ();
socketpair my $ours, my $theirs, $AF_UNIX, $SOCK_STREAM, 0 or die "socketpair: $!\n";
my $reaper = $$;
# Minos may delete the file for the errors as soon as it knows the pid.
my ($mode, $file) = $errors =~ /^(>>?)(.*)/s;
my $log;
($mode ? open $log, $mode, $file : open $log, '>&', \*STDOUT) or undef $log;
$child = fork // die "fork: $!\n";
become_command($reaper, $theirs, $log, @calls) if !$child;
$0 = 'minos-reaper';
close $_ for \*STDIN, \*STDOUT, $theirs, $log // ();
tell_minos('P', $child);
my $listener = @calls ? pass_descriptor($RECVMSG, $ours, -1) : -1;
tell_minos('?', 'this machine refuses the seccomp filter') if $listener < 0 && defined &watch_files;
syscall $IOCTL, $listener, $SET_FLAGS, 1 if $listener >= 0;    # Linux 6.6 then switches here without the scheduler
# The pipe to Minos becomes ready when nobody can read it any more.
my $to_minos = -f STDERR ? '' : "\4";
until ($ending || defined $status) {
    if ($has_news) {
        $has_news = 0;
        collect_children();
    } elsif ($listener >= 0) {
        serve($listener);
    } elsif (select(my $ready = $to_minos, undef, undef, $TICK) > 0) {
        $ending = 1;
    }
}
kill_all();
exit($status // 128 + $SIGKILL);
