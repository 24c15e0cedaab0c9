import { join } from "node:path";

/**
 * Returns the paths in a Fog host's directory. `fog join` copies the configuration, the descriptions, the identity, the
 * token secrets and all certificates and their keys except the root key. Running enclaves exchange the ingress keys.
 */
export function listSiteFiles(directory: string) {
  const within = (...names: string[]) => join(directory, ...names);
  return {
    directory,
    config: within("fog.toml"),
    /**
     * The description that wallets need. `prepare-upgrade` adds a release's enclaves, and `run` removes earlier ones once no
     * host or key needs them. Each change gets a later `as_of` date, even on the same day. Each program's enclaves are
     * listed from the oldest to the newest.
     */
    wallets: within("wallets.json"),
    /** The description of a network that has no preset. */
    network: within("network.json"),
    /** The sets of Gramine manifests between which an upgrade switches. */
    manifests: within("manifests.json"),
    /** The settings that cannot change. */
    identity: within("identity.json"),
    /** Exists while `init` is creating a new directory. A repeated `init` continues with the keys that it has written. */
    unfinishedInit: within("unfinished-init"),
    /** The secrets from which wallets' tokens are derived. */
    clientSecret: within("client-secret"),
    /** The secret with which hosts join and authenticate each other. */
    token: within("token"),
    /** The authority that users' addresses endorse. A new one has a P-256 key, and is valid for 20 years. */
    rootCertificate: within("certificates", "root.pem"),
    rootKey: within("certificates", "root.key"),
    /** The certificate of the key that signs reports and block contents. It is valid for one year. */
    reportChain: within("certificates", "report-chain.pem"),
    reportKey: within("certificates", "report.key"),
    /** The development authority of simulated enclaves. */
    attestation: within("certificates", "attestation"),
    /** The directory of the sealed ingress keys. */
    keys: within("keys"),
    /**
     * Lets the host create the Fog's first ingress key. On PostgreSQL, that also requires a row in `fog_hosts` under the
     * host's token. `run` deletes the file once a key exists, after which the identity is never rewritten.
     */
    firstStart: within("keys", "first-start"),
    seal: within("keys", "seal"),
    /** The key with which simulated enclaves seal the ingress keys. */
    sealRoot: within("keys", "seal", "seal-root"),
    ledger: within("data", "ledger"),
    watcher: within("data", "watcher"),
    /** The embedded database of a trial, which is its only copy. The rest of `data` can be downloaded again. */
    database: within("data", "database"),
    control: within("data", "control.json"),
  } as const;
}

export type SiteFiles = ReturnType<typeof listSiteFiles>;

/** The option that selects a host's directory. */
export interface DirectoryOptions {
  readonly dir: string;
}
