# Carries messages, one a line, between Minos's clients and an adapter that is itself the node.
# With HOST:PORT and a command, it becomes that command, and a child serves its input and output at the address.
# With HOST:PORT alone, it connects its own input and output to that address.
use strict;
use Fcntl qw(F_SETFD);
use IO::Select;
use IO::Socket::INET;
use Socket qw(IPPROTO_TCP TCP_NODELAY);

my ($address, @command) = @ARGV;
my ($listener, $requests, $responses, %unread, %unsent, %client);
if (@command) {
    $listener = IO::Socket::INET->new(LocalAddr => $address, Listen => 256, ReuseAddr => 1) or die "$address: $!\n";
    pipe(my $input, $requests) and pipe($responses, my $output) or die "pipe: $!\n";
    if (fork // die "fork: $!\n") {
        # Minos may end the relay first. The adapter keeps the relay's ends of both pipes open, because it would
        # otherwise fail on a closed pipe just before its own end, and its log would show a crash.
        fcntl $_, F_SETFD, 0 or die "fcntl: $!\n" for $requests, $responses;
        open(STDIN, '<&', $input) and open(STDOUT, '>&', $output) and exec @command;
        die "cannot run $command[0]: $!\n";
    }
    close $input;
    close $output;
} else {
    $requests = $responses = IO::Socket::INET->new($address) or die "$address: $!\n";
}
local $SIG{PIPE} = 'IGNORE';
$requests->blocking(0);
my ($readers, $writers) = (IO::Select->new($responses, $listener // \*STDIN), IO::Select->new);

# A response goes to the client that it names. Any other line goes to all, so that Minos reports it.
sub receivers {
    my ($from, $line) = @_;
    if ($from != $responses) {
        $client{$1} = $from if $line =~ /"src":"(c\d+)"/;
        return $requests;
    }
    return \*STDOUT if !$listener;
    return $line =~ /"dest"\s*:\s*"(c\d+)"/ ? $client{$1} // () : values %client;
}

sub receive {
    my ($from) = @_;
    if (!sysread $from, $unread{$from}, 1 << 16, length($unread{$from} //= '')) {
        exit if $from == $responses || !$listener;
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
        substr $unsent{$to}, 0, syswrite($to, $unsent{$to}) // ($!{EAGAIN} || $!{EINTR} ? 0 : length $unsent{$to}), '';
        $writers->remove($to) if $unsent{$to} eq '';
    }
    for my $from (@$readable) {
        if (!$listener || $from != $listener) {
            receive($from);
        } elsif (my $connection = $listener->accept) {
            $connection->blocking(0);
            $connection->setsockopt(IPPROTO_TCP, TCP_NODELAY, 1);
            $readers->add($connection);
        }
    }
}
