start: go run ./store {name} {host} {port} {peer-port} {primary} {data} # replace it with your store's command
setup: go build -buildvcs=false -o build/adapter ./adapter # runs once, when all nodes listen
adapter: build/adapter {host} {port}
