# The settings of one Fog, for playbook.yaml. See docs/operators/fog-go-live.md.
# The URLs of the database and the webhook contain secrets, so keep your copy private. File paths are absolute, and on this computer.
all:
  hosts:
    first:
      # The address for SSH.
      ansible_host: 203.0.113.11

      # Required for each machine: the private IPv4 address at which the other machine reaches it. It identifies the host and its
      # backup, so it cannot change.
      fog_private_address: 10.0.0.11

    second:
      ansible_host: 203.0.113.12
      fog_private_address: 10.0.0.12

  vars:
    ansible_user: root

    # Required: your domain, such as `fog.example.com`. It becomes a permanent part of your users' addresses.
    # If it has a DNS record for each machine and one does not respond, this project's SDK on Node.js tries the other.
    fog_domain:

    # Required: the release's package, such as `/home/operator/mobilecoin-ts-VERSION.tgz`.
    fog_package:

    # Required: `mainnet`, `testnet`, or the path of a private network's description.
    fog_network: mainnet

    # Required on SGX: the URL of your hosting provider's PCCS, which caches Intel's SGX certificates, such as
    # `https://pccs.example.com/`. To change it later, first change `pccs_url` in each host's `fog.toml`.
    fog_pccs_url:

    # Recommended for production: the URL of an empty database in a highly available PostgreSQL, with all of its servers.
    # It needs verified TLS and a synchronous standby, and its role must own the database. Without this setting, the playbook
    # installs a database on the first machine, and you must act if that machine fails.
    # With a managed database, the provider determines how much a restore loses. Amazon RDS, for example, archives WAL every five minutes.
    # fog_database_url: postgres://fog:PASSWORD@db1.internal,db2.internal,db3.internal/fog?sslmode=verify-full&connect_timeout=2

    # The CA that issued the certificates of the database's servers, unless Debian trusts it.
    # fog_database_ca: /home/operator/database-ca.pem

    # Some managed databases replicate their storage, so PostgreSQL shows no synchronous standby. Set this to `true` only if your
    # provider guarantees that a failover keeps every acknowledged commit. Otherwise, a failover could lose payments that wallets have seen.
    # fog_provider_guarantees_commits: false

    # Required: the directory at which both machines have mounted storage from another site. Root must be able to change the owners
    # and permissions of its files, which on an SMB share depends on the server and the mount options. It needs no symbolic links.
    fog_backup_storage: /mnt/fog-backup

    # Required: the URL to which Alertmanager posts each alert, such as `https://pager.example.com/hook`.
    fog_alert_webhook:

    # The URL of a heartbeat service, which notifies you if a machine can no longer send alerts.
    # fog_heartbeat_webhook: https://heartbeat.example.com/ping

    # Required: `true` if wallets need a token from your backend, or `false` if anyone who knows your domain may create an address
    # on this Fog and use its capacity. With `true`, the tokens' secret is in each host's `/var/lib/mobilecoin-fog/client-secret`.
    fog_require_tokens:

    # Required to create a Fog: two existing directories on different drives, such as `[/media/operator/fog-a, /media/operator/fog-b]`.
    # Your user must be able to write to them, and their file system must support private files, as ext4 does.
    # Whenever a machine has the root key or the enclave signing key, the playbook copies it there, reads the copies back, and deletes
    # the original. It never overwrites a different file, so each Fog needs its own directories.
    fog_key_destinations:

    # The URLs of the block archives. A private network needs them, unless its description lists them. To create a Fog, every
    # archive must have block 0, and afterwards one is enough. The playbook does not check `s3` URLs, or the built-in archives of
    # `mainnet` and `testnet`. To change the list later, first change `archives` in each host's `fog.toml`.
    # fog_archives: [https://archive.example.com/]

    # The directory of a private network's development authority. With it, the enclaves are simulated, and need neither SGX nor a PCCS.
    # fog_development_root: /home/operator/attestation

    # Your own TLS certificate chain for the domain. Without it, the playbook obtains one from Let's Encrypt, and accepts the
    # subscriber agreement for you.
    # fog_tls_certificate: /home/operator/fullchain.pem

    # The private key of `fog_tls_certificate`.
    # fog_tls_key: /home/operator/privkey.pem

    # The private CA that issued `fog_tls_certificate`, unless Debian trusts it.
    # fog_tls_ca: /home/operator/ca.pem

    # Set this to `false` to use a Node.js 26 that is already installed in `/usr` or `/usr/local`. By default, the playbook installs it.
    # fog_install_node: false
