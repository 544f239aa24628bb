# Carries messages, one a line, between Minos's clients and an adapter that is itself the node.
# It takes HOST:PORT and a command. It becomes that command, and a child serves its input and output at the address.
use strict;
use Fcntl qw(F_SETFD F_SETFL O_NONBLOCK);
use IO::Select;
use Socket qw(AF_INET IPPROTO_TCP SOCK_STREAM SOL_SOCKET SO_REUSEADDR TCP_NODELAY inet_aton pack_sockaddr_in);

my ($address, @command) = @ARGV;
my ($host, $port) = split /:/, $address;
my ($listener, $requests, $responses, $input, $output, %unread, %unsent, %client);
my $EAGAIN = 11;
socket($listener, AF_INET, SOCK_STREAM, 0) and setsockopt($listener, SOL_SOCKET, SO_REUSEADDR, 1)
    and bind($listener, pack_sockaddr_in($port, inet_aton($host))) and listen($listener, 256) or die "$address: $!\n";
pipe($input, $requests) and pipe($responses, $output) or die "pipe: $!\n";
if (fork // die "fork: $!\n") {
    # Minos may end the relay first. The adapter keeps the relay's ends of both pipes open, because it would
    # otherwise fail on a closed pipe just before its own end, and its log would show a crash.
    fcntl $_, F_SETFD, 0 or die "fcntl: $!\n" for $requests, $responses;
    open(STDIN, '<&', $input) and open(STDOUT, '>&', $output) and exec @command;
    die "cannot run $command[0]: $!\n";
}
$0 = 'minos-relay';
close $input;
close $output;
local $SIG{PIPE} = 'IGNORE';
fcntl $requests, F_SETFL, O_NONBLOCK;
my ($readers, $writers) = (IO::Select->new($responses, $listener), IO::Select->new);

# A response goes to the client that it names. Any other line goes to all, so that Minos reports it.
sub receivers {
    my ($from, $line) = @_;
    if ($from != $responses) {
        $client{$1} = $from if $line =~ /"src":"(c\d+)"/;
        return $requests;
    }
    return $line =~ /"dest"\s*:\s*"(c\d+)"/ ? $client{$1} // () : values %client;
}

sub receive {
    my ($from) = @_;
    if (!sysread $from, $unread{$from}, 1 << 16, length($unread{$from} //= '')) {
        exit if $from == $responses;
        $_->remove($from) for $readers, $writers;
        delete $_->{$from} for \%unread, \%unsent;
        delete @client{grep { $client{$_} == $from } keys %client};
        return;
    }
    for my $line (split /^/, substr $unread{$from}, 0, rindex($unread{$from}, "\n") + 1, '') {
        for my $to (receivers($from, $line)) {
            $unsent{$to} .= $line;
            $writers->add($to);
        }
    }
    return;
}

# No write to the adapter or to a socket blocks, so a stalled client delays no other.
while (1) {
    my ($readable, $writable) = IO::Select->select($readers, $writers, undef) or next;
    for my $to (@$writable) {
        substr $unsent{$to}, 0, syswrite($to, $unsent{$to}) // ($! == $EAGAIN ? 0 : length $unsent{$to}), '';
        $writers->remove($to) if $unsent{$to} eq '';
    }
    for my $from (@$readable) {
        if ($from != $listener) {
            receive($from);
        } elsif (accept my $connection, $listener) {
            fcntl $connection, F_SETFL, O_NONBLOCK;
            setsockopt $connection, IPPROTO_TCP, TCP_NODELAY, 1;
            $readers->add($connection);
        }
    }
}
