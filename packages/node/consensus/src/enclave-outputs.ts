import type { PublicAddress } from "@mobilecoin-ts/account";
import { appendDigestible, type Digestible, d, Transcript } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  type Amount,
  type BlockVersion,
  createTxOut,
  ENCRYPTED_FOG_HINT_LENGTH,
  type MintTx,
  MOB_TOKEN_ID,
  mintTxDigestible,
  supports,
  type Tx,
  type TxOut,
  txDigestible,
} from "@mobilecoin-ts/transaction";
import { ConsensusError } from "./error.ts";
import type { FeeAmount } from "./fee-amounts.ts";

const txListDigestible = d.list(txDigestible);
const mintTxListDigestible = d.list(mintTxDigestible);

/**
 * The two public keys of an output's recipient (32 bytes each). They are used directly, without deriving a subaddress.
 */
export type RecipientKeys = Pick<PublicAddress, "viewPublicKey" | "spendPublicKey">;

const amountDigestible: Digestible<Amount> = d.struct<Amount>("Amount", [
  ["value", d.u64],
  ["token_id", d.newtype("TokenId", d.u64)],
]);

interface BlockOutputs<Transaction> {
  readonly blockVersion: BlockVersion;
  /** The id of the parent block (32 bytes). */
  readonly parentBlockId: Uint8Array;
  /** All transactions in the block, in processing order. */
  readonly transactions: readonly Transaction[];
}

export interface FeeOutputsOptions<Transaction = Tx> extends BlockOutputs<Transaction> {
  readonly recipient: RecipientKeys;
  readonly amounts: readonly FeeAmount[];
}

/**
 * Returns a block's fee outputs, one per amount (04 section 2.14.4). Every node derives identical outputs.
 *
 * @throws ConsensusError `BlockVersion` if the block version does not support an amount's token.
 */
export function feeOutputs(options: FeeOutputsOptions): TxOut[] {
  return deriveFeeOutputs(options, txListDigestible);
}

/** Implements `feeOutputs` for transactions in any form that `schema` hashes like a list of `Tx`. */
export function deriveFeeOutputs<Transaction>(
  options: FeeOutputsOptions<Transaction>,
  schema: Digestible<readonly Transaction[]>,
): TxOut[] {
  const { amounts, recipient, blockVersion } = options;
  if (amounts.length === 0) return [];
  const privateKeyOf = outputKeys("mc_fees_output_private_key", options, schema);
  return amounts.map(({ amount, counter }) =>
    derivedOutput(blockVersion, privateKeyOf(amount, counter), recipient, amount, undefined),
  );
}

/** Returns one output per mint transaction. Every node derives identical outputs. */
export function mintOutputs(options: BlockOutputs<MintTx>): TxOut[] {
  const { transactions, blockVersion } = options;
  if (transactions.length === 0) return [];
  const privateKeyOf = outputKeys("mc_minted_output_private_key", options, mintTxListDigestible);
  return transactions.map(({ prefix }, i) => {
    const amount = { value: prefix.amount, tokenId: prefix.tokenId };
    return derivedOutput(blockVersion, privateKeyOf(amount, BigInt(i)), prefix, amount, prefix.eFogHint);
  });
}

/**
 * Returns a function that derives an output's private key from the parent block, all transactions, the amount and the
 * counter. The transactions make up most of the input, so they are hashed only once.
 */
function outputKeys<Transaction>(
  label: string,
  { parentBlockId, transactions }: BlockOutputs<Transaction>,
  schema: Digestible<readonly Transaction[]>,
): (amount: Amount, counter: bigint) => Scalar {
  const shared = new Transcript(label);
  appendDigestible(shared, "parent_block_id", d.bytes, parentBlockId);
  appendDigestible(shared, "transactions", schema, transactions);
  return (amount, counter) => {
    const transcript = shared.clone();
    appendDigestible(transcript, "amount", amountDigestible, amount);
    appendDigestible(transcript, "counter", d.u64, counter);
    return Scalar.fromBytesModOrder(transcript.challenge("digest32", 32));
  };
}

function derivedOutput(
  blockVersion: BlockVersion,
  txPrivateKey: Scalar,
  { viewPublicKey, spendPublicKey }: RecipientKeys,
  amount: Amount,
  eFogHint: Uint8Array | undefined,
): TxOut {
  // Check the version first, so that no branch depends on the token if there can be several.
  if (!supports(blockVersion, "maskedTokenId") && amount.tokenId !== MOB_TOKEN_ID) {
    throw new ConsensusError(
      "BlockVersion",
      `block version ${blockVersion} only supports outputs of token 0`,
    );
  }
  return createTxOut({
    blockVersion,
    amount,
    recipient: { viewPublicKey, spendPublicKey },
    // Default to an all-zero hint, even for a Fog recipient. A real hint needs randomness that all nodes would have to
    // agree on.
    eFogHint: eFogHint ?? new Uint8Array(ENCRYPTED_FOG_HINT_LENGTH),
    txPrivateKey,
  }).txOut;
}
