# Traces the I/O calls of a process with ptrace(2), and tampers with some. IoTracer.java starts it.
# Unlike strace, it counts calls across threads and selects files by pattern. It needs only Perl's core and Linux 5.3.
#
# Arguments are NAME=VALUE, as IoRule.java describes them. The line after this script lists the pids to trace.
# Output lines, with tabs between the fields:
#   attached
#   call NAME FILE MICROSECONDS   a selected call has returned
#   hit NAME FILE DETAIL TIME     the effect on the Nth selected call is in force; TIME is in monotonic microseconds
#   error MESSAGE
use strict;
$| = 1;
$SIG{__DIE__} = sub { print "error\t$_[0]"; exit 1 };

my %rule = map { split /=/, $_, 2 } @ARGV;
my $intel = $rule{architecture} eq 'amd64';

# For each system call: its name in scenarios, where its file is, and its numbers on x86-64 and AArch64. The file is
# given by a descriptor (fd), a path, a directory's descriptor and a path (at), or a mapped address. A call on a socket
# has no file.
my @CALLS = (
    [write => 'fd', 1, 64], [write => 'fd', 20, 66],
    [pwrite => 'fd', 18, 68], [pwrite => 'fd', 296, 70], [pwrite => 'fd', 328, 287],
    [fsync => 'fd', 74, 82], [fdatasync => 'fd', 75, 83], [syncfs => 'fd', 306, 267], [msync => 'address', 26, 227],
    [ftruncate => 'fd', 77, 46], [ftruncate => 'path', 76, 45], [fallocate => 'fd', 285, 47],
    [create => 'path', 2, -1], [create => 'at', 257, 56], [mkdir => 'path', 83, -1], [mkdir => 'at', 258, 34],
    [rename => 'path', 82, -1], [rename => 'at', 264, 38], [rename => 'at', 316, 276],
    [unlink => 'path', 87, -1], [unlink => 'path', 84, -1], [unlink => 'at', 263, 35],
    [read => 'fd', 0, 63], [read => 'fd', 19, 65], [read => 'fd', 17, 67], [read => 'fd', 295, 69],
    [read => 'fd', 327, 286], [accept => 'socket', 43, 202], [accept => 'socket', 288, 242],
    [receive => 'socket', 0, 63], [receive => 'socket', 19, 65], [receive => 'socket', 45, 207],
    [receive => 'socket', 47, 212], [receive => 'socket', 299, 243],
    [send => 'socket', 1, 64], [send => 'socket', 20, 66], [send => 'socket', 44, 206], [send => 'socket', 46, 211],
    [send => 'socket', 307, 269], [send => 'socket', 40, 71]);
my ($PTRACE, $WAIT4, $SETITIMER, $CLOCK_GETTIME, $FDATASYNC, $WRITE, $PWRITE, $MSYNC)
    = $intel ? (101, 61, 38, 228, 75, 1, 18, 26) : (117, 260, 103, 113, 83, 64, 68, 227);
# Indexes of registers in NT_PRSTATUS.
my ($RESULT, $FIRST_ARGUMENT, $SECOND_ARGUMENT, $THIRD_ARGUMENT, $FIFTH_ARGUMENT, $SIXTH_ARGUMENT, $INTEL_CALL_NUMBER)
    = $intel ? (10, 14, 13, 12, 9, 8, 15) : (0, 0, 1, 2, 4, 5);
# disk-recorder.pl knows a sync that fails by this sixth argument.
my $FAILED = 0x4d696e6f73454f49;
my ($SYSCALL, $GETREGSET, $SETREGSET, $SEIZE, $INTERRUPT, $LISTEN, $GET_SYSCALL_INFO)
    = (24, 0x4204, 0x4205, 0x4206, 0x4207, 0x4208, 0x420e);
my $OPTIONS = 0x1f;    # TRACESYSGOOD, TRACEFORK, TRACEVFORK, TRACECLONE, TRACEEXEC
my ($NT_PRSTATUS, $NT_ARM_SYSTEM_CALL, $EVENT_STOP, $SIGTRAP, $WALL, $EINTR) = (1, 0x404, 128, 5, 0x40000000, 4);
my ($AT_FDCWD, $O_CREAT, $O_APPEND, $MS_SYNC, $SECTOR, $PATH_MAX) = (-100, 0x40, 0x400, 4, 512, 4096);
my $PAGE = do {    # On ARM64 it is 4, 16 or 64 KiB.
    open my $mappings, '<', '/proc/self/smaps' or die "smaps: $!\n";
    1024 * (map { /^KernelPageSize: *(\d+)/ } <$mappings>)[0];
};
my %ERRNO = (EIO => 5, ENOSPC => 28);
my ($SIGSTOP, $ERESTARTSYS) = (19, 512);
my $TICK = 0.02;

my %wanted = map { $_ => 1 } split /,/, $rule{calls};
my %selected;   # by number, the rows of @CALLS that the rule names
push @{$selected{$_->[$intel ? 2 : 3]}}, $_ for grep { $wanted{$_->[0]} && $_->[$intel ? 2 : 3] >= 0 } @CALLS;
my $pattern = join '.*', map { quotemeta } split /\*/, $rule{file}, -1;
my @directories = split /\n/, $rule{directories};

my ($root, @descendants);
my %threads;    # all that are traced
my %inside;     # by thread, the selected call that it is in
my %restarted;  # by thread, the call that a signal has interrupted while it waited for disk-recorder.pl
my %held;       # by thread, [until when, what to do then]
my %stopped;    # the threads that SIGSTOP has stopped
my ($count, $frozen, $done, $ticked) = (0, 0, 0, 0);
my $parent = getppid;

sub now {
    my $time = "\0" x 16;
    syscall $CLOCK_GETTIME, 1, $time;
    my ($seconds, $nanos) = unpack 'q2', $time;
    return $seconds + $nanos / 1e9;
}

# The timer repeats, because its signal may come just before the wait that it should interrupt.
sub wake_in {
    my $micros = int($_[0] * 1e6);
    my $timer = pack 'q4', 0, $TICK * 1e6, 0, $micros < 1 ? 1 : $micros;
    syscall $SETITIMER, 0, $timer, 0;
}

sub resume { syscall $PTRACE, $SYSCALL, 0 + $_[0], 0, 0 + ($_[1] // 0) unless $frozen }

sub transfer_registers {
    my ($request, $thread, $set, $bytes) = @_;
    my $vector = pack 'P Q', $$bytes, length $$bytes;
    syscall $PTRACE, $request, 0 + $thread, $set, $vector;
}

sub registers {
    my ($thread) = @_;
    my $registers = pack 'x' . 8 * ($intel ? 27 : 34);
    return transfer_registers($GETREGSET, $thread, $NT_PRSTATUS, \$registers) == 0 ? $registers : '';
}

sub set_register {
    my ($thread, $index, $value) = @_;
    my $registers = registers($thread) or return;
    substr($registers, 8 * $index, 8) = pack 'q', $value;
    transfer_registers($SETREGSET, $thread, $NT_PRSTATUS, \$registers);
}

# The result is set at the entry too, so that the call fails if this tracer is killed before it returns.
sub skip_call {
    my ($thread, $errno) = @_;
    my $none = pack 'l', -1;
    if ($intel) {
        set_register($thread, $INTEL_CALL_NUMBER, -1);
    } else {
        transfer_registers($SETREGSET, $thread, $NT_ARM_SYSTEM_CALL, \$none);
    }
    set_register($thread, $RESULT, -$errno);
}

# disk-recorder.pl must see a sync that fails, and a container's filter refuses unknown numbers. So the sync keeps its
# number. Its first argument moves to the fifth, and the kernel refuses the -1 that takes its place.
sub spoil_sync {
    my ($thread, $call) = @_;
    my @registers = unpack 'q*', registers($thread) or return;
    $call->{replaced} = {map { $_ => $registers[$_] } $FIRST_ARGUMENT, $FIFTH_ARGUMENT, $SIXTH_ARGUMENT};
    @registers[$FIRST_ARGUMENT, $FIFTH_ARGUMENT, $SIXTH_ARGUMENT] = (-1, $registers[$FIRST_ARGUMENT], $FAILED);
    transfer_registers($SETREGSET, $thread, $NT_PRSTATUS, \(my $bytes = pack 'q*', @registers));
}

sub path_at {
    my ($thread, $directory, $address) = @_;
    open my $memory, '<', "/proc/$thread/mem" or return '';
    sysseek $memory, $address, 0;
    sysread $memory, my $bytes, $PATH_MAX or return '';
    my $path = unpack 'Z*', $bytes;
    my $base = $directory == $AT_FDCWD ? 'cwd' : "fd/$directory";
    $path = readlink("/proc/$thread/$base") . "/$path" if $path !~ m{^/};
    1 while $path =~ s{/\.?/}{/} || $path =~ s{/[^/]+/\.\./}{/};
    return $path;
}

sub mapped_file {
    my ($thread, $address) = @_;
    open my $maps, '<', "/proc/$thread/maps" or return '';
    while (<$maps>) {
        return $3 if m{^(\w+)-(\w+) [^/]*(/.*)} && hex $1 <= $address && $address < hex $2;
    }
    return '';
}

sub descriptor { unpack 'l', pack 'L', $_[0] & 0xffffffff }

# Returns the call's file relative to the data directory, or nothing if the rule does not select it.
sub selected_file {
    my ($thread, $name, $form, @arguments) = @_;
    return if $name eq 'create' && !($arguments[$form eq 'at' ? 2 : 1] & $O_CREAT);
    if ($form eq 'socket') {
        return readlink("/proc/$thread/fd/" . descriptor($arguments[0])) =~ /^socket:/ ? '*' : ();
    }
    return '' unless @directories;
    my $path = $form eq 'fd' ? readlink "/proc/$thread/fd/" . descriptor($arguments[0])
        : $form eq 'at' ? path_at($thread, descriptor($arguments[0]), $arguments[1])
        : $form eq 'path' ? path_at($thread, $AT_FDCWD, $arguments[0])
        : mapped_file($thread, $arguments[0]);
    $path =~ s/ \(deleted\)$//;
    for my $directory (@directories) {
        my ($top, $part) = split m{/\./}, $directory, 2;
        my $whole = defined $part ? "$top/$part" : $top;
        next unless $path =~ m{^\Q$whole\E(?:/(.*?))?/?$}s;
        my $file = join('/', grep { length } $part, $1);
        $file = '.' if $file eq '';
        $file =~ tr/\x00-\x1f/?/;
        return $file =~ m{(?:^|/)$pattern$} ? $file : ();
    }
    return;
}

sub write_offset {
    my ($thread, $fd, $offset) = @_;
    open my $info, '<', "/proc/$thread/fdinfo/$fd" or return 0;
    my %field = map { /^(\w+):\s*(\d+)/ } <$info>;
    return oct($field{flags}) & $O_APPEND ? -s "/proc/$thread/fd/$fd" : $offset // $field{pos};
}

# Returns how many of the call's bytes reach the disk, and of how many; nothing if it cannot be torn. A disk writes a
# sector wholly or not at all, so the tear is at a boundary between two.
sub tear {
    my ($thread, $number, @arguments) = @_;
    my ($unit, $offset, $length);
    if ($number == $MSYNC && $arguments[2] & $MS_SYNC) {
        ($unit, $offset, $length) = ($PAGE, 0, $arguments[1]);
    } elsif ($number == $WRITE || $number == $PWRITE) {
        $offset = write_offset($thread, descriptor($arguments[0]), $number == $PWRITE ? $arguments[3] : undef);
        ($unit, $length) = ($SECTOR, $arguments[2]);
    }
    return unless $length;
    my $first = $unit - $offset % $unit;
    return if $first >= $length;
    my $boundaries = 1 + int(($length - $first - 1) / $unit);
    return [$first + $unit * int($boundaries * $rule{share}), $length];
}

sub report_hit { printf "hit\t%s\t%s\t%s\t%d\n", $_[0]{name}, $_[0]{file}, $_[1], 1e6 * now() if $rule{count} }

# No thread runs again: whoever reads the hit kills the process.
sub freeze {
    $frozen = 1;
    syscall $PTRACE, $INTERRUPT, 0 + $_, 0, 0 for keys %threads;
}

# The result is set when the call returns, because a seccomp filter runs after the tracer has seen the call's entry,
# and answers a skipped call with an error of its own. Only the result that the thread will read counts as a hit.
sub fail_call {
    my ($thread, $call) = @_;
    set_register($thread, $_, $call->{replaced}{$_}) for keys %{$call->{replaced}};
    set_register($thread, $RESULT, -$ERRNO{$rule{effect}});
    my $registers = registers($thread) or return;    # it was killed meanwhile
    my $result = unpack 'q', substr $registers, 8 * $RESULT, 8;
    die "$call->{name} returned $result in place of $rule{effect}\n" if $result != -$ERRNO{$rule{effect}};
    report_hit($call, '');
    finish($thread, $call);
}

sub take_effect {
    my ($thread, $call) = @_;
    if ($rule{effect} eq 'freeze') {
        freeze();
        return report_hit($call, '');
    } elsif ($rule{effect} eq 'tear') {
        set_register($thread, $call->{name} eq 'msync' ? $SECOND_ARGUMENT : $THIRD_ARGUMENT, $call->{tear}[0]);
    } elsif (my $errno = $ERRNO{$rule{effect}}) {
        return fail_call($thread, $call) if $rule{position} eq 'after';
        $call->{name} =~ /^(?:f|fdata|m)sync$/ ? spoil_sync($thread, $call) : skip_call($thread, $errno);
        $call->{skipped} = 1;
    }
    $rule{position} eq 'before' ? resume($thread) : finish($thread, $call);
}

sub reach {
    my ($thread, $call) = @_;
    return take_effect($thread, $call) unless $rule{delay} > 0;
    report_hit($call, '') if $rule{effect} eq 'none';
    $held{$thread} = [now() + $rule{delay}, $call];
    $ticked = 1;
}

# The shortened call has returned. Its bytes go to the disk, and with them what was written to the file before.
sub complete_tear {
    my ($thread, $call) = @_;
    freeze();
    if ($call->{name} ne 'msync') {
        open my $file, '<', "/proc/$thread/fd/$call->{fd}" or die "cannot open $call->{file}: $!\n";
        syscall($FDATASYNC, fileno $file) == 0 or die "cannot sync $call->{file}: $!\n";
    }
    report_hit($call, "$call->{tear}[0] of its $call->{tear}[1] bytes");
}

sub finish {
    my ($thread, $call) = @_;
    printf "call\t%s\t%s\t%d\n", $call->{name}, $call->{file}, 1e6 * (now() - $call->{began});
    $done = 1 if $call->{hit} && $rule{count};
    resume($thread);
}

# Returns whether the node's process is still the script that prepares its files, and not yet the store.
sub in_start_script {
    open my $file, '<', "/proc/$root/cmdline" or return 0;
    local $/ = "\0";
    return scalar grep { index($_, $rule{script}) == 0 } <$file>;
}

sub enter {
    my ($thread, $number, @arguments) = @_;
    my ($name, $file);
    for my $row (@{$selected{$number}}) {
        ($name, $file) = ($row->[0], selected_file($thread, @$row[0, 1], @arguments));
        last if defined $file;
    }
    return resume($thread) unless defined $file;
    my $again = delete $restarted{$thread};
    if ($again && $again->{number} == $number) {
        $inside{$thread} = $again;
        return resume($thread);
    }
    return resume($thread) if $done || in_start_script();
    my $call = {name => $name, number => $number, file => $file, fd => descriptor($arguments[0]), began => now()};
    if ($rule{effect} eq 'tear') {
        $call->{tear} = tear($thread, $number, @arguments) or return resume($thread);
    }
    $call->{hit} = ++$count == $rule{count} || !$rule{count};
    $inside{$thread} = $call;
    $call->{hit} && $rule{position} eq 'before' ? reach($thread, $call) : resume($thread);
}

sub leave {
    my ($thread, $call, $result) = @_;
    if ($result == -$ERESTARTSYS && !$call->{skipped}) {
        $restarted{$thread} = $call;
        return resume($thread);
    }
    return finish($thread, $call) unless $call->{hit};
    return fail_call($thread, $call) if $call->{skipped};
    return complete_tear($thread, $call) if $call->{tear};
    $rule{position} eq 'after' ? reach($thread, $call) : finish($thread, $call);
}

# The signal stays pending in a process that has no thread but the held one.
sub is_stopped {
    my ($thread) = @_;
    return 1 if %stopped;
    open my $status, '<', "/proc/$thread/status" or return 0;
    return scalar grep { /^ShdPnd:.*(\w{8})$/ && hex($1) >> ($SIGSTOP - 1) & 1 } <$status>;
}

# A power cut stops the process first and the disk later. A sync that is held must not reach the disk in between.
sub release_due {
    my $next = $TICK;
    for my $thread (keys %held) {
        my $left = $held{$thread}[0] - now();
        if ($left <= 0 && !$done) {
            take_effect($thread, delete($held{$thread})->[1]) unless is_stopped($thread);
        } elsif ($left > 0 && $left < $next) {
            $next = $left;
        }
    }
    wake_in($next);
}

# A thread that is not traced yet may start another, so the list is read until it has no new one.
sub attach {
    my ($pid, $required) = @_;
    my ($more, %tried) = (1);
    while ($more) {
        $more = 0;
        opendir my $tasks, "/proc/$pid/task" or last;
        for my $thread (grep { /^\d+$/ && !$tried{$_}++ } readdir $tasks) {
            $more = 1;
            if (syscall($PTRACE, $SEIZE, 0 + $thread, 0, $OPTIONS) == 0) {
                $threads{$thread} = 1;
                syscall $PTRACE, $INTERRUPT, 0 + $thread, 0, 0;
            } elsif ($required && $thread == $pid) {
                die "cannot trace pid $pid: $!\n";
            }
        }
    }
    die "cannot trace pid $pid: it has ended\n" if $required && !%threads;
}

($root, @descendants) = split ' ', <DATA> // exit;
$SIG{TERM} = sub { $done = 1 };
$SIG{INT} = $SIG{HUP} = 'IGNORE';
$SIG{ALRM} = sub { $ticked = 1 };
attach($root, 1);
attach($_, 0) for @descendants;
print "attached\n";
wake_in($TICK);

# When this process ends, the kernel detaches it from all threads and lets them run.
my ($status, $info) = ("\0" x 4, "\0" x 88);
while ($frozen || !$done || grep { $_->{skipped} } values %inside) {
    if ($ticked) {
        $ticked = 0;
        last if getppid != $parent;
        release_due();
    }
    my $thread = syscall $WAIT4, -1, $status, $WALL, 0;
    if ($thread < 0) {
        $! == $EINTR ? next : last;
    }
    my ($state, $signal, $event) = unpack 'C3', $status;
    $ticked = 1 if delete $stopped{$thread};
    if ($state != 0x7f) {
        delete $_->{$thread} for \%threads, \%inside, \%restarted, \%held;
    } elsif ($frozen) {
        next;
    } elsif ($signal == ($SIGTRAP | 0x80)) {
        syscall($PTRACE, $GET_SYSCALL_INFO, $thread, 88, $info) > 0 or next;    # it was killed meanwhile
        my ($stop, $number) = unpack 'C x23 Q', $info;
        if ($stop == 1 && $selected{$number}) {
            enter($thread, unpack 'x24 Q7', $info);
        } elsif ($stop == 2 && $inside{$thread}) {
            leave($thread, delete $inside{$thread}, unpack 'x24 q', $info);
        } else {
            syscall $PTRACE, $SYSCALL, $thread, 0, 0;
        }
    } elsif ($event == $EVENT_STOP && $signal != $SIGTRAP) {
        $stopped{$thread} = 1;
        syscall $PTRACE, $LISTEN, $thread, 0, 0;    # a paused process stays paused
    } else {
        $threads{$thread} = 1;
        resume($thread, $event ? 0 : $signal);
    }
}
