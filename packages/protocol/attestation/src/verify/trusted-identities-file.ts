import {
  DocumentError,
  formatJson,
  hexBytes,
  list,
  mapped,
  type ParseOptions,
  readJson,
  record,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
  withDefault,
} from "@mobilecoin-ts/documents";
import { AttestationError, verificationError } from "../error.ts";
import type { MrEnclaveIdentity, MrSignerIdentity, TrustedIdentity } from "./trusted-identity.ts";

const U16_MAX = 0xffff;

const u16: Shape<number> = mapped(
  u32,
  (value) => {
    if (value > U16_MAX) throw refuseValue(`must be from 0 to ${U16_MAX}`);
    return value;
  },
  (value) => value,
);

const advisories = withDefault(list(text), () => []);

const mrEnclaveShape = struct<Omit<MrEnclaveIdentity, "kind">>({
  mrEnclave: ["MRENCLAVE", hexBytes(32)],
  configAdvisories: ["mitigated_config_advisories", advisories],
  hardeningAdvisories: ["mitigated_hardening_advisories", advisories],
});

const mrSignerShape = struct<Omit<MrSignerIdentity, "kind">>({
  mrSigner: ["MRSIGNER", hexBytes(32)],
  productId: ["product_id", u16],
  minimumSvn: ["minimum_svn", u16],
  configAdvisories: ["mitigated_config_advisories", advisories],
  hardeningAdvisories: ["mitigated_hardening_advisories", advisories],
});

/** The schema of an identity in a trusted identities file (05 section 2.13). */
export const trustedIdentityShape: Shape<TrustedIdentity> = {
  read(value) {
    const names = value instanceof Map ? value : undefined;
    if (names?.has("MRENCLAVE") === true) return { kind: "mrEnclave", ...mrEnclaveShape.read(value) };
    if (names?.has("MRSIGNER") === false) throw refuseValue("has neither MRENCLAVE nor MRSIGNER");
    return { kind: "mrSigner", ...mrSignerShape.read(value) };
  },
  write: (identity) =>
    identity.kind === "mrEnclave" ? mrEnclaveShape.write(identity) : mrSignerShape.write(identity),
};

const releasesShape = record(record(trustedIdentityShape));

/** The names of a network's enclaves. */
export type EnclaveName = "consensus" | "fog-ingest" | "fog-ledger" | "fog-view";

/** The trusted identities, keyed by release and then by enclave name, in file order (05 section 2.13). */
export class TrustedIdentities {
  readonly releases: ReadonlyMap<string, ReadonlyMap<string, TrustedIdentity>>;

  constructor(releases: ReadonlyMap<string, ReadonlyMap<string, TrustedIdentity>>) {
    this.releases = releases;
  }

  /** Returns an enclave's identities from all releases. Throws `NoIdentitiesFound` if there are none. */
  forEnclave(name: EnclaveName | (string & {})): TrustedIdentity[] {
    const found = [...this.releases.values()].flatMap((enclaves) => enclaves.get(name) ?? []);
    if (found.length === 0) {
      throw verificationError(
        "NoIdentitiesFound",
        "trusted identities",
        `none for enclave ${name}`,
        "an entry in at least one release",
      );
    }
    return found;
  }
}

/** Serializes trusted identities as JSON. */
export function formatTrustedIdentities({ releases }: Pick<TrustedIdentities, "releases">): string {
  return formatJson(releasesShape.write(releases));
}

/**
 * Parses a trusted identities file. Unknown fields are rejected. Throws `InvalidIdentities`, with the location of the
 * error.
 */
export function parseTrustedIdentities(
  json: string,
  { name }: Pick<ParseOptions, "name"> = {},
): TrustedIdentities {
  try {
    return new TrustedIdentities(readJson(json, releasesShape, { name, strict: true }));
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    throw new AttestationError("InvalidIdentities", cause.message, { cause });
  }
}
