# Makes one system call for each line of input, and prints its result or its negative errno.
# Arguments: the architecture, and the directory of the files.
#   write FILE LETTER COUNT   appends the letter so many times
#   fsync FILE                FILE may be the directory, as a dot
#   rename FILE NEW
#   msync FILE SOURCE COUNT   copies so many bytes into a mapping of FILE, and syncs only the first of them
use strict;
$| = 1;

my ($architecture, $directory) = @ARGV;
my ($FSYNC, $MMAP, $PREAD, $MSYNC) = $architecture eq 'amd64' ? (74, 9, 17, 26) : (82, 222, 67, 227);
my ($READ_WRITE, $MAP_SHARED, $MS_SYNC) = (3, 1, 4);
my %files;

sub file {
    my ($name) = @_;
    $files{$name} or open $files{$name}, $name eq '.' ? '<' : '+>>', $name or die "$name: $!\n";
    return $files{$name};
}

sub copy_to_mapping {
    my ($name, $source, $count) = @_;
    open my $target, '+<', $name or return -1;
    my $address = syscall $MMAP, 0, $count, $READ_WRITE, $MAP_SHARED, fileno $target, 0;
    return -1 if $address == -1 || syscall($PREAD, fileno file($source), $address, $count, 0) != $count;
    return syscall $MSYNC, $address, 1, $MS_SYNC;
}

chdir $directory or die "$directory: $!\n";
print "ready\n";
while (my $line = <STDIN>) {
    my ($call, $name, $word, $count) = split ' ', $line;
    my $result = $call eq 'write' ? syswrite(file($name), $word x $count) // -1
        : $call eq 'fsync' ? syscall($FSYNC, fileno file($name))
        : $call eq 'msync' ? copy_to_mapping($name, $word, 0 + $count)
        : rename($name, $word) ? 0 : -1;
    print $result < 0 ? -(0 + $!) : $result, "\n";
}
