start: python3 store.py {name} {host} {port} {peer-port} {primary} {data} # replace it with your store's command
adapter: python3 adapter.py {host} {port}
