/** The syntax of fog.toml. The properties have the names of the flags that set them. */
import {
  at,
  list,
  mapped,
  optional,
  readToml,
  refuseValue,
  struct,
  text,
  withDefault,
} from "@mobilecoin-ts/documents";

type Optional<Name extends string, T = string> = { readonly [Key in Name]?: T | undefined };
type EnclaveConfig = Optional<
  "enclaveMode" | "ingestManifest" | "viewManifest" | "ledgerManifest" | "pccsUrl" | "pccsCa"
>;

interface HostConfig
  extends Optional<
      "database" | "listen" | "admin" | "peerAddress" | "tlsCertificate" | "tlsKey" | "clientSecretFile"
    >,
    Optional<"archives" | "corsOrigins", readonly string[]> {
  readonly network: string;
  readonly url: string;
}

export type SiteConfig = HostConfig & EnclaveConfig;
export type Setting = keyof SiteConfig;

/** A missing key is rejected after the unknown keys, so that a misspelling is reported with its line. */
const requiredText = withDefault(text, () => "");

const HOST_FIELDS = {
  network: ["network", requiredText],
  url: ["url", requiredText],
  database: ["database", optional(text)],
  listen: ["listen", optional(text)],
  admin: ["admin", optional(text)],
  peerAddress: ["peer_address", optional(text)],
  tlsCertificate: ["tls_certificate", optional(text)],
  tlsKey: ["tls_key", optional(text)],
  archives: ["archives", optional(list(text))],
  corsOrigins: ["cors_origins", optional(list(text))],
  clientSecretFile: ["client_secret_file", optional(text)],
} as const;
const ENCLAVE_FIELDS = {
  enclaveMode: ["mode", optional(text)],
  ingestManifest: ["ingest_manifest", optional(text)],
  viewManifest: ["view_manifest", optional(text)],
  ledgerManifest: ["ledger_manifest", optional(text)],
  pccsUrl: ["pccs_url", optional(text)],
  pccsCa: ["pccs_ca", optional(text)],
} as const;
const FIELDS = { ...HOST_FIELDS, ...ENCLAVE_FIELDS };

export const SETTINGS = Object.keys(FIELDS).filter((name): name is Setting => name in FIELDS);

const COMMENTS: Optional<Setting> = {
  network: "mainnet, testnet, or a network description file.",
  url: "The public URL. It is part of your users' addresses, so never change it.",
  database: "The PostgreSQL database that all hosts share.",
  listen: "The public port. It serves plain text unless tls_certificate and tls_key are set.",
  admin: "Metrics and health checks. Anyone who can reach this port can read them, so keep it private.",
  peerAddress: "The private address at which other hosts reach this one. It also identifies this host.",
  tlsCertificate: "The public port's PEM files, which are reloaded when they change.",
  archives: "The block archives, which replace those in the network's description.",
  corsOrigins: "The web origins that may call the public port.",
  clientSecretFile: "Wallets need a token that is derived from one of the secrets in this file.",
};

const schema = mapped(
  struct<HostConfig & { readonly enclaves: EnclaveConfig | undefined }>({
    ...HOST_FIELDS,
    enclaves: ["enclaves", optional(struct<EnclaveConfig>(ENCLAVE_FIELDS))],
  }),
  ({ enclaves, ...host }): SiteConfig => ({ ...host, ...enclaves }),
  (config) => ({ ...config, enclaves: config }),
);

/** An invalid setting. The message is a predicate, such as "must be a URL", and never quotes a secret. */
export class SettingError extends Error {
  readonly setting: Setting;

  constructor(setting: Setting, predicate: string) {
    super(predicate);
    this.setting = setting;
  }
}

/** Parses fog.toml. @throws DocumentError for invalid syntax, a wrong type or an unknown key */
export function parseConfig(toml: string, name: string): SiteConfig {
  const config = readToml(toml, schema, { name, strict: true });
  const missing = (["network", "url"] as const).find((setting) => config[setting] === "");
  if (missing === undefined) return config;
  return rejectInFile(new SettingError(missing, "is missing; add it at the top of the file"), toml, name);
}

/** Throws a DocumentError with the file and the line of an invalid setting. */
export function rejectInFile({ setting, message }: SettingError, toml: string, name: string): never {
  const reject = () =>
    at(FIELDS[setting][0], (): never => {
      throw refuseValue(message);
    });
  const read = () => (setting in ENCLAVE_FIELDS ? at("enclaves", reject) : reject());
  return readToml<never>(toml, { read, write: () => null }, { name });
}

/** Returns a commented fog.toml. */
export function formatConfig(config: SiteConfig): string {
  const formatTable = (fields: object) =>
    SETTINGS.filter((setting) => setting in fields && config[setting] !== undefined)
      .map((setting) => {
        const comment = setting in COMMENTS ? `\n# ${COMMENTS[setting]}\n` : "";
        return `${comment}${FIELDS[setting][0]} = ${JSON.stringify(config[setting])}\n`;
      })
      .join("");
  const enclaves = formatTable(ENCLAVE_FIELDS);
  return `# One Fog host. Restart fog run after a change. Paths are relative to this directory.
# All keys are described in docs/operators/fog-configuration.md.
${formatTable(HOST_FIELDS)}${enclaves && `\n[enclaves]\n${enclaves}`}`;
}
