/**
 * Describes each key of fog.toml, in Markdown. The texts are both the comments in a new file and the entries of
 * docs/reference/fog-settings.md, so run `npm run generate -- fog-settings` after changing one.
 */

export interface SettingDescription {
  readonly text: string;
  /** The behavior without the key. A key that has none is required. */
  readonly default?: string;
}

const MANIFEST_DEFAULT = "none, but both Gramine modes require it";

export const SETTING_DESCRIPTIONS = {
  network: {
    text: "The network: `mainnet`, `testnet`, or the path of a description file. Its chain id and development root cannot change once Fog has an ingress key.",
  },
  url: {
    text: "The public URL. It is part of your users' addresses, so it cannot change once Fog has an ingress key. Phones need the form `fog://HOST`, without a port. For practice without TLS, use `insecure-fog://HOST:PORT`.",
  },
  database: {
    text: "The connection string of the PostgreSQL database that all hosts share, which needs PostgreSQL 12 or later. A public network or a second host requires it. The paths in it follow PostgreSQL's rules, and do not start at the host's directory.",
    default: "an embedded database, for a trial with one host",
  },
  listen: {
    text: "The `host:port` address of the public port, which serves wallets or your load balancer. It serves plain text unless `tls_certificate` and `tls_key` are set.",
    default:
      "the URL's port on all IPv4 interfaces, or on loopback for a `localhost` URL. For a `fog://` URL without TLS files, it is `127.0.0.1:3225`",
  },
  admin: {
    text: "The `host:port` address of the admin port, which serves metrics and health checks to Prometheus and `fog status`. It is unauthenticated, so keep it private.",
    default: "`127.0.0.1:8800`",
  },
  peerAddress: {
    text: "The `host:port` address of the private port, at which other hosts reach this one. It also identifies this host. The port opens once there is a second host, and is authenticated but not encrypted. During an enclave upgrade, the previous ingest server also uses free ports on loopback.",
    default:
      "`127.0.0.1:8090`. Unless the URL is `localhost`, `fog init` and `fog join` write the machine's private IPv4 address if it has one",
  },
  tlsCertificate: {
    text: "The PEM file with the public port's certificate chain. It is reloaded when it changes.",
    default: "none, so a `fog://` URL needs a proxy such as Caddy, whose configuration `fog init` prints",
  },
  tlsKey: {
    text: "The PEM file with the private key of `tls_certificate`. It is reloaded when it changes.",
    default: "none",
  },
  archives: {
    text: "The list of block archives from which the host downloads the ledger. Each is a directory, or an `https`, `http`, `s3` or `file` URL.",
    default: "the archives in the network's description",
  },
  corsOrigins: {
    text: "The list of web origins that may call the public port, such as `https://wallet.example`. An origin cannot contain a wildcard.",
    default: '`["*"]`, which allows all origins',
  },
  clientSecretFile: {
    text: "The file with the secrets from which wallets' tokens are derived. It lists one or two secrets of 64 hex digits, one per line and in any order, and is read only when `fog run` starts. `fog join` copies it, and a repeated `fog init` never changes it.",
    default: "none, so any wallet can use your Fog",
  },
  enclaveMode: {
    text: "How the enclaves run. `gramine` uses SGX hardware. `process`, `worker` and `gramine-direct` simulate it, hide nothing from this machine, and need a network with a development root, such as a devnet.",
    default: "`process` if the network has a development root, and otherwise `gramine`",
  },
  ingestManifest: {
    text: "The Gramine manifest of the ingest enclave. Install the same files on every host. The path may omit the extension: SGX needs `NAME.manifest.sgx` and `NAME.sig`, and `gramine-direct` needs `NAME.manifest`.",
    default: MANIFEST_DEFAULT,
  },
  viewManifest: {
    text: "The Gramine manifest of the view enclave, named like `ingest_manifest`. Its size limits the map's growth, and its `--workers` sets the number of partitions.",
    default: MANIFEST_DEFAULT,
  },
  ledgerManifest: {
    text: "The Gramine manifest of the ledger enclave, named like `ingest_manifest`. Its size and its `--oblivious-outputs` limit the maps' growth. If it was generated with `--oblivious-outputs off`, this machine sees ring members, which `fog run` and `fog status` report.",
    default: MANIFEST_DEFAULT,
  },
  pccsUrl: {
    text: "The URL of the PCCS, a cache of the Intel certificates that SGX attestation needs. It applies only to the mode `gramine`.",
    default: "Intel's service",
  },
  pccsCa: {
    text: "The PEM file of the private CA that signed the certificate of `pccs_url`.",
    default: "none",
  },
} as const satisfies Record<string, SettingDescription>;
