# adapter.pl HOST PORT [TYPE]: the plain store speaks the adapter protocol itself, so this only relays lines.
# With TYPE, it sends one request of that type.
use strict;
use warnings;
use Socket qw(AF_INET SOCK_STREAM IPPROTO_TCP TCP_NODELAY inet_aton pack_sockaddr_in);

my ($host, $port, $command) = @ARGV;
local $SIG{PIPE} = 'IGNORE';
local $| = 1;
my $node;

sub connected {
    if ($node) {    # A node sends nothing unasked, so a readable connection has been closed.
        vec(my $readable = '', fileno $node, 1) = 1;
        return 1 if !select $readable, undef, undef, 0;
    }
    socket $node, AF_INET, SOCK_STREAM, 0 or die "socket: $!\n";
    setsockopt $node, IPPROTO_TCP, TCP_NODELAY, 1;
    return connect $node, pack_sockaddr_in($port, inet_aton($host));
}

sub receive {
    my $line = readline $node;
    return defined $line && $line =~ /\n\z/x ? $line : '';
}

sub call {
    my ($line) = @_;
    return (syswrite($node, $line) // 0) == length $line ? receive() : '';
}

sub respond {
    my ($request, $fields) = @_;
    my ($src, $dest, $id) = map { $request =~ /"$_":\s*("\w+"|\d+)/x } qw(src dest msg_id);
    print qq({"src":$dest,"dest":$src,"body":{$fields,"in_reply_to":$id}}\n);
    undef $node;
    return;
}

if (defined $command) {
    die "$host:$port did not respond\n" if !connected() || !call(qq({"body":{"type":"$command"}}\n));
    exit;
}
while (my $request = readline *STDIN) {
    my ($type) = $request =~ /"type":\s*"(\w+)"/x;
    if ($type eq 'init') {
        respond($request, '"type":"init_ok"');
    } elsif (!connected()) {
        respond($request, '"type":"error","code":11,"text":"cannot connect"');
    } elsif (my $response = call($request)) {
        print $response;
        next if $type ne 'watch';
        while (my $event = receive()) {
            print $event if $event ne "{}\n";    # a heartbeat
        }
        exit;
    } else {
        respond($request, '"type":"error","code":13,"text":"the connection broke"');
    }
}
