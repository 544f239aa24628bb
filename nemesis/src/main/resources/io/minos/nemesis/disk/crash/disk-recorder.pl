# Reports every change of the files below one directory, for a process that start-recorded.pl has started.
# It executes writes, renames and removals on behalf of the process (seccomp_unotify(2)), one at a time, so it knows
# their order and their results. Unlike a tracer, it leaves ptrace(2) free for other faults.
#
# Arguments: the architecture, the directories for file-watch.pl if that script comes before this one, the directory,
# and its parts to report, which may be itself. Without a directory it prints the calls to filter.
# Input: a line with the pid, and with 1 if some syncs are to be slow. After any further line no sync ends, except that
# the line `pass` ends those that are under way. It ends with its input.
# DiskEvent.java describes the output.
use strict;

my ($architecture, $unwatched, $root, @volumes) = @ARGV;
$root = '' if $root eq '/';
my $INSIDE = join '|', map { quotemeta } @volumes;
my $intel = $architecture eq 'amd64';
my ($IOCTL, $PPOLL, $CLOCK_GETTIME, $VM_READV, $PWRITEV2, $RENAMEAT2, $UNLINKAT, $FALLOCATE, $FTRUNCATE, $FCNTL,
    $LSEEK, $CLOSE) = $intel ? (16, 271, 228, 310, 328, 316, 263, 285, 77, 72, 8, 3)
    : (29, 73, 113, 270, 287, 276, 35, 47, 46, 25, 62, 57);
my ($PIDFD_OPEN, $PIDFD_GETFD, $RECEIVE, $SEND, $SET_FLAGS) = (434, 438, 0xc0502100, 0xc0182101, 0x40082104);
my ($CWD, $REMOVEDIR, $EXCHANGE, $MS_SYNC, $MAP_SHARED, $PROT_WRITE) = (-100, 0x200, 2, 4, 1, 2);
my ($O_CREAT, $O_EXCL, $O_TRUNC, $O_APPEND, $O_DSYNC, $O_PATH) = (0x40, 0x80, 0x200, 0x400, 0x1000, 0x200000);
my ($S_IFMT, $S_IFREG) = (0xf000, 0x8000);
my ($O_SYNC, $RWF_DSYNC, $RWF_SYNC, $RWF_APPEND) = (0x100000, 2, 4, 16);
my ($ZEROING, $F_GETFL, $SEEK_DATA, $ENOSYS) = (0x12, 3, 3, 38);
my ($SENDFILE, $SPLICE, $COPY_FILE_RANGE, $SETXATTR, $REMOVEXATTR, $O_NOFOLLOW)
    = $intel ? (40, 275, 326, 188, 197, 0x20000) : (71, 76, 285, 5, 14, 0x8000);
my ($ID_VALID, $MS_INVALIDATE, $SPLICE_F_NONBLOCK, $SHIFTING, $EAGAIN) = (0x40082102, 2, 2, 0x28, 11);
my ($FSTAT, $READLINKAT, $SETNS) = $intel ? (5, 267, 308) : (80, 78, 268);
# The machine's /proc is the working directory, because a container's own /proc has other pids.
my $PROC = '.';
my @WRITES = $intel ? (1, 20) : (64, 66);    # write and writev
my ($PATH_MAX, $CHUNK, $IOV_MAX, $WRITE_MAX, $WHOLE) = (4096, 65536, 1024, 1 << 30, 1 << 62);
my $PAGE = do {    # On ARM64 it is 4, 16 or 64 KiB.
    open my $mappings, '<', '/proc/self/smaps' or die "smaps: $!\n";
    1024 * (map { /^KernelPageSize: *(\d+)/ } <$mappings>)[0];
};
my $EVENT = 'N/a q>5 (N/a)3';
my $EMPTY_CHUNK = "\0" x $CHUNK;
# A sync that io-tracer.pl makes fail has this as its sixth argument, and its first argument as its fifth.
my $FAILED = 0x4d696e6f73454f49;
# A node that is still alive this long after its power has failed gets its disk back.
my $POWERLESS_NANOS = 10_000_000_000;

my $thread;       # the caller
my %expected;     # by thread, [path, time, whether by link] of a file that its last call may create
my %indirect;     # by inode, a handle of each file that changes without a write, such as a mapped one
my %reported;     # by inode and offset, what was last reported of such a file
my (%mappings, %pidfds, %fd_directories);    # by thread
my $last_mmap = 0;
my $may_unprotect;    # whether a file that is open for writing has had a shared mapping without write access
my %outside;      # when each path outside the directory was last reported
my @syncs;        # the arguments of `report` for each sync that the current call makes
my @slow;         # the syncs under way, each [end, start, response, syncs]
my $powerless = 0;    # until this time no sync ends
# Writes and syncs are printed in batches, because waking the reader costs more than they do.
my ($batch, $batch_bytes) = ('', 48 << 10);
my ($clock, $status, $letter) = ("\0" x 16, "\0" x 144, "\0");    # buffers for system calls

# For each call: its numbers on x86-64 and AArch64, its handler, and an argument with the bits that select the call.
# A handler returns the call's result, or nothing if the kernel is to execute it.
my @CALLS = (
    [1, 64, sub { on_write($_[0], pack('q2', @_[1, 2]), -1, 0) }],
    [18, 68, sub { on_write($_[0], pack('q2', @_[1, 2]), $_[3], 0) }],
    [20, 66, sub { on_writev(@_[0 .. 2], -1, 0) }],
    [296, 70, sub { on_writev(@_[0 .. 3], 0) }],
    [328, 287, sub { on_writev(@_[0 .. 3, 5]) }],
    [74, 82, sub { on_sync(unless_failed('FSYNC', @_)) }],
    [75, 83, sub { on_sync(unless_failed('FDATASYNC', @_)) }],
    [26, 227, sub { on_msync(unless_failed('SYNC_RANGE', @_)) }, 2, $MS_SYNC],
    [162, 81, \&on_sync_all], [306, 267, \&on_syncfs],
    [77, 46, sub { on_resize($FTRUNCATE, @_) }], [285, 47, sub { on_resize($FALLOCATE, @_) }],
    [76, 45, sub { on_truncate(scalar target_at($_[0]), $_[1]) }],
    [2, -1, sub { on_create($CWD, @_) }, 1, $O_CREAT | $O_TRUNC], [257, 56, \&on_create, 2, $O_CREAT | $O_TRUNC],
    [85, -1, sub { on_create($CWD, $_[0], $O_TRUNC) }],
    [437, 437, sub { on_create(@_[0, 1], unpack 'q', memory($_[2], 8)) }],                 # openat2
    [83, -1, sub { on_create($CWD, $_[0]) }], [258, 34, sub { on_create(@_[0, 1]) }],      # mkdir
    [133, -1, sub { on_mknod($CWD, @_) }], [259, 33, \&on_mknod],
    [86, -1, sub { on_link($CWD, $_[1]) }], [265, 37, sub { on_link(@_[2, 3]) }],
    [88, -1, sub { on_create($CWD, $_[1]) }], [266, 36, sub { on_create(@_[1, 2]) }],      # symlink
    [82, -1, sub { on_rename($CWD, $_[0], $CWD, $_[1], 0) }], [264, 38, sub { on_rename(@_[0 .. 3], 0) }],
    [316, 276, \&on_rename],
    [87, -1, sub { on_remove($CWD, $_[0], 0) }], [84, -1, sub { on_remove($CWD, $_[0], $REMOVEDIR) }],
    [263, 35, \&on_remove],
    [9, 222, \&on_mmap, 3, $MAP_SHARED],
    [10, 226, \&on_mprotect, 2, $PROT_WRITE], [329, 288, \&on_mprotect, 2, $PROT_WRITE],    # pkey_mprotect
    [40, 71, sub { on_copy($SENDFILE, @_[1, 2, 0], 0, $_[3]) }],
    [275, 76, sub { on_copy($SPLICE, @_) }], [326, 285, sub { on_copy($COPY_FILE_RANGE, @_) }],
    [188, 5, sub { on_attribute(scalar target_at($_[0]), @_[1 .. 4]) }],                   # setxattr
    [189, 6, sub { on_attribute(scalar path_at($CWD, $_[0]), @_[1 .. 4]) }],
    [190, 7, sub { on_attribute(scalar link_of($_[0]), @_[1 .. 4]) }],
    [197, 14, sub { on_attribute(scalar target_at($_[0]), $_[1]) }],                       # removexattr
    [198, 15, sub { on_attribute(scalar path_at($CWD, $_[0]), $_[1]) }],
    [199, 16, sub { on_attribute(scalar link_of($_[0]), $_[1]) }],
    # A sync through io_uring or AIO would be missed, so the process has to do without them.
    [425, 425, sub { -$ENOSYS }], [206, 0, sub { -$ENOSYS }]);
my $column = $intel ? 0 : 1;
@CALLS = grep { $_->[$column] >= 0 } @CALLS;
my %handlers = map { $_->[$column] => $_->[2] } @CALLS;
# The watch needs every open, so the filter no longer selects those that create a file.
my @watched = defined &watch_files ? watch_files($intel, sub { report('USE', 0, '/', other => "@_") }, $unwatched) : ();
my %selectors = map { $_->[$column] => [@$_[3, 4]] } @CALLS;
my %is_watched = map { s/:.*//r => 1 } grep { $_ != 425 } @watched;    # No node has io_uring here.

sub now {
    syscall $CLOCK_GETTIME, 1, $clock;
    my ($seconds, $nanos) = unpack 'q2', $clock;
    return $seconds * 1_000_000_000 + $nanos;
}

sub print_batch {
    substr $batch, 0, syswrite(STDOUT, $batch) // die("cannot report: $!\n"), '' while length $batch;
    return;
}

sub report {
    my ($kind, $inode, $path, %field) = @_;
    my $time = $field{time} // now();
    $batch .= pack $EVENT, $kind, $time, $field{began} // $time, $inode, $field{offset}, $field{length},
        is_inside($path) ? substr("$path/", 1 + length $root, -1) : $path, $field{other}, $field{data};
    $batch_bytes = 0 if $kind eq 'FAILED_SYNC';    # What it has lost is asked while the node runs.
    print_batch() if !$field{began} || length $batch > $batch_bytes;
    return;
}

# Reports a file that no crash state covers, at most once a second.
sub report_outside {
    my ($kind, $path) = @_;
    return if $outside{$kind, $path} == time || $path !~ m{^/(?!proc/|sys/|dev/(?!shm/))} || $path =~ / \(deleted\)\z/;
    %outside = () if keys %outside > 1000;
    $outside{$kind, $path} = time;
    return -f $path || -d _ ? report($kind, 0, $path) : ();
}

sub int32 { unpack 'l', pack 'q', $_[0] }
sub is_inside { $_[0] =~ m{^(?:$INSIDE)(?:/|\z)}o }
sub result { $_[0] < 0 ? -(0 + $!) : $_[0] }

sub memory {
    my ($address, $length) = @_;
    open my $memory, '<', "$PROC/$thread/mem" or return '';
    sysseek $memory, $address, 0;
    sysread $memory, my $bytes, $length;
    return $bytes;
}

sub absolute {
    my ($at, $address) = @_;
    my $path = unpack 'Z*', memory($address, $PATH_MAX);
    return if $path eq '';
    $path = "$PROC/$thread/" . (int32($at) == $CWD ? 'cwd' : 'fd/' . int32($at)) . "/$path" if $path !~ m{^/};
    $path =~ s{^/proc/(?:thread-)?self/}{$PROC/$thread/};
    return $path;
}

# Returns the path with its directory resolved.
sub path_at {
    my ($parent, $name) = absolute(@_) =~ m{^(.*/)([^/]+)/*\z}s or return;
    return if $name eq '.' || $name eq '..';
    my $directory = resolved($parent) or return;
    return $directory eq '/' ? "/$name" : "$directory/$name";
}

sub resolved {
    sysopen my $file, $_[0], $O_PATH or return;
    return readlink "$PROC/self/fd/" . fileno $file;
}

# Returns the path with all symbolic links resolved.
sub target_at { resolved(scalar absolute($CWD, $_[0])) }

# The kernel creates files itself, with the caller's credentials. They are reported before the next change.
sub report_creations {
    for my $creator (sort { $expected{$a}[1] <=> $expected{$b}[1] } keys %expected) {
        my ($path, $time, $links) = @{$expected{$creator}};
        my $returned = $creator == $thread || !-e "$PROC/$creator";
        my @stat = lstat $path;
        report($links ? 'LINK' : 'CREATE', $stat[1], $path, time => $time, other => scalar readlink($path),
            data => pack 'N3', @stat[2, 4, 5]) if @stat;
        delete $expected{$creator} if @stat || $returned;
    }
}

# Returns the inode and the path of one of the caller's descriptors, and its name in /proc.
# A handler that executes the call itself learns from the kernel whether the descriptor is open.
sub file_of {
    my ($fd, $kind_outside, $executes) = @_;
    my $link = "$PROC/$thread/fd/" . ($fd & 0xffffffff);
    my $path = readlink $link;
    return $kind_outside ? report_outside($kind_outside, $path) : () unless is_inside($path);
    report_creations() if %expected;
    return unless $executes || is_open($link);
    my ($inode, $names) = (stat $link)[1, 3];
    return unless -f _ || -d _;
    if (!$names && -z _ && $path =~ m{/#$inode \(deleted\)\z}) {
        report('UNNAMED', $inode, $path, data => pack 'N3', (stat _)[2, 4, 5]);
    }
    return ($inode, $path, $link);
}

# Keeps the caller's directory of descriptors open, which makes a look at one of them cheaper.
sub open_fd_directory {
    %fd_directories = () if keys %fd_directories > 200;
    sysopen my $directory, "$PROC/$thread/fd", $O_PATH or return;
    return $fd_directories{$thread} = $directory;
}

sub link_of { (file_of($_[0], 'OUTSIDE_WRITE'))[2] }

# Every call fails on a descriptor that was opened with O_PATH. Its link in /proc has no permissions.
sub is_open { (lstat $_[0])[2] & oct 700 }

# Returns a descriptor that shares the offset and the flags of the caller's, or -1. Thread ids are reused.
sub borrow {
    my ($fd, $inode, $again) = @_;
    if (!$pidfds{$thread}) {
        open my $lines, '<', "$PROC/$thread/status" or return -1;
        my ($pid) = map { /^Tgid:\s*(\d+)/ } <$lines>;
        $pidfds{$thread} = syscall $PIDFD_OPEN, 0 + $pid, 0;
    }
    my $own = syscall $PIDFD_GETFD, $pidfds{$thread}, $fd & 0xffffffff, 0;
    return $own if keys %pidfds < 200 && !syscall($FSTAT, $own, $status) && unpack('x8 Q', $status) == $inode;
    syscall $CLOSE, $_ for $own, values %pidfds;
    %pidfds = ();
    return $again ? -1 : borrow($fd, $inode, 1);
}

sub on_writev {
    my ($fd, $vector, $count, @rest) = @_;
    $count = int32($count);
    return if $count < 1 || $count > $IOV_MAX || !link_of($fd);
    return on_write($fd, memory($vector, 16 * $count), @rest);
}

sub on_write {
    my ($fd, $remote, $offset, $flags) = @_;
    my ($inode, $path) = file_of($fd, 'OUTSIDE_WRITE', 1) or return;
    my $length = 0;
    $length += $_ for unpack '(x8 Q)*', $remote;
    return if $length == 0;
    return report('UNSEEN', $inode, $path) if $length > $WRITE_MAX;
    my $buffer = "\0" x ($length + $PAGE);
    my $address = unpack 'Q', pack 'P', $buffer;
    my $padding = -$address % $PAGE;    # O_DIRECT needs aligned memory
    my $local = pack 'Q2', $address + $padding, $length;
    return if syscall($VM_READV, 0 + $thread, $local, 1, $remote, length($remote) >> 4, 0) != $length;
    (my $own = borrow($fd, $inode)) >= 0 or return;
    my $written = syscall $PWRITEV2, $own, $local, 1, $offset, 0, $flags;
    $written = -(0 + $!) if $written < 0;
    if ($written > 0) {
        my $mode = syscall $FCNTL, $own, $F_GETFL;
        $offset = $mode & $O_APPEND || $flags & $RWF_APPEND ? (-s "$PROC/self/fd/$own") - $written
            : $offset < 0 ? syscall($LSEEK, $own, 0, 1) - $written : $offset;
        report_write($inode, $path, $offset, substr($buffer, $padding, $written),
            $mode & $O_SYNC || $flags & $RWF_SYNC, $mode & $O_DSYNC || $flags & $RWF_DSYNC);
    }
    syscall $CLOSE, $own;
    return $written;
}

sub report_write {
    my ($inode, $path, $offset, $bytes, $syncs_inode, $syncs_data) = @_;
    my $time = now();
    delete $reported{$inode};
    $batch .= pack $EVENT, 'WRITE', $time, $time, $inode, $offset, length $bytes,
        substr("$path/", 1 + length $root, -1), '', $bytes;
    print_batch() if length $batch > $batch_bytes;
    push @syncs, [$syncs_inode ? 'FSYNC' : 'SYNC_RANGE', $inode, $path, offset => $offset, length => length $bytes]
        if $syncs_inode || $syncs_data;
    return;
}

# The arguments are in the order of splice(2). An offset is an address in the caller's memory, or 0.
sub on_copy {
    my ($call, $from, $from_offset, $to, $to_offset, $length, $flags) = @_;
    my ($inode, $path, $link) = file_of($to, 'OUTSIDE_WRITE') or return;
    my @source = stat "$PROC/$thread/fd/" . int32($from) or return;
    my $cannot_block = -f _ || $call == $SPLICE;
    open my $file, '<', $link or return report('UNSEEN', $inode, $path);
    open my $memory, '+<', "$PROC/$thread/mem" or return;
    my @offsets = map { $_ ? memory($_, 8) : 0 } $from_offset, $to_offset;
    return if grep { $_ ne '0' && length != 8 } @offsets;
    @offsets = map { length == 8 ? $_ : 0 } @offsets;    # `syscall` takes a string for an address
    my ($in, $out) = (borrow($from, $source[1]), borrow($to, $inode));
    my $copied = !$cannot_block || $in < 0 || $out < 0 ? -$EAGAIN
        : $call == $SENDFILE ? result(syscall $call, $out, $in, $offsets[0], $length)
        : result(syscall $call, $in, $offsets[0], $out, $offsets[1], $length,
            $flags | ($call == $SPLICE ? $SPLICE_F_NONBLOCK : 0));
    my $mode = syscall $FCNTL, $out, $F_GETFL;
    my $end = $to_offset ? unpack 'q', $offsets[1] : syscall $LSEEK, $out, 0, 1;
    syscall $CLOSE, $_ for $in, $out;
    # A call that has to wait for its source is left to the kernel, and its data is seen like that of a mapping.
    return $mode & $O_DSYNC ? report('UNSEEN', $inode, $path) : on_indirect($to) if $copied == -$EAGAIN;
    return $copied if $copied <= 0;
    syswrite $memory, $offsets[0] if $from_offset && sysseek $memory, $from_offset, 0;
    syswrite $memory, $offsets[1] if $to_offset && sysseek $memory, $to_offset, 0;
    sysseek $file, $end - $copied, 0;
    sysread $file, my $bytes, $copied;
    report_write($inode, $path, $end - $copied, $bytes, $mode & $O_SYNC, $mode & $O_DSYNC);
    return $copied;
}

# Sets an extended attribute, or removes it if no value is given. Labels and ACLs count as permissions.
sub on_attribute {
    my ($file, $address, @value) = @_;
    my $path = index($file, "$PROC/") == 0 ? readlink $file : -l $file ? '' : $file;
    return report_outside('OUTSIDE_WRITE', $path) unless is_inside($path);
    report_creations();
    my $inode = (stat $file)[1] or return;
    my $name = unpack 'Z*', memory($address, 256);
    return if $name =~ /^(?:security|system)\./ || $value[1] < 0 || $value[1] > $CHUNK;
    return report('UNSEEN', $inode, $path) if $name !~ /^user\./;
    my $bytes = @value ? memory(@value[0, 1]) : '';
    return if length $bytes != $value[1];
    my $result = result(syscall @value ? $SETXATTR : $REMOVEXATTR, $file, $name, $bytes, length $bytes, 0 + $value[2]);
    report(@value ? 'SET_ATTRIBUTE' : 'REMOVE_ATTRIBUTE', $inode, $path, other => substr($name, 5), data => $bytes)
        if !$result;
    return $result;
}

sub on_resize {
    my ($call, $fd, @arguments) = @_;
    my ($inode, $path) = file_of($fd) or return;
    (my $own = borrow($fd, $inode)) >= 0 or return;
    my $result = result(syscall $call, $own, @arguments[0 .. 2]);
    my $size = (stat "$PROC/self/fd/$own")[7];
    syscall $CLOSE, $own;
    delete $reported{$inode};
    report('RESIZE', $inode, $path, length => $size);
    my ($mode, $offset, $length) = @arguments;
    report('UNSEEN', $inode, $path) if $call == $FALLOCATE && $mode & $SHIFTING && $result == 0;
    if ($call == $FALLOCATE && $mode & $ZEROING && $result == 0) {
        my $end = $offset + $length < $size ? $offset + $length : $size;
        for (; $offset < $end; $offset += $CHUNK) {
            report('CONTENT', $inode, $path, offset => $offset, data => substr "\0" x $CHUNK, 0, $end - $offset);
        }
    }
    return $result;
}

sub on_truncate {
    my ($path, $size) = @_;
    return unless is_inside($path);
    report_creations();
    my @stat = lstat $path;
    return unless -f _ && truncate $path, $size;
    delete $reported{$stat[1]};
    report('RESIZE', $stat[1], $path, length => $size);
    return 0;
}

sub on_create {
    my ($at, $address, $flags) = @_;
    my $path = path_at($at, $address);
    return unless is_inside($path);
    report_creations();
    if (!lstat $path) {
        $expected{$thread} = [$path, now()];
    } elsif (($flags & ($O_TRUNC | $O_EXCL)) == $O_TRUNC) {
        on_truncate($flags & $O_NOFOLLOW ? $path : scalar resolved($path), 0);
    }
    return;
}

# Pipes and sockets hold no data.
sub on_mknod {
    my ($at, $address, $mode) = @_;
    return ($mode & $S_IFMT || $S_IFREG) == $S_IFREG ? on_create($at, $address) : ();
}

sub on_link {
    on_create(@_);
    $expected{$thread}[2] = 1 if $expected{$thread} && $expected{$thread}[0] eq path_at(@_);
    return;
}

# An open handle would keep the space of a removed file in use.
sub close_removed {
    for my $inode (grep { !(stat $indirect{$_})[3] } keys %indirect) {
        delete $_->{$inode} for \%indirect, \%reported;
    }
}

sub on_rename {
    my ($from, $to, $flags) = (scalar path_at(@_[0, 1]), scalar path_at(@_[2, 3]), int32($_[4]));
    if (!is_inside($from) && !is_inside($to)) {
        return $outside{'OUTSIDE_WRITE', $from} && defined $to ? report('OUTSIDE_RENAME', 0, $from, other => $to) : ();
    }
    return unless defined $from && defined $to;
    report_creations();
    my $result = result(syscall $RENAMEAT2, $CWD, $from, $CWD, $to, $flags);
    return $result if $result;
    if (is_inside($from) && is_inside($to) && $from ne $root) {
        report($flags & $EXCHANGE ? 'EXCHANGE' : 'RENAME', 0, $from, other => substr $to, 1 + length $root);
    } else {
        report('UNSEEN', 0, is_inside($to) ? $to : $from);
    }
    close_removed();
    return $result;
}

sub on_remove {
    my ($at, $address, $flags) = @_;
    my $path = path_at($at, $address);
    return unless is_inside($path);
    report_creations();
    my $result = result(syscall $UNLINKAT, $CWD, $path, int32($flags));
    report('REMOVE', 0, $path) if !$result;
    close_removed();
    return $result;
}

sub on_mmap {
    ($last_mmap, %mappings) = now();
    my $link = "$PROC/$thread/fd/" . int32($_[4]);
    if (!($_[2] & $PROT_WRITE)) {
        $may_unprotect ||= (lstat $link)[2] & oct 200;
        return;
    }
    my $path = readlink $link;
    return is_inside($path) ? on_indirect($_[4]) : on_outside_mapping($path);
}

sub on_outside_mapping {
    my ($path) = @_;
    return $path =~ m{^/dev/shm/} ? () : report_outside('OUTSIDE_WRITE', $path);    # except shared memory
}

# Runtimes make this call all the time for their heaps and stacks, so the mappings are read only if one may be meant.
sub on_mprotect {
    my ($start, $length) = @_;
    return unless $may_unprotect;
    report_creations();
    for (grep { $_->[0] < $start + $length && $start < $_->[1] } @{shared_mappings()}) {
        my ($inode, $path) = @$_[3, 4];
        on_outside_mapping($path) if !is_inside($path);
        watch_content($inode, $path, $path) if is_inside($path) && (stat $path)[1] == $inode;
    }
    return;
}

sub on_indirect {
    my @file = file_of($_[0]) or return;
    return watch_content(@file);
}

sub watch_content {
    my ($inode, $path, $link) = @_;
    return if $indirect{$inode};
    open my $file, '<', $link or return;
    $indirect{$inode} = $file;
    return report('INDIRECT', $inode, $path);
}

# Reports what a part of such a file holds now.
sub report_content {
    my ($inode, $from, $to) = @_;
    my $file = $indirect{$inode} or return;
    my $path = readlink "$PROC/self/fd/" . fileno $file;
    while (defined($from = sysseek $file, $from, $SEEK_DATA) && $from < $to) {
        sysread $file, my $bytes, $to - $from < $CHUNK ? $to - $from : $CHUNK or last;
        # Most of a preallocated log stays empty, and each sync would compare all of its pages.
        my $empty = $reported{$inode}{empty} //= {};
        my $is_empty = $from % $CHUNK == 0 && $bytes eq $EMPTY_CHUNK;
        if ($is_empty && $empty->{$from / $CHUNK}) {
            $from += $CHUNK;
            next;
        }
        $empty->{int($_ / $CHUNK)} = $is_empty for $from, $from + length($bytes) - 1;
        my @pages = unpack "(a$PAGE)*", $bytes;
        my @offsets = map { $from + $PAGE * $_ } 0 .. $#pages;
        report('CONTENT', $inode, $path, offset => $from, data => $bytes)
            if grep { $reported{$inode}{$offsets[$_]} ne $pages[$_] } 0 .. $#pages;
        @{$reported{$inode}}{@offsets} = @pages;
        $from += length $bytes;
    }
}

# Returns the kind of a sync and its arguments.
sub unless_failed {
    my ($kind, @arguments) = @_;
    return $arguments[5] == $FAILED ? ('FAILED_SYNC', @arguments[4, 1, 2]) : ($kind, @arguments);
}

sub on_sync {
    my ($kind, $fd) = @_;
    my ($inode, $path) = file_of($fd, 'OUTSIDE_SYNC') or return;
    report_content($inode, 0, $WHOLE) if $indirect{$inode};
    push @syncs, [$kind, $inode, $path, length => $WHOLE];
    return;
}

sub on_syncfs {
    my $link = "$PROC/$thread/fd/" . int32($_[0]);
    return is_open($link) && (stat $link)[0] == (stat $volumes[0])[0] ? on_sync_all() : ();
}

sub on_sync_all {
    report_creations();
    report_content($_, 0, $WHOLE) for keys %indirect;
    push @syncs, ['SYNC_ALL', 0, $volumes[0]];
    return;
}

sub shared_mappings {
    open my $maps, '<', "$PROC/$thread/maps" or return [];
    return [map { /^(\w+)-(\w+) ...s (\w+) \S+ (\d+) +(.*)/ ? [hex $1, hex $2, hex $3, $4, $5] : () } <$maps>];
}

sub on_msync {
    my ($kind, $start, $length, $flags) = @_;
    return if $start % $PAGE || int32($flags) & ~($MS_SYNC | $MS_INVALIDATE);    # EINVAL
    my $end = $start + $length + -$length % $PAGE;
    # An mmap may still be under way, and an mremap is not seen.
    $mappings{$thread} = shared_mappings()
        if now() - $last_mmap < 1e9 || !grep { $_->[0] <= $start && $end <= $_->[1] } @{$mappings{$thread}};
    for (grep { $_->[0] < $end && $start < $_->[1] } @{$mappings{$thread}}) {
        my ($low, $high, $offset, $inode, $path) = @$_;
        if (!is_inside($path)) {
            report_outside('OUTSIDE_SYNC', $path);
            next;
        }
        my ($from, $to) = map { $offset + $_ - $low } $start > $low ? $start : $low, $end < $high ? $end : $high;
        report_content($inode, $from, $to);
        push @syncs, [$kind, $inode, $path, offset => $from, length => $to - $from];
    }
    return;
}

# Slow syncs come in pairs, so that a client can see a response which rests on the first before the second has ended.
# Each kind of file gets a pair for about a tenth of the time, and all kinds together for a fifth.
my @SLOW_NANOS = map { $_ * 1_000_000 } 5, 20, 2, 10, 40;
my ($SLOW_ONE_IN, $BURST_NANOS) = (5, 1_000_000_000);
my ($slows_syncs, %kinds, %next_pair, %second_nanos, $pairs, $paid_until);

sub sync_nanos {
    my ($path, $now) = @_;
    return 0 unless $slows_syncs;
    %kinds = () if keys %kinds > 1000;
    my $kind = $kinds{$path} //= $path =~ s/[[:xdigit:]]*\d[[:xdigit:]]*//gr;
    return delete $second_nanos{$kind} if $second_nanos{$kind};
    return 0 if $now < $next_pair{$kind} || $now + $BURST_NANOS < $paid_until;
    %next_pair = %second_nanos = () if keys %next_pair > 1000;
    my $nanos = $second_nanos{$kind} = $SLOW_NANOS[$pairs++ % @SLOW_NANOS];
    $next_pair{$kind} = $now + 4 * $nanos * $SLOW_ONE_IN;
    $paid_until = ($paid_until > $now ? $paid_until : $now) + 2 * $nanos * $SLOW_ONE_IN;
    return $nanos;
}

# A sync is reported at its end, with the time of its start. The sync of a killed thread never ends.
sub end_syncs {
    my ($listener, $until) = @_;
    while (@slow && $slow[0][0] <= $until) {
        my (undef, $began, $response, @ended) = @{shift @slow};
        syscall($IOCTL, $listener, $ID_VALID, $response) == 0 or next;
        report(@$_, began => $began) for @ended;
        syscall $IOCTL, $listener, $SEND, $response;
    }
    return;
}

sub begin_syncs {
    my ($response) = @_;
    my $now = now();
    # A failed sync must not discard the pages that an earlier sync is about to save.
    my $end = $syncs[0][0] eq 'FAILED_SYNC' && @slow ? $slow[-1][0] + 1
        : $syncs[0][0] eq 'FAILED_SYNC' ? $now : $now + sync_nanos($syncs[0][2], $now);
    @slow = sort { $a->[0] <=> $b->[0] } @slow, [$end, $now, $response, splice @syncs];
    return;
}

# From now on a path means what it means to the process, so no link leads the recorder out of a container.
sub enter_mounts {
    my ($pid) = @_;
    open my $namespace, '<', "$PROC/$pid/ns/mnt" or exit;    # it was killed meanwhile
    return if (stat $namespace)[1] == (stat "$PROC/self/ns/mnt")[1];
    opendir my $proc, $PROC or die "/proc: $!\n";
    syscall($SETNS, fileno $namespace, 0) == 0 or die "setns: $!\n";
    chdir $proc or die "/proc: $!\n";
    return;
}

sub children {
    open my $list, '<', "$PROC/$_[0]/task/$_[0]/children" or return;
    return split ' ', <$list>;
}

# The starter is the node's first process, or the child of a container's init.
sub take_listener {
    my ($first) = @_;
    while (!select(my $input = "\1", undef, undef, 0.002) || sysread STDIN, my $line, $PAGE) {
        for my $pid ($first, children($first)) {
            opendir my $fds, "$PROC/$pid/fd" or next;
            my ($fd) = grep { readlink("$PROC/$pid/fd/$_") =~ /seccomp notify/ } readdir $fds or next;
            my $listener = syscall $PIDFD_GETFD, syscall($PIDFD_OPEN, 0 + $pid, 0), 0 + $fd, 0;
            die "pidfd_getfd: $!\n" if $listener < 0 && ($! == 1 || $! == $ENOSYS);
            next if $listener < 0;    # it was killed meanwhile
            enter_mounts($pid);
            return $listener;
        }
    }
    exit;
}

if (!defined $root) {
    print join ',', @watched, map { join ':', @$_[$column, 3 .. $#$_] } @CALLS;
    exit;
}
$0 = 'minos-disk-recorder';
chdir '/proc' or die "/proc: $!\n";
$SIG{INT} = $SIG{HUP} = $SIG{TERM} = $SIG{QUIT} = 'IGNORE';
(my $pid, $slows_syncs) = split ' ', <STDIN> // exit;
my $listener = take_listener($pid);
syscall $IOCTL, $listener, $SET_FLAGS, 1;    # Linux 6.6 then switches to this process without the scheduler
my $polled = pack '(l s s)2', $listener, 1, 0, 0, 1, 0;
my $only_a_call = pack '(l s s)2', $listener, 1, 1, 0, 1, 0;
my %may_write_socket = map { $_ => 1 } @WRITES;
my ($timeout, $request, $id, $number, $fd, $result, $response);
while (1) {
    $timeout = 0;
    if (@slow) {
        my $now = now();
        end_syncs($listener, $now) if $now >= $powerless;
        my $nanos = ($now < $powerless ? $powerless : @slow ? $slow[0][0] : $now) - $now;
        $timeout = pack 'q2', $nanos / 1e9, $nanos % 1_000_000_000 if @slow;
    }
    syscall($PPOLL, $polled, 2, $timeout, 0, 0) > 0 or next;
    if ($polled ne $only_a_call) {
        my ($calls, $input) = unpack '(x6 s)2', $polled;
        last if $calls & 0x10;    # POLLHUP
        if ($input) {
            sysread STDIN, my $line, $PAGE or last;
            end_syncs($listener, $WHOLE) if $line =~ /pass/;
            $powerless = now() + $POWERLESS_NANOS;
            next;
        }
    }
    $request = "\0" x 80;
    syscall $IOCTL, $listener, $RECEIVE, $request and next;    # a signal has interrupted the call
    ($id, $thread, $number, $fd) = unpack 'Q L x4 l x12 l', $request;
    # Most calls write to a socket or a pipe, which the filter cannot tell from a file. Their links are no paths.
    if ($may_write_socket{$number} && ($fd_directories{$thread} || open_fd_directory())) {
        if (syscall($READLINKAT, fileno $fd_directories{$thread}, "$fd", $letter, 1) < 0) {
            delete $fd_directories{$thread};    # It may be that of an earlier thread with this id.
        } elsif ($letter ne '/') {
            syscall $IOCTL, $listener, $SEND, $response = pack 'Q x12 L', $id, 1;
            next;
        }
    }
    my @arguments = unpack 'x32 q6', $request;
    watch_call($thread, $number, @arguments) if $is_watched{$number};
    my ($argument, $bits) = @{$selectors{$number} // [0, 0]};
    ($result) = $handlers{$number} && (!$bits || $arguments[$argument] & $bits) ? $handlers{$number}->(@arguments) : ();
    $response = pack 'Q q l L', $id, !defined $result ? (0, 0, 1) : $result < 0 ? (0, $result, 0) : ($result, 0, 0);
    @syncs ? begin_syncs($response) : syscall $IOCTL, $listener, $SEND, $response;
}
report_creations();
print_batch();
