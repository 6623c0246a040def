# A drop-in replacement for the official ZooKeeper image, with the same user, directories, ports and variables.
#   mvn package -DskipTests -pl dist -am
#   docker build -f dist/container/Dockerfile -t matriarch dist
# BASE is any Java runtime 25 or later on Debian or Ubuntu.
ARG BASE=eclipse-temurin:25-jre
FROM ${BASE}

# Health checks and wrapper scripts for the official image use these programs. A base that has them needs no package repository.
RUN set -eu; \
    if ! { command -v nc && command -v wget && command -v gosu; }; then \
        apt-get update; \
        DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends netcat-openbsd wget gosu; \
        apt-get clean; \
        rm -rf /var/lib/apt/lists/*; \
    fi

# Recent Ubuntu images already have a user with uid 1000.
RUN set -eu; \
    group=$(getent group 1000 | cut -d: -f1); \
    user=$(getent passwd 1000 | cut -d: -f1); \
    if [ -n "$group" ]; then groupmod --new-name zookeeper "$group"; else groupadd --gid 1000 zookeeper; fi; \
    if [ -n "$user" ]; then usermod --login zookeeper "$user"; else useradd --uid 1000 --gid 1000 --no-create-home zookeeper; fi; \
    install -d -o zookeeper -g zookeeper /conf /data /datalog /logs

ADD target/matriarch-*.tar.gz /opt/
# The class archive halves the startup time. Create it after every step that changes the Java runtime or the jar. Some JVMs
# cannot write one, which is no error as long as they can run Matriarch.
RUN set -eu; \
    set -- /opt/matriarch-*; \
    [ $# = 1 ] || { echo "dist/target has more than one tarball: $*" >&2; exit 1; }; \
    ln -s "$1" /opt/matriarch; \
    /opt/matriarch/bin/matriarch --version; \
    /opt/matriarch/bin/matriarch prepare || echo "continuing without a class archive; servers will start more slowly" >&2

COPY container/docker-entrypoint.sh /
COPY container/serves container/may-join container/may-stop container/statefulset.bash /usr/local/bin/
RUN ln -s /docker-entrypoint.sh /usr/local/bin/

ENV PATH=$PATH:/opt/matriarch/bin \
    ZOOCFGDIR=/conf ZOO_CONF_DIR=/conf ZOO_DATA_DIR=/data ZOO_DATA_LOG_DIR=/datalog ZOO_LOG_DIR=/logs \
    ZOO_TICK_TIME=2000 ZOO_INIT_LIMIT=5 ZOO_SYNC_LIMIT=2 ZOO_MAX_CLIENT_CNXNS=60 ZOO_STANDALONE_ENABLED=true \
    ZOO_AUTOPURGE_PURGEINTERVAL=0 ZOO_AUTOPURGE_SNAPRETAINCOUNT=3 ZOO_ADMINSERVER_ENABLED=true
WORKDIR /opt/matriarch
VOLUME ["/data", "/datalog", "/logs"]
EXPOSE 2181 2888 3888 8080
ENTRYPOINT ["/docker-entrypoint.sh"]
CMD ["zkServer.sh", "start-foreground"]
