# shellcheck shell=sh
# Arguments: the node's directory, its program, the address (or nothing), and how Minos itself is connected by ssh,
# which a host that is this machine inherits. Prints the address.
command -v setsid >/dev/null || { echo 'there is no setsid: apt install util-linux'; exit 1; }
command -v "$2" >/dev/null || { echo "there is no $2: the program must be at the same path on each host"; exit 1; }
mkdir -p "$1/data" || exit 1
address=$3
# shellcheck disable=SC2086 # The fields become the arguments.
[ -n "$address" ] || [ "$SSH_CONNECTION" = "$4" ] || address=$(set -- $SSH_CONNECTION; echo "$3")
[ -n "$address" ] || address=$(hostname -I 2>/dev/null || hostname -i)
echo "address ${address%% *}"
