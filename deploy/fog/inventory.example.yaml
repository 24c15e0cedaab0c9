# The settings of one Fog, for playbook.yaml. See docs/operators/fog-go-live.md.
# The URLs of the database and the webhook contain secrets, so keep your copy private. File paths are absolute, and on this computer.
all:
  hosts:
    # ansible_host is the address for SSH. The machines reach each other at their private IPv4 addresses.
    first:
      ansible_host: 203.0.113.11
      fog_private_address: 10.0.0.11
    second:
      ansible_host: 203.0.113.12
      fog_private_address: 10.0.0.12
  vars:
    ansible_user: root

    # Your domain, such as fog.example.com. It becomes a permanent part of your users' addresses.
    fog_domain:
    # The release's package, such as /home/operator/mobilecoin-ts-VERSION.tgz.
    fog_package:
    # mainnet, testnet, or the path of a private network's description.
    fog_network: mainnet
    # The URL of your provider's PCCS, which caches Intel's SGX certificates, such as https://pccs.example.com/.
    fog_pccs_url:
    # Recommended for production: the URL of an empty database in a highly available PostgreSQL, with all of its servers.
    # Without it, the playbook installs a database on the first machine, and you must act if that machine fails.
    # fog_database_url: postgres://fog:PASSWORD@db1.internal,db2.internal,db3.internal/fog?sslmode=verify-full&connect_timeout=2
    # The CA that issued the servers' certificates, unless Debian trusts it.
    # fog_database_ca: /home/operator/database-ca.pem
    # true if the database shows no synchronous standby, but its provider guarantees that a failover keeps every acknowledged commit.
    # fog_provider_guarantees_commits: false
    # The directory at which both machines have mounted storage from another site.
    fog_backup_storage: /mnt/fog-backup
    # The URL to which Alertmanager posts each alert, such as https://pager.example.com/hook.
    fog_alert_webhook:
    # Optional: the URL of a heartbeat service, which notifies you if a machine can no longer send alerts.
    # fog_heartbeat_webhook: https://heartbeat.example.com/ping
    # true if wallets need a token from your backend, or false if anyone may use this Fog.
    fog_require_tokens:
    # Two existing directories on this computer, on different drives, such as [/media/operator/fog-a, /media/operator/fog-b].
    # The playbook moves the root key and the enclave signing key there. It needs them only while a machine has one of those keys.
    fog_key_destinations:

    # A private network needs the URLs of its block archives, unless its description lists them.
    # fog_archives: [https://archive.example.com/]
    # It may simulate the enclaves, with the directory of its development authority. It then needs no PCCS.
    # fog_development_root: /home/operator/attestation
    # It may supply a TLS certificate instead of using Let's Encrypt, and the private CA that issued it.
    # fog_tls_certificate: /home/operator/fullchain.pem
    # fog_tls_key: /home/operator/privkey.pem
    # fog_tls_ca: /home/operator/ca.pem
    # It may use a Node.js 26 that is already installed in /usr or /usr/local.
    # fog_install_node: false
