# In the unpacked distribution:  docker build -f ops/deploy/Dockerfile -t hub .
FROM debian:12-slim

RUN useradd --uid 10001 --user-group --home-dir /var/lib/hub --no-create-home hub \
    && install -d -o hub -g hub -m 750 /var/lib/hub

# By name, so that a data folder beside them never gets into an image.
COPY bin /opt/hub/bin
COPY runtime /opt/hub/runtime
COPY lib /opt/hub/lib
COPY licenses /opt/hub/licenses
COPY LICENSE bom.cdx.json reference.conf *.aot /opt/hub/

ENV PATH=/opt/hub/bin:$PATH HUB_DATA_FOLDER=/var/lib/hub HUB_JAVA_OPTS=-Xmx2g
USER 10001:10001
WORKDIR /var/lib/hub
VOLUME /var/lib/hub
# Peers, gRPC, REST, probes, the other processes.
EXPOSE 9735 10009 8080 9737 25520

ENTRYPOINT ["hub"]
CMD ["start", "--config", "/var/lib/hub/node.conf"]
