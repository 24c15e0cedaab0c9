import { hexToBytes } from "@mobilecoin-ts/crypto";
import { describeBlock } from "@mobilecoin-ts/explorer-api/block";
import type { Block } from "@mobilecoin-ts/explorer-api/types";
import type { BlockData } from "@mobilecoin-ts/ledger";
import type { Comparison, HeaderCheck } from "./report.ts";
import type { ExternalSignature } from "./signature-checks.ts";

/** The maximum number of differences to report. */
const MAX_DIFFERENCES = 5;

/** Checks that the server's description of a block matches its archive file. */
export function shownCheck(data: BlockData, shown: Block): HeaderCheck {
  const compared = differences("", describeBlock(data), shown).slice(0, MAX_DIFFERENCES);
  return { subject: "shown", outcome: compared.length === 0 ? "holds" : "false", compared };
}

function differences(path: string, found: unknown, stated: unknown): Comparison[] {
  // Identifying fee outputs requires a view key that only the server may have.
  if (path.endsWith(".purpose")) return [];
  if (typeof found !== "object" || found === null || typeof stated !== "object" || stated === null) {
    return found === stated ? [] : [{ field: path, stated: `${stated}`, found: `${found}` }];
  }
  const said = new Map(Object.entries(stated));
  const places =
    Array.isArray(found) && Array.isArray(stated) && stated.length > found.length ? stated : found;
  return Object.keys(places).flatMap((key) => {
    const name = Array.isArray(found) ? `${path}[${key}]` : path === "" ? key : `${path}.${key}`;
    return differences(name, new Map(Object.entries(found)).get(key), said.get(key));
  });
}

/** Returns the signatures that the server reports. */
export function signaturesShown({ signatures }: Block): ExternalSignature[] {
  return signatures.map(({ source, node, signer, signature, signedAt }) => ({
    source: node ?? source,
    signer: hexToBytes(signer),
    signature: hexToBytes(signature),
    signedAt: BigInt(signedAt),
  }));
}
