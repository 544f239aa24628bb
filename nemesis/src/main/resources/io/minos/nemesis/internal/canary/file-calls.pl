# Makes one system call for each line of input, and prints its result or its negative errno.
# Arguments: the architecture, and the directory of the files.
#   write FILE LETTER COUNT   appends the letter so many times
#   fsync FILE                FILE may be the directory, as a dot
#   rename FILE NEW
use strict;
$| = 1;

my ($architecture, $directory) = @ARGV;
my $FSYNC = $architecture eq 'amd64' ? 74 : 82;
my %files;

sub file {
    my ($name) = @_;
    $files{$name} or open $files{$name}, $name eq '.' ? '<' : '>>', $name or die "$name: $!\n";
    return $files{$name};
}

chdir $directory or die "$directory: $!\n";
print "ready\n";
while (my $line = <STDIN>) {
    my ($call, $name, $word, $count) = split ' ', $line;
    my $result = $call eq 'write' ? syswrite(file($name), $word x $count) // -1
        : $call eq 'fsync' ? syscall($FSYNC, fileno file($name))
        : rename($name, $word) ? 0 : -1;
    print $result < 0 ? -(0 + $!) : $result, "\n";
}
