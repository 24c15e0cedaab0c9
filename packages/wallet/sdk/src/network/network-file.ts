import {
  type AttestationRoot,
  parseCertificate,
  requireRootForChain,
  trustedIdentityShape,
} from "@mobilecoin-ts/attestation";
import {
  DocumentError,
  formatJson,
  list,
  mapped,
  optional,
  type ParseOptions,
  readJson,
  refuseValue,
  type Shape,
  struct,
  text,
  u32,
} from "@mobilecoin-ts/documents";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { toPlainBytes } from "@mobilecoin-ts/runtime/internal";
import { readServiceUri, type ServiceKind } from "@mobilecoin-ts/wire";
import { base64 } from "@scure/base";
import { checkOptions } from "../check-options.ts";
import { SdkError } from "../error.ts";
import type { FogOfAddresses, Network, NetworkGateway, NetworkQuorum, Token } from "./network.ts";

/** The maximum number of characters in a network file. The main network's file has fewer than 10,000. */
export const MAX_FILE_LENGTH = 1_000_000;
const MAX_TEXT_LENGTH = 1000;
const MAX_LIST_LENGTH = 1000;
const MAX_DER_LENGTH = 10_000;
/** The maximum number of decimal places of a token. The largest amount, 2^64 - 1, has twenty digits. */
const MAX_DECIMALS = 19;
const U64_MAX = 0xffff_ffff_ffff_ffffn;

/** Adds a validation step to a schema. `check` rejects a value by throwing the result of `refuseValue`. */
export function checked<T>(shape: Shape<T>, check: (value: T) => void): Shape<T> {
  const pass = (value: T) => {
    check(value);
    return value;
  };
  return mapped(shape, pass, (value) => value);
}

const line = checked(text, (value) => {
  if (value.length > MAX_TEXT_LENGTH) throw refuseValue(`has more than ${MAX_TEXT_LENGTH} characters`);
});

const filledLine = checked(line, (value) => {
  if (value.trim() === "") throw refuseValue("is empty");
});

/** The schema for a calendar date, such as `2026-12-01`. */
export const day: Shape<string> = checked(text, (value) => {
  if (!isDay(value)) throw refuseValue("is not a date such as 2026-12-01");
});

function isDay(value: string): boolean {
  const time = /^\d{4}-\d{2}-\d{2}$/.test(value) ? Date.parse(`${value}T00:00:00Z`) : Number.NaN;
  return !Number.isNaN(time) && new Date(time).toISOString().startsWith(value);
}

function shortList<T>(element: Shape<T>): Shape<readonly T[]> {
  return checked(list(element), ({ length }) => {
    if (length > MAX_LIST_LENGTH)
      throw refuseValue(`has ${length} entries, but the limit is ${MAX_LIST_LENGTH}`);
  });
}

function uri(kind: ServiceKind): Shape<string> {
  return checked(line, (value) => {
    try {
      readServiceUri(kind, value);
    } catch (cause) {
      throw refuseValue(`is not a valid URI: ${reasonOf(cause)}`, cause);
    }
  });
}

/** The schema for base64-encoded DER data. */
const der: Shape<Uint8Array> = mapped(
  text,
  (value): Uint8Array => {
    if (value.length > MAX_DER_LENGTH) throw refuseValue(`has more than ${MAX_DER_LENGTH} characters`);
    try {
      return base64.decode(value);
    } catch (cause) {
      throw refuseValue("is not valid base64", cause);
    }
  },
  (value) => base64.encode(toPlainBytes(value)),
);

const certificate = checked(der, (value) => {
  try {
    parseCertificate(value);
  } catch (cause) {
    throw refuseValue("is not a DER certificate", cause);
  }
});

/**
 * The schema for an unsigned 64-bit integer. It is encoded as a string, because many JSON parsers would round a large
 * number.
 */
const u64Text: Shape<bigint> = mapped(
  text,
  (value) => {
    const number = /^\d{1,20}$/.test(value) ? BigInt(value) : -1n;
    if (number < 0n || number > U64_MAX) throw refuseValue(`is not an integer in the range 0..${U64_MAX}`);
    return number;
  },
  (value) => value.toString(),
);

const token = struct<Token>({
  id: ["id", u64Text],
  symbol: ["symbol", filledLine],
  decimals: [
    "decimals",
    checked(u32, (value) => {
      if (value > MAX_DECIMALS) throw refuseValue(`is not in the range 0..${MAX_DECIMALS}`);
    }),
  ],
});

const tokens = checked(shortList(token), (all) => {
  if (new Set(all.map(({ id }) => id)).size < all.length) throw refuseValue("contains a duplicate token id");
});

const identities = shortList(trustedIdentityShape);

const trust = struct<Network["trust"]>({
  consensus: ["consensus", identities],
  fogIngest: ["fog-ingest", identities],
  fogView: ["fog-view", identities],
  fogLedger: ["fog-ledger", identities],
});

const archiveUrl = checked(line, (value) => {
  if (!URL.canParse(value)) throw refuseValue("is not an absolute URL");
});

const quorum = checked(
  struct<NetworkQuorum>({
    threshold: ["threshold", u32],
    nodes: ["nodes", shortList(uri("consensusClient"))],
  }),
  ({ threshold, nodes: { length } }) => {
    if (threshold * 2 <= length || threshold > length)
      throw refuseValue(`has a threshold of ${threshold}, which is not a majority of its ${length} nodes`);
  },
);

/** A variant of `Network` in which every field is present. Optional fields may hold undefined. */
type NetworkParts = {
  readonly [Part in keyof Network]-?: undefined extends Network[Part]
    ? Network[Part] | undefined
    : Network[Part];
};

/** Returns the schema for a gateway's URL. Reading resolves a relative URL against `baseUrl`. */
function gatewayUrl(baseUrl: string | undefined): Shape<string> {
  return mapped(
    filledLine,
    (value) => {
      const url = URL.canParse(value, baseUrl) ? new URL(value, baseUrl) : undefined;
      if (url !== undefined && /^https?:$/.test(url.protocol))
        return url.origin + url.pathname.replace(/\/?$/, "/");
      throw refuseValue(
        "is not an absolute HTTP or HTTPS URL (a relative URL works only in a file that is loaded from the gateway)",
      );
    },
    (value) => value,
  );
}

const partsShape = (baseUrl: string | undefined) =>
  struct<NetworkParts>({
    name: ["name", filledLine],
    chainId: ["chain_id", line],
    asOf: ["as_of", day],
    consensus: [
      "consensus",
      checked(shortList(uri("consensusClient")), ({ length }) => {
        if (length === 0) throw refuseValue("must list at least one node");
      }),
    ],
    fogView: ["fog_view", shortList(uri("fogView"))],
    fogLedger: ["fog_ledger", shortList(uri("fogLedger"))],
    fog: [
      "fog",
      optional(
        struct<FogOfAddresses>({
          reportUrl: ["report_url", uri("fogReport")],
          reportId: ["report_id", line],
          authoritySpki: ["authority_spki", der],
        }),
      ),
    ],
    reportServers: ["report_servers", optional(shortList(uri("fogReport")))],
    tokens: ["tokens", tokens],
    trust: ["trust", trust],
    signerTrust: ["signer_trust", optional(trust)],
    archives: ["archives", optional(shortList(archiveUrl))],
    quorum: ["quorum", optional(quorum)],
    developmentRoot: ["development_root", optional(certificate)],
    gateway: [
      "gateway",
      optional(
        struct<NetworkGateway>({
          url: ["url", gatewayUrl(baseUrl)],
          reportServers: ["report_servers", shortList(uri("fogReport"))],
        }),
      ),
    ],
  });

/** Returns the schema of a network file that was loaded from `baseUrl`. */
const networkShapeAt = (baseUrl: string | undefined): Shape<Network> =>
  mapped(
    partsShape(baseUrl),
    ({ fog, reportServers, signerTrust, archives, quorum, developmentRoot, gateway, ...parts }) => {
      if (developmentRoot !== undefined)
        requireLocal({ der: developmentRoot, kind: "development" }, parts.chainId);
      return {
        ...parts,
        ...(fog === undefined ? {} : { fog }),
        ...(reportServers === undefined ? {} : { reportServers }),
        ...(signerTrust === undefined ? {} : { signerTrust }),
        ...(archives === undefined ? {} : { archives }),
        ...(quorum === undefined ? {} : { quorum }),
        ...(developmentRoot === undefined ? {} : { developmentRoot }),
        ...(gateway === undefined ? {} : { gateway }),
      };
    },
    (network) => ({
      ...network,
      fog: network.fog,
      reportServers: network.reportServers,
      signerTrust: network.signerTrust,
      archives: network.archives,
      quorum: network.quorum,
      developmentRoot: network.developmentRoot,
      gateway: network.gateway,
    }),
  );

/** The schema of a network file. */
export const networkShape: Shape<Network> = networkShapeAt(undefined);

function requireLocal(root: AttestationRoot, chainId: string): void {
  try {
    requireRootForChain(root, chainId);
  } catch (cause) {
    throw refuseValue("has a development_root, which a public network must not have", cause);
  }
}

/**
 * Parses a network description in the JSON format that `formatNetwork` produces.
 *
 * Unknown fields are ignored, so that installed wallets can read files from newer versions. When you write a network
 * file yourself, set `strict` to reject unknown fields. If you fetched the file, pass its URL as `baseUrl`, because a
 * gateway's URL may be relative to it.
 *
 * @param json The contents of the file.
 * @param options `strict`, `baseUrl`, and the file's name for error messages.
 * @returns The network to pass to `openWallet`.
 * @throws `InvalidNetwork` if the file is malformed. The message has the line, column and field of the problem.
 * @example
 * ```ts
 * import { parseNetwork } from "@mobilecoin-ts/client";
 *
 * const response = await fetch("/network.json");
 * const network = parseNetwork(await response.text(), { baseUrl: response.url });
 * ```
 */
export function parseNetwork(
  json: string,
  options: ParseOptions & {
    /** The URL from which the file was fetched. A gateway's relative URL is resolved against it. */
    readonly baseUrl?: string;
  } = {},
): Network {
  const parsing = checkOptions("parseNetwork", options, {
    name: "string",
    onWarning: "function",
    strict: "boolean",
    baseUrl: "string",
  });
  return readNetworkFile(json, networkShapeAt(parsing.baseUrl), parsing);
}

/**
 * Parses a network-related JSON file against a schema.
 *
 * @throws SdkError `InvalidNetwork`, with the location of the problem.
 */
export function readNetworkFile<T>(json: string, shape: Shape<T>, options: ParseOptions = {}): T {
  const name = options.name ?? "network file";
  try {
    if (json.length > MAX_FILE_LENGTH) {
      const reason = `has ${json.length} characters, but the limit is ${MAX_FILE_LENGTH}`;
      throw new DocumentError("LimitExceeded", reason, { name });
    }
    return readJson(json, shape, { ...options, name });
  } catch (cause) {
    if (!(cause instanceof DocumentError)) throw cause;
    throw new SdkError("InvalidNetwork", cause.message, { cause });
  }
}

/**
 * Serializes a network as JSON. 64-bit integers become strings, measurements become hex, and DER keys and certificates
 * become base64.
 *
 * @param network The description to serialize.
 * @returns The contents of a file that `parseNetwork` reads.
 * @example
 * ```ts
 * import { formatNetwork, testnet } from "@mobilecoin-ts/client";
 *
 * console.log(formatNetwork(testnet));
 * ```
 */
export function formatNetwork(network: Network): string {
  return formatJson(networkShape.write(network));
}
