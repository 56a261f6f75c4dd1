# One hub with its bitcoind and PostgreSQL. ops/guide/deploy.md has the steps.
name: hub

services:
  hub:
    build:
      context: ../..
      dockerfile: ops/deploy/Dockerfile
    command: [start, --config, /etc/hub/compose.conf]
    depends_on:
      bitcoind:
        condition: service_started
      postgres:
        condition: service_healthy
    environment:
      HUB_CHAIN_PASSWORD: ${HUB_CHAIN_PASSWORD:?put it into .env}
      HUB_JOURNAL_PASSWORD: ${HUB_JOURNAL_PASSWORD:?put it into .env}
    secrets: [seed-passphrase]
    volumes:
      - hub:/var/lib/hub
      - ./compose.conf:/etc/hub/compose.conf:ro
    ports:
      - "9735:9735"
      - "127.0.0.1:10009:10009"
      - "127.0.0.1:8080:8080"
    healthcheck:
      # The image has no curl.
      test:
        - CMD
        - bash
        - -c
        - exec 3<>/dev/tcp/127.0.0.1/9737 && printf 'GET /readyz HTTP/1.0\r\n\r\n' >&3 && grep -q ' 200 ' <&3
      start_period: 2m
    restart: unless-stopped
    stop_grace_period: 30s
    read_only: true
    # Native libraries are unpacked there.
    tmpfs: ["/tmp:exec"]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    ulimits:
      nofile: 65536
      core: 0

  bitcoind:
    image: bitcoin/bitcoin:29
    command:
      # main, test, testnet4, signet or regtest: the network of "hub init".
      - -chain=${BITCOIN_CHAIN:-regtest}
      - -printtoconsole
      - -rpcport=8332
      # These ports are not published: only the other two containers reach them.
      - -rpcbind=0.0.0.0
      - -rpcallowip=0.0.0.0/0
      - -rpcuser=hub
      - -rpcpassword=${HUB_CHAIN_PASSWORD:?put it into .env}
      - -zmqpubhashblock=tcp://0.0.0.0:28332
      - -zmqpubrawtx=tcp://0.0.0.0:28333
    volumes: ["bitcoind:/home/bitcoin/.bitcoin"]
    restart: unless-stopped
    stop_grace_period: 5m

  postgres:
    image: postgres:17
    environment:
      POSTGRES_DB: hub
      POSTGRES_USER: hub
      POSTGRES_PASSWORD: ${HUB_JOURNAL_PASSWORD:?put it into .env}
    volumes: ["postgres:/var/lib/postgresql/data"]
    healthcheck:
      test: [CMD, pg_isready, --host=127.0.0.1, --username=hub]
      interval: 5s
    restart: unless-stopped

secrets:
  seed-passphrase:
    file: ./seed-passphrase

# "docker compose down --volumes" deletes the seed and the channels.
volumes:
  hub:
  bitcoind:
  postgres:
