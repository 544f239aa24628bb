# Minos as an image, with all that its faults need; see docs/image.md. The context is a clone of Minos:
#   docker build -t minos -f examples/Dockerfile .
# A directory with the .deb of Minos is a context too, and then nothing is compiled.
# The base must have the packages of Debian 13.
ARG BASE=debian:13-slim
ARG BUILDER=maven:3.10-eclipse-temurin-25

FROM $BUILDER AS package
WORKDIR /context
COPY . .
RUN mkdir -p /package \
 && if [ -f pom.xml ]; then ./minos package && cd scenarios/distribution/target; fi \
 && mv minos_*_all.deb /package

FROM $BASE
ARG JAVA="openjdk-25-jre-headless"
ARG FAULT_TOOLS="dnsmasq-base e2fsprogs iproute2 nftables perl procps strace xfsprogs"
ARG CONTAINER_TOOLS="docker.io docker-cli docker-buildx docker-compose kubectl tini"
ARG CLIENT_TOOLS="ca-certificates curl openssh-client python3"
# Slim images lack a directory in which Java's package makes links.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install --yes --no-install-recommends \
      $JAVA $FAULT_TOOLS $CONTAINER_TOOLS $CLIENT_TOOLS \
 && apt-get clean \
 && rm -rf /var/lib/apt/lists/*

# Each container would otherwise make the reference node's class-data archive anew.
ENV LANG=C.UTF-8 XDG_CACHE_HOME=/var/cache
RUN --mount=type=bind,from=package,source=/package,target=/mnt dpkg --install /mnt/minos_*_all.deb \
 && install -m 755 /usr/share/minos/lib/image/* /usr/local/bin \
 && minos node --help >/dev/null

WORKDIR /work
# An engine cannot keep its layers in a layer of another one.
VOLUME /var/lib/docker
ENTRYPOINT ["tini", "-s", "-g", "--", "minos-entrypoint"]
CMD ["help"]
