settings:
  draw: [{snapshot-seconds: [1, 3, 3600]}]
time: {start: 2s, electionTimeout: 1s}
