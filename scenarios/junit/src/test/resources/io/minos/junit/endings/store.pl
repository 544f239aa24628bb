# A store of registers that is its own adapter: store.pl DIRECTORY BUG.
# With the bug "early" it invents a value after some requests, and with "restart" after a restart.
use strict;
use warnings;
use IO::Handle;

my ($directory, $bug) = splice @ARGV;
my $EARLY = 60;
my (%values, $requests);
if (open my $old, '<', "$directory/log") {
    while (<$old>) { $values{$1} = $2 if /^(".*")\t(.*);$/ }
    close $old;
}
my $restarted = %values;
open my $log, '>>', "$directory/log" or die "log: $!\n";    ## no critic (RequireBriefOpen)
open my $parent, '<', $directory or die "directory: $!\n";
$parent->sync;
close $parent;
STDOUT->autoflush(1);

sub field {
    my ($line, $name) = @_;
    return $line =~ /"$name":("(?:[^"\\]|\\.)*"|[-\d]+)/ ? $1 : 'null';
}

sub respond {
    my ($line) = @_;
    my ($type, $key) = (field($line, 'type') =~ s/"//gr, field($line, 'key'));
    return '"type":"init_ok"' if $type eq 'init';
    return '"type":"error","code":10' if $type !~ /^(?:read|write|cas)$/ || $key eq 'null';
    return '"type":"error","code":20' if $type ne 'write' && !exists $values{$key};
    my $invents = $bug eq 'early' ? ++$requests > $EARLY : $bug eq 'restart' && $restarted;
    return '"type":"read_ok","value":' . ($invents ? '"invented"' : $values{$key}) if $type eq 'read';
    return '"type":"error","code":22' if $type eq 'cas' && $values{$key} ne field($line, 'from');
    my $value = field($line, $type eq 'cas' ? 'to' : 'value');
    my $entry = "\n$key\t$value;";
    return '"type":"error","code":13' if (syswrite($log, $entry) // 0) != length $entry || !$log->sync;
    $values{$key} = $value;
    return qq("type":"${type}_ok");
}

while (my $line = <>) {
    printf qq({"src":%s,"dest":%s,"body":{%s,"in_reply_to":%s}}\n),
        field($line, 'dest'), field($line, 'src'), respond($line), field($line, 'msg_id');
}
