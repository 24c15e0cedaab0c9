import { join } from "node:path";

/** Returns the paths in a Fog host's directory (docs/stored-data.md). */
export function listSiteFiles(directory: string) {
  const within = (...names: string[]) => join(directory, ...names);
  return {
    directory,
    config: within("fog.toml"),
    /** The description that wallets need. */
    wallets: within("wallets.json"),
    /** The description of a network that has no preset. */
    network: within("network.json"),
    /** The sets of Gramine manifests between which an upgrade switches. */
    manifests: within("manifests.json"),
    /** The settings that cannot change. */
    identity: within("identity.json"),
    /** Exists while `init` is creating a new directory. */
    unfinishedInit: within("unfinished-init"),
    clientSecret: within("client-secret"),
    token: within("token"),
    rootCertificate: within("certificates", "root.pem"),
    rootKey: within("certificates", "root.key"),
    reportChain: within("certificates", "report-chain.pem"),
    reportKey: within("certificates", "report.key"),
    /** The development authority of simulated enclaves. */
    attestation: within("certificates", "attestation"),
    keys: within("keys"),
    firstStart: within("keys", "first-start"),
    seal: within("keys", "seal"),
    /** The key with which simulated enclaves seal the ingress keys. */
    sealRoot: within("keys", "seal", "seal-root"),
    ledger: within("data", "ledger"),
    watcher: within("data", "watcher"),
    database: within("data", "database"),
    control: within("data", "control.json"),
  } as const;
}

export type SiteFiles = ReturnType<typeof listSiteFiles>;

/** The option that selects a host's directory. */
export interface DirectoryOptions {
  readonly dir: string;
}
