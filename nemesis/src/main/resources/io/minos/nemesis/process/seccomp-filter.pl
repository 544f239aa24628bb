# Defines install_filter, for the script that follows this one.
use strict;

# Hands calls of this process and its descendants to a listener (seccomp_unotify(2)). Returns its descriptor, or -1.
# A call is NUMBER, or NUMBER:ARGUMENT:BITS if that argument must have one of the bits, or NUMBER:ARGUMENT:BITS:0 if
# it must have none. Of several entries with one number, the first counts.
sub install_filter {
    my ($intel, $flags, @calls) = @_;
    my ($AUDIT_ARCH, $SECCOMP, $PRCTL) = $intel ? (0xc000003e, 317, 157) : (0xc00000b7, 277, 167);
    my ($LOAD, $IF_EQUAL, $IF_BITS, $RETURN) = (0x20, 0x15, 0x45, 0x06);
    my ($ALLOW, $NOTIFY) = ([$RETURN, 0, 0, 0x7fff0000], [$RETURN, 0, 0, 0x7fc00000]);
    my ($SET_MODE_FILTER, $SET_NO_NEW_PRIVS, $EACCES) = (1, 38, 13);
    my ($SPEC_ALLOW, $NEW_LISTENER) = (4, 8);
    my @filter = ([$LOAD, 0, 0, 4], [$IF_EQUAL, 1, 0, $AUDIT_ARCH], $ALLOW, [$LOAD, 0, 0, 0]);
    for (@calls) {
        my ($number, $argument, $bits, $set) = split /:/;
        my @then = !$bits ? $NOTIFY
            : ([$LOAD, 0, 0, 16 + 8 * $argument], [$IF_BITS, $set // 1 ? (0, 1) : (1, 0), $bits], $NOTIFY, $ALLOW);
        push @filter, [$IF_EQUAL, 0, scalar @then, $number], @then;
    }
    my $code = join '', map { pack 'S C C L', @$_ } @filter, $ALLOW;
    my $program = pack 'S x6 P', @filter + 1, $code;
    $flags |= $SPEC_ALLOW | $NEW_LISTENER;
    my $listener = syscall $SECCOMP, $SET_MODE_FILTER, $flags, $program;
    return $listener if $listener >= 0 || $! != $EACCES;
    syscall $PRCTL, $SET_NO_NEW_PRIVS, 1, 0, 0, 0;
    return syscall $SECCOMP, $SET_MODE_FILTER, $flags, $program;
}
