# The entrypoint's temporary server answers pg_isready on its socket, so only the interval keeps the job from it.
services:
  db:
    image: postgres:15
    environment: {POSTGRES_PASSWORD: for-this-test, POSTGRES_DB: app}
    healthcheck: {test: pg_isready -U postgres, interval: 10s, retries: 5}
  migrate:
    image: postgres:15
    command: psql -h db -U postgres -tAc "SELECT 'saw database ' || current_database()" app
    environment: {PGPASSWORD: for-this-test}
    depends_on: {db: {condition: service_healthy}}
  app:
    image: redis:7
    depends_on: {migrate: {condition: service_completed_successfully}}
