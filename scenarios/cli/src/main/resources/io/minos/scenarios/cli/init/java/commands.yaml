start: java -XX:TieredStopAtLevel=1 Store.java {name} {host} {port} {peer-port} {primary} {data} # replace it
setup: javac -d build Adapter.java # runs once, when all nodes listen
adapter: java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -cp build Adapter {host} {port}
