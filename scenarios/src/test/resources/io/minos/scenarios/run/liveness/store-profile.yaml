stacks: {signal: USR1}
resources:
  metrics: {send: '{"type": "metrics"}'}
  gauges: [sessions]
  linger: 100ms
