# Makes system calls that Java lacks. Each line of input gets a number as its answer, or -1. It ends with its input.
#   inode LOCAL-PORT REMOTE-PORT LOCAL-HEX REMOTE-HEX   a TCP socket's inode, or 0 if no process holds it (sock_diag(7))
#   kill SIGNAL PID...                                  how many processes got the signal
use strict;
my ($AF_INET, $AF_INET6, $AF_NETLINK, $SOCK_DGRAM, $NETLINK_SOCK_DIAG) = (2, 10, 16, 2, 4);
my ($SOCK_DIAG_BY_FAMILY, $NLM_F_REQUEST, $IPPROTO_TCP, $ANY, $MSG_DONTWAIT) = (20, 1, 6, 0xffffffff, 0x40);

# The request is a struct nlmsghdr and a struct inet_diag_req_v2. The reply has a struct inet_diag_msg.
sub inode {
    my @ends = @_;
    my $request = pack 'C C x2 L n n H32 H32 x4 L L', length $ends[2] == 8 ? $AF_INET : $AF_INET6, $IPPROTO_TCP, $ANY,
        @ends, $ANY, $ANY;
    socket my $kernel, $AF_NETLINK, $SOCK_DGRAM, $NETLINK_SOCK_DIAG or return -1;
    syswrite $kernel, pack('L S S x8', 16 + length $request, $SOCK_DIAG_BY_FAMILY, $NLM_F_REQUEST) . $request;
    recv $kernel, my $reply, 4096, $MSG_DONTWAIT;
    return length $reply >= 88 && unpack('x4 S', $reply) == $SOCK_DIAG_BY_FAMILY ? unpack('x84 L', $reply) : -1;
}

$0 = 'minos-system-calls';
while (my $line = <STDIN>) {
    my ($call, @arguments) = split ' ', $line;
    syswrite STDOUT, ($call eq 'kill' ? kill @arguments : inode(@arguments)) . "\n";
}
