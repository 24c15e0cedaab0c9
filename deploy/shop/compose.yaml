# A shop's wallet service without a stored ledger, with its checkout pages behind a TLS proxy.
# docs/wallet-service/shop.md builds the image, and creates .env and the passphrase file.
# To change a setting that is marked as optional, run: save NAME VALUE && docker compose up --detach --wait
name: mobilecoin-shop

services:
  wallet:
    image: mobilecoin-ts:0.14.0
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
      # A transaction spends at most 16 outputs, so a larger refund is rejected until the service has merged them.
      # A refund of up to a million MOB or eUSD starts the merges that it needs, for at most 0.08 MOB or 0.512 eUSD a day.
      - --merge=0:1000000000000000000:80000000000
      - --merge=1:1000000000000:512000
    environment:
      MC_API_KEY: ${ADMIN_KEY:?set it in .env}
      MC_WALLET_DB: /var/lib/mobilecoin/wallet
      # The service verifies blocks, so that Fog's operator cannot invent a payment.
      # Without this variable, naming archives would make the service store a ledger.
      MC_VERIFY_BLOCKS: "true"
      # ARCHIVES (optional): the URLs from which to download blocks, separated by commas.
      # The default is the network's published archives.
      MC_TX_SOURCE_URL: ${ARCHIVES:-}
      # WEB_WALLET_URL (optional): a web wallet that your customers use, such as a gateway's.
      # It adds "Pay with web wallet" to the checkout pages, which otherwise show only QR codes.
      MC_CHECKOUT_WALLET_URL: ${WEB_WALLET_URL:-}
      # MOVE_BUDGETS (optional): each token's daily fee budget for moving invoice funds, in smallest units, such as
      # 0:80000000000,1:512000. The default is 200 minimum fees, which is 0.08 MOB and 0.512 eUSD.
      MC_MOVE_INVOICE_FUNDS: ${MOVE_BUDGETS:-}
      # MOVE_AFTER (optional): the seconds for which a payment waits for others to share the fee of its move.
      MC_MOVE_INVOICE_FUNDS_AFTER: ${MOVE_AFTER:-600}
      # NO_MOVES (optional): true turns moves off, as a recovery requires.
      MC_NO_MOVE_INVOICE_FUNDS: ${NO_MOVES:-false}
    ports:
      # API_PORT (optional): the API's port on this server.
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
  # Compose mounts this file with the owner and mode that it has on the host. The mode is 644 so that the
  # container's user can read it, while the private directory excludes other users.
  passphrase: { file: ./passphrase }

volumes:
  wallet:
  certificates:
