# From the top of the repository: ./minos campaign examples/maelstrom/suite.yaml --out counter
scenarios: [kills, pauses]
targets: ["maelstrom:examples/maelstrom/counter.yaml"]
seeds: 1..2
duration: 10s
