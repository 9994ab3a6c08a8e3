# Runs any of Coffer's processes. Build it where the release archive is:
#     tar -xzf coffer-release.tar.gz coffer/docker
#     docker build -t coffer -f coffer/docker/Dockerfile .
FROM debian:trixie-slim

ADD coffer-release.tar.gz /opt/
# Volumes take their owner and mode from these directories. Any other user id is in the group root unless it is given another.
RUN groupadd --system --gid 990 coffer \
    && useradd --system --uid 990 --gid coffer --home-dir /data --shell /usr/sbin/nologin coffer \
    && mkdir -p /data /tokens \
    && chown coffer:root /data /tokens \
    && chmod 775 /data /tokens

ENV PATH=/opt/coffer/bin:/opt/coffer/docker:/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin
# A number, so that Kubernetes can verify that it is not root.
USER 990:990
WORKDIR /data
VOLUME ["/data"]
STOPSIGNAL SIGTERM

ENTRYPOINT ["/opt/coffer/bin/coffer"]
CMD ["server", "/data/store", "--s3", "0.0.0.0:9000", "--admin", "0.0.0.0:9001"]
