import { encodePrintable, type PublicAddress } from "@mobilecoin-ts/account";
import { type MintTransaction, mintTransactionHash } from "@mobilecoin-ts/consensus";
import { bytesToHex, equalBytes, type SignerSet } from "@mobilecoin-ts/crypto";
import { UserError } from "@mobilecoin-ts/operations";
import { formatTokenAmount } from "@mobilecoin-ts/sdk";
import type { MintConfigTxPrefix, MintTxPrefix } from "@mobilecoin-ts/transaction";
import { tableLines } from "../../../terminal/terminal.ts";

/** The facts that a signer needs to compare a transaction with the order for it. */
interface MintReview {
  /** The recipient's address code, or undefined for a configuration or an unspecified Fog address. */
  readonly recipient: string | undefined;
  readonly summary: readonly string[];
}

/**
 * Describes a transaction. A mint records only the two keys of a Fog address, so that address must be passed in.
 *
 * @throws UserError if the transaction is not a mint to `expected`
 */
export function reviewMint(transaction: MintTransaction, expected: PublicAddress | undefined): MintReview {
  const { tokenId, tombstoneBlock } = transaction.tx.prefix;
  const summarize = (rows: readonly (readonly string[])[]): string[] =>
    tableLines([
      ["Token", `${tokenId}`],
      ...rows,
      ["Expires", `at block ${tombstoneBlock}`],
      ["Hash", bytesToHex(mintTransactionHash(transaction))],
    ]);
  if (transaction.kind === "mintConfigTx") {
    if (expected !== undefined)
      throw wrongRecipient("the file is a mint configuration, which has no recipient");
    return { recipient: undefined, summary: summarize(describeConfigs(transaction.tx.prefix)) };
  }
  const { prefix } = transaction.tx;
  const address = findRecipient(prefix, expected);
  const recipient = address && encodePrintable({ kind: "publicAddress", address });
  const rows = [
    ["Mint", formatAmount(prefix.amount, tokenId)],
    ["To", recipient ?? `an UNCHECKED Fog address with the spend key ${bytesToHex(prefix.spendPublicKey)}`],
  ];
  const advice =
    "Warning: the file does not contain the whole Fog address. Pass the address as --recipient to check it.";
  return { recipient, summary: [...summarize(rows), ...(recipient === undefined ? [advice] : [])] };
}

function findRecipient(prefix: MintTxPrefix, expected: PublicAddress | undefined): PublicAddress | undefined {
  const { viewPublicKey, spendPublicKey } = prefix;
  const hasHint = prefix.eFogHint !== undefined;
  if (expected === undefined) {
    if (hasHint) return undefined;
    return {
      viewPublicKey,
      spendPublicKey,
      fogReportUrl: "",
      fogReportId: "",
      fogAuthoritySig: new Uint8Array(0),
    };
  }
  if (
    !equalBytes(expected.viewPublicKey, viewPublicKey) ||
    !equalBytes(expected.spendPublicKey, spendPublicKey)
  ) {
    throw wrongRecipient("the transaction mints to a different address than --recipient");
  }
  if (expected.fogReportUrl !== "" && !hasHint) {
    throw wrongRecipient(
      "the recipient uses Fog, but the transaction has no Fog hint, so their wallet would not find the funds",
    );
  }
  return expected;
}

function wrongRecipient(problem: string): UserError {
  return new UserError(problem, { advice: "do not sign it; request a new file that matches the order" });
}

function describeConfigs({ tokenId, configs, totalMintLimit }: MintConfigTxPrefix): string[][] {
  // A configuration may name another token than the transaction. Nodes reject it, but the signer should see it.
  const rows = configs.map(({ signerSet, mintLimit, tokenId: configured }) => [
    "Allow",
    `${formatAmount(mintLimit, configured)} with signatures from ${describeSigners(signerSet)}`,
  ]);
  return [
    ...rows,
    ["Total limit", formatAmount(totalMintLimit, tokenId)],
    ["Revoke", "all earlier configurations of this token"],
  ];
}

function describeSigners({ threshold, individualSigners, multiSigners }: SignerSet): string {
  return `${threshold} of (${[...individualSigners.map(bytesToHex), ...multiSigners.map(describeSigners)].join(", ")})`;
}

/** Includes the value that `--amount` takes, because another network may define the token's decimals differently. */
function formatAmount(value: bigint, tokenId: bigint): string {
  return `${formatTokenAmount(value, tokenId)} (${value} in the smallest unit)`;
}
