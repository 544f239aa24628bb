# Defines watch_files and watch_call, by which the script that follows this one reports the files that a node uses.
# A process tree can have only one seccomp listener, which is that of reaper.pl or that of disk-recorder.pl.
# FileWatch.java describes the records. Each is reported once, before the kernel executes the call.
use strict;

my ($CWD, $EMPTY_PATH, $PAGE, $EPERM, $ENOSYS, $AF_NETLINK) = (-100, 0x1000, 4096, 1, 38, 16);
my ($O_WRONLY, $O_RDWR, $O_CREAT, $O_TRUNC, $O_PATH) = (1, 2, 0x40, 0x200, 0x200000);
my ($VM_READV, $report, $UNWATCHED, $caller, %handlers, %reported);
my %examined;    # by thread, the path that it examined in its last call, or before the opens that followed

# For each call: its numbers on x86-64 and AArch64, its handler, and the argument that may have AT_EMPTY_PATH.
my @CALLS = (
    [2, -1, sub { note_open($CWD, @_) }], [257, 56, \&note_open],
    [437, 437, sub { note_open(@_[0, 1], unpack 'Q', text_at($_[2])) }],                          # openat2
    [59, 221, sub { note_file('x', $CWD, @_) }], [322, 281, sub { note_file('x', @_) }],          # execve
    # stat, lstat, access, readlink and chdir, and their forms with a directory
    (map { [@$_, sub { note_file('s', $CWD, @_) }] } [4, -1], [6, -1], [21, -1], [89, -1], [80, 49]),
    (map { [@$_[0, 1], sub { note_file('s', @_) }, $_->[2]] } [262, 79, 3], [332, 291, 2], [269, 48], [439, 439],
        [267, 78]),
    [78, -1, \&note_listing], [217, 61, \&note_listing],                                          # getdents
    # creat, truncate, mkdir, unlink, symlink and link
    (map { [@$_, sub { note_file('w', $CWD, @_) }] } [85, -1], [76, 45], [83, -1], [87, -1]),
    (map { [@$_, sub { note_file('w', @_) }] } [258, 34], [263, 35]),
    (map { [@$_, sub { note_file('w', $CWD, $_[1]) }] } [88, -1], [86, -1]),
    [266, 36, sub { note_file('w', @_[1, 2]) }], [265, 37, sub { note_file('w', @_[2, 3]) }],
    [82, -1, sub { note_rename($CWD, $_[0], $CWD, $_[1]) }], [264, 38, \&note_rename], [316, 276, \&note_rename],
    [49, 200, sub { note('b', program()) if unpack('S', text_at($_[1])) != $AF_NETLINK }]);       # bind
my $IO_URING_SETUP = 425;

# Returns the calls to filter. The directories that are not watched come as one text, a line each.
sub watch_files {
    (my $intel, $report, my $unwatched) = @_;
    $VM_READV = $intel ? 310 : 270;
    $UNWATCHED = join '|', '/proc|/sys|/dev(?!/shm/)', map { quotemeta } split /\n/, $unwatched;
    my $column = $intel ? 0 : 1;
    my @calls = grep { $_->[$column] >= 0 } @CALLS;
    %handlers = map { $_->[$column] => $_->[2] } @calls;
    return $IO_URING_SETUP, map { $_->[3] ? "$_->[$column]:$_->[3]:$EMPTY_PATH:0" : $_->[$column] } @calls;
}

# Takes the thread, the number and the arguments of a call. Returns the error with which it must fail, or 0.
sub watch_call {
    ($caller, my $number, my @arguments) = @_;
    if ($number == $IO_URING_SETUP) {
        return $ENOSYS if program() =~ m{/node(?:js)?\z};    # Node.js then makes the usual calls, as under Docker.
        note('?', 'it uses io_uring');
    }
    $handlers{$number}->(@arguments) if $handlers{$number};
    return 0;
}

sub program { readlink "/proc/$caller/exe" }

sub note {
    my ($kind, $text) = @_;
    %reported = %examined = () if keys %reported > 100_000 || keys %examined > 10_000;
    return if $reported{"$kind$text"}++;
    $report->($kind, $text);
    return 1;
}

# The memory is read in two parts, because the page after a text may not be mapped.
sub text_at {
    my ($address) = @_;
    my $first = $PAGE - $address % $PAGE;
    my $bytes = "\0" x $PAGE;
    my $local = pack 'P Q', $bytes, $PAGE;
    my $remote = pack 'Q4', $address, $first, $address + $first, $PAGE - $first;
    if (syscall($VM_READV, 0 + $caller, $local, 1, $remote, 2, 0) < 0 && ($! == $EPERM || $! == $ENOSYS)) {
        note('?', 'Minos may not read the memory of its processes');
    }
    return $bytes;
}

sub note_file {
    my ($kind, $directory, $address) = @_;
    my $path = unpack 'Z*', text_at($address);
    return if $path eq '' && $kind ne 'x';
    if ($path !~ m{^/}) {
        $directory = unpack 'l', pack 'q', $directory;
        my $base = readlink "/proc/$caller/" . ($directory == $CWD ? 'cwd' : "fd/$directory") or return;
        $path = "$base/$path";
    }
    $examined{$caller} = $kind eq 's' ? $path : '' if $kind ne 'r' || $examined{$caller} ne $path;
    return if $path =~ m{^(?:$UNWATCHED)(?:/|\z)}o && $kind ne 'x' && index($path, '/../') < 0;
    return if !note($kind, $path) || $kind !~ /[rx]/;
    my @theirs = (stat "/proc/$caller/root$path")[0, 1];
    note('f', $path) if -f _ && "@theirs" ne join ' ', (stat $path)[0, 1];
    return;
}

sub note_open {
    my ($directory, $address, $flags) = @_;
    return note_file('s', $directory, $address) if $flags & $O_PATH;
    note_file('w', $directory, $address) if $flags & ($O_WRONLY | $O_RDWR | $O_CREAT | $O_TRUNC);
    note_file('r', $directory, $address) if !($flags & ($O_WRONLY | $O_TRUNC));
    return;
}

sub note_rename {
    note_file('n', @_[0, 1]);
    note_file('n', @_[2, 3]);
    return;
}

sub note_listing {
    my $path = readlink "/proc/$caller/fd/" . ($_[0] & 0xffffffff) or return;
    note($examined{$caller} ? 'p' : 'l', $path) if $path !~ m{^(?:$UNWATCHED)(?:/|\z)}o;
    return;
}
