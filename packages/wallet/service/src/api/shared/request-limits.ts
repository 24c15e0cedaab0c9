/**
 * Every list in a request has a limit, which is checked before any item is processed. A JSON schema declares it with
 * `limitSize`. A protobuf message needs no declaration, because `findOversizedList` has a default.
 */
import { z } from "zod";
import { jsonName } from "./values/json.ts";
import { documentedAs } from "./values/json-schema.ts";

/**
 * The limit of each list in a transaction, a swap offer or a receipt. Valid ones have at most 22 items, except for a
 * membership proof, which has one for each level of the ledger's Merkle tree.
 */
export const MAX_TX_ITEMS = 32;
/** The limit of the outputs or proofs in a query of mobilecoind's API. Fog ledger sends up to this many. */
export const MAX_LEDGER_ITEMS = 2_000;
/** The limit of the blocks in a query. The reference's Fog ledger requests all of a phone's missed blocks together. */
export const MAX_BLOCKS = 100_000;
/** The limit of the outputs from which a transaction selects its inputs. Clients send all of their unspent outputs. */
export const MAX_CANDIDATE_INPUTS = 20_000;
/** The limit of the ring members in one sample. A transaction needs at most 160. */
export const MAX_MIXINS = 1_000;

/** The limits of the protobuf fields that may exceed `MAX_TX_ITEMS`. */
const FIELD_LIMITS: ReadonlyMap<string, number> = new Map([
  ["mobilecoind_api.GetBlocksDataRequest.blocks", MAX_BLOCKS],
  ["mobilecoind_api.GetTxOutResultsByPubKeyRequest.txOutPublicKeys", MAX_LEDGER_ITEMS],
  ["mobilecoind_api.GetMixinsRequest.excluded", MAX_LEDGER_ITEMS],
  ["mobilecoind_api.GetMembershipProofsRequest.outputs", MAX_LEDGER_ITEMS],
  ["mobilecoind_api.GetMembershipProofsRequest.indices", MAX_LEDGER_ITEMS],
  ["mobilecoind_api.GenerateTxRequest.inputList", MAX_CANDIDATE_INPUTS],
  ["mobilecoind_api.GenerateBurnRedemptionTxRequest.inputList", MAX_CANDIDATE_INPUTS],
  ["mobilecoind_api.GenerateTransferCodeTxRequest.inputList", MAX_CANDIDATE_INPUTS],
  ["mobilecoind_api.GenerateMixedTxRequest.inputList", MAX_CANDIDATE_INPUTS],
]);

/** Returns the schema of an array or a record with at most `limit` items. Zod's own `max` parses every item first. */
export function limitSize<T extends object>(schema: z.ZodType<T>, limit: number): z.ZodType<T> {
  const published = schema.meta({ [schema instanceof z.ZodArray ? "maxItems" : "maxProperties"]: limit });
  const counted = z.unknown().superRefine((value, context) => {
    const problem = typeof value === "object" && value !== null ? describeExcess(value, limit) : undefined;
    if (problem !== undefined) context.addIssue({ code: "custom", message: problem, continue: false });
  });
  return documentedAs(counted.pipe(published), published);
}

/** Returns a message that names a list or map in a decoded protobuf message that exceeds its limit, if there is one. */
export function findOversizedList(value: unknown, path = "", limit = MAX_TX_ITEMS): string | undefined {
  if (typeof value !== "object" || value === null || value instanceof Uint8Array) return undefined;
  const excess = describeExcess(value, limit);
  if (excess !== undefined) return `${path} ${excess}`;

  const type = "$typeName" in value ? value.$typeName : "";
  for (const [key, member] of Object.entries(value)) {
    // Unknown fields are never read.
    if (key === "$unknown" || typeof member !== "object") continue;
    const step = Array.isArray(value) ? `[${key}]` : `${path && "."}${jsonName(key)}`;
    const problem = findOversizedList(member, path + step, FIELD_LIMITS.get(`${type}.${key}`));
    if (problem !== undefined) return problem;
  }
  return undefined;
}

function describeExcess(collection: object, limit: number): string | undefined {
  const { length } = Array.isArray(collection) ? collection : Object.keys(collection);
  return length > limit ? `must have at most ${limit} items, got ${length}` : undefined;
}
