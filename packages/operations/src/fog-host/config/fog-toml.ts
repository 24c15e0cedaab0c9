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
import { SETTING_DESCRIPTIONS } from "./setting-descriptions.ts";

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

/** Returns a setting's key in fog.toml, and whether it belongs to the `[enclaves]` table. */
export function locateSetting(setting: Setting): { readonly key: string; readonly isInEnclaves: boolean } {
  return { key: FIELDS[setting][0], isInEnclaves: setting in ENCLAVE_FIELDS };
}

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
        const comment = formatComment(SETTING_DESCRIPTIONS[setting].text);
        return `\n${comment}${FIELDS[setting][0]} = ${JSON.stringify(config[setting])}\n`;
      })
      .join("");
  const enclaves = formatTable(ENCLAVE_FIELDS);
  return `# One Fog host. Restart fog run after a change. Paths are relative to this directory.
# All keys are described in docs/reference/fog-settings.md.
${formatTable(HOST_FIELDS)}${enclaves && `\n[enclaves]\n${enclaves}`}`;
}

/** Returns a comment with one line for each sentence. */
function formatComment(description: string): string {
  return `# ${description.replaceAll(". ", ".\n# ")}\n`;
}
