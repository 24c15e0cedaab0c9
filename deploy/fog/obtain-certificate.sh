#!/bin/sh
# Obtains a certificate for DOMAIN from Let's Encrypt, and makes Certbot copy it to /etc/mobilecoin/tls after each renewal.
# Run it as root, once HAProxy forwards the challenges to ADDRESS. See docs/operators/fog-go-live.md.
# With two DNS records, a request can fail while one machine is down. Certbot repeats a failed renewal automatically.
set -eu
install="install -o mobilecoin -m 600 -t /etc/mobilecoin/tls /etc/letsencrypt/live/${DOMAIN:?}/*.pem"
log=/var/log/letsencrypt/letsencrypt.log

if ! certbot certonly --non-interactive --agree-tos --register-unsafely-without-email --keep-until-expiring --standalone \
  -d "$DOMAIN" --http-01-address "${ADDRESS:?}" --http-01-port 8402 --deploy-hook "$install"; then
  # Certbot 2.1.0 reports a rejected order as an AttributeError. Only its log has the reason, after those of earlier runs.
  tac $log | sed '/certbot version:/q' | tac | grep -E 'urn:ietf:params:acme:error|"detail":' >&2 ||
    echo "Certbot's log has no error from Let's Encrypt." >&2
  echo "Certbot could not obtain a certificate for $DOMAIN. See $log." >&2
  exit 1
fi
sh -c "$install"
