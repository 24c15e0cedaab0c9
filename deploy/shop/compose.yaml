# A shop's wallet service without a stored ledger, with its checkout pages behind a TLS proxy.
# docs/wallet-service/shop.md builds the image, and creates .env and the passphrase file.
name: mobilecoin-shop

services:
  wallet:
    image: mobilecoin-ts:0.13.0
    # The image is built locally. An image with this name in a registry is not ours.
    pull_policy: never
    command:
      - wallet-service
      - --network=${NETWORK:?set it in .env}
      - --passphrase-file=/run/secrets/passphrase
      - --no-mobilecoind
      # Neither a published port nor the proxy can reach the container's loopback address.
      - --listen-host=0.0.0.0
      - --listen-port=9090
      - --checkout-host=0.0.0.0
      - --checkout-port=9091
      - --checkout-url=https://${CHECKOUT_DOMAIN:?set it in .env}
      - --checkout-name=${SHOP_NAME:?set it in .env}
      # A refund of up to a million MOB or eUSD starts the merges that it needs, for at most 0.08 MOB or 0.512 eUSD a day.
      - --merge=0:1000000000000000000:80000000000
      - --merge=1:1000000000000:512000
    environment:
      MC_API_KEY: ${ADMIN_KEY:?set it in .env}
      MC_WALLET_DB: /var/lib/mobilecoin/wallet
      # Without this variable, naming archives would make the service store a ledger.
      MC_VERIFY_BLOCKS: "true"
      # If it is empty, blocks come from the network's published archives.
      MC_TX_SOURCE_URL: ${ARCHIVES:-}
      # If it is empty, checkout pages do not link to a web wallet.
      MC_CHECKOUT_WALLET_URL: ${WEB_WALLET_URL:-}
      # If it is empty, each token's daily budget is 200 minimum fees.
      MC_MOVE_INVOICE_FUNDS: ${MOVE_BUDGETS:-}
      MC_MOVE_INVOICE_FUNDS_AFTER: ${MOVE_AFTER:-600}
      MC_NO_MOVE_INVOICE_FUNDS: ${NO_MOVES:-false}
    ports:
      # Without 127.0.0.1, Docker would publish the API to the internet, even if ufw blocks the port.
      - 127.0.0.1:${API_PORT:-9090}:9090
    secrets: [passphrase]
    volumes:
      # A new named volume inherits its owner, user 10001, from this directory of the image.
      - wallet:/var/lib/mobilecoin
    # The image's own health check supports only gRPC servers.
    healthcheck:
      test:
        - CMD
        - node
        - --eval
        - 'fetch("http://127.0.0.1:9090/ready").then(({ ok }) => process.exit(ok ? 0 : 1))'
      interval: 10s
      timeout: 10s
      start_period: 5m
    read_only: true
    tmpfs: [/tmp]
    cap_drop: [ALL]
    security_opt: ["no-new-privileges:true"]
    init: true
    stop_grace_period: 1m
    restart: unless-stopped
    # Unlike the default driver, this one rotates its files.
    logging: { driver: local }

  proxy:
    image: docker.io/library/caddy:2.11
    environment:
      CHECKOUT_DOMAIN: ${CHECKOUT_DOMAIN:?set it in .env}
    ports: ["80:80", "443:443"]
    volumes:
      - ./Caddyfile:/etc/caddy/Caddyfile:ro
      - certificates:/data
    security_opt: ["no-new-privileges:true"]
    restart: unless-stopped
    logging: { driver: local }

secrets:
  # Compose mounts this file with the owner and mode that it has on the host.
  passphrase: { file: ./passphrase }

volumes:
  wallet:
  certificates:
