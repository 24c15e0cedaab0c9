import { type Shape, struct, text } from "@mobilecoin-ts/documents";
import type { NodeId } from "@mobilecoin-ts/wire";
import { decodeCbor, encodeCbor } from "../document/cbor.ts";
import { withConsensusErrors } from "../document/errors.ts";
import { nodeIdShape } from "./key-schemas.ts";

/** The authenticated, unencrypted data that accompanies transactions sent between enclaves (04 section 2.8). */
export interface TxProposeAad {
  /** The node to which a client submitted the transactions. */
  readonly originNode: NodeId;
  /** The responder id of the node that is relaying the transactions. */
  readonly relayedBy: string;
}

const txProposeAadShape: Shape<TxProposeAad> = struct<TxProposeAad>({
  originNode: ["origin_node", nodeIdShape],
  relayedBy: ["relayed_by", text],
});

/** Encodes the data as CBOR. */
export function encodeTxProposeAad(aad: TxProposeAad): Uint8Array {
  return encodeCbor(txProposeAadShape.write(aad));
}

/**
 * Decodes the data from CBOR.
 *
 * @throws ConsensusError `Malformed`, `InvalidField`, `LimitExceeded`
 */
export function decodeTxProposeAad(bytes: Uint8Array): TxProposeAad {
  const document = decodeCbor(bytes);
  return withConsensusErrors(() => txProposeAadShape.read(document));
}
