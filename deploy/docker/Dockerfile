# Runs any of Coffer's processes. Build it where the release archive is:
#     tar -xzf coffer-release.tar.gz coffer/docker
#     docker build -t coffer -f coffer/docker/Dockerfile .
# With an archive for another processor, BASE names this Debian for that processor. Nothing runs in it, so the build needs no emulator.
ARG BASE=debian:trixie-slim

FROM debian:trixie-slim AS user
# Volumes take their owner and mode from these directories. Any other user id is in the group root unless it is given another.
RUN groupadd --system --gid 990 coffer \
    && useradd --system --uid 990 --gid coffer --home-dir /data --shell /usr/sbin/nologin coffer \
    && mkdir -p /files/etc /files/data /files/state /files/tokens \
    && cp -a /etc/passwd /etc/group /etc/shadow /etc/gshadow /files/etc \
    && chown coffer:root /files/data /files/state /files/tokens \
    && chmod 775 /files/data /files/state /files/tokens

FROM $BASE
COPY --from=user /files /
ADD coffer-release.tar.gz /opt/

LABEL org.opencontainers.image.title="Coffer" \
      org.opencontainers.image.description="An on-premise object store with the Amazon S3 API" \
      org.opencontainers.image.version="${project.version}" \
      org.opencontainers.image.licenses="Apache-2.0"

ENV PATH=/opt/coffer/bin:/opt/coffer/docker:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# The server notes its addresses here for the health check. This directory is writable even with a read-only root file system.
ENV COFFER_STATUS_FILE=/dev/shm/coffer.status
# A single node with several drives keeps a share of its key here if a volume of another drive is mounted.
ENV XDG_STATE_HOME=/state
# A number, so that Kubernetes can verify that it is not root.
USER 990:990
WORKDIR /data
VOLUME ["/data"]
STOPSIGNAL SIGTERM
# S3, the console with the admin API, and the ports of metaservers and dataservers: docs/deploy/ports.md
EXPOSE 9000 9001 9100 9101 9102 9200 9202
HEALTHCHECK --interval=30s --timeout=20s --start-period=5m CMD ["healthy"]

ENTRYPOINT ["/opt/coffer/bin/coffer"]
CMD ["server", "/data/store", "--s3", "0.0.0.0:9000", "--admin", "0.0.0.0:9001"]
