services:
  db:
    image: redis:7
    healthcheck: {test: "echo no such table; exit 3", interval: 200ms, retries: 2}
  app: {image: "redis:7", depends_on: {db: {condition: service_healthy}}}
