# shellcheck shell=sh
command -v nft >/dev/null || { echo 'needs nft: apt install nftables'; exit 0; }
nft list tables >/dev/null 2>&1 || echo 'needs root, who may change the packet filter'
