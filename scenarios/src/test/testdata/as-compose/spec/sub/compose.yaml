services:
  sub:
    image: localhost/shell
    user: "65534"
    secrets: [inner]
    command: [busybox, stat, -c, "saw included secret: %s bytes, mode %a, owner %u", /run/secrets/inner]
secrets:
  inner: {environment: INNER}
