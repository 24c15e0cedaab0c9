import { type PublicAddress, ViewAccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import type { Point, Scalar } from "@mobilecoin-ts/curve";
import { TransactionError } from "../error.ts";
import { commit } from "../proofs/pedersen.ts";
import type { TxOutSummary } from "../tx/tx-summary.ts";
import type { Amount, UnmaskedAmount } from "../tx-out/amount.ts";
import type { BlockVersion } from "../tx-out/block-version.ts";
import { type MaskedAmount, maskAmountForBlockVersion, maskedAmountEquals } from "../tx-out/masked-amount.ts";
import { createOnetimeKeys, decodeKey, recoverSubaddressSpendKey } from "../tx-out/onetime-keys.ts";
import { SubaddressTable, USUAL_SUBADDRESSES } from "../tx-out/subaddress-table.ts";
import { matchViewKey } from "../tx-out/view-key-match.ts";
import type { BuilderErrorCodes } from "./error-codes.ts";
import type { TxOutSummaryUnblindingData } from "./unblinding-data.ts";

/**
 * The subaddress search limit. If an output matches the view key but no known subaddress, the subaddresses below this
 * index are searched.
 */
const SEARCHED_SUBADDRESSES = 10_000n;

/** The keys that identify the signing account's own outputs. A `ViewAccountKey` satisfies this interface. */
export interface SigningAccount {
  readonly viewPrivateKey: Scalar;
  /**
   * The account's spend public key. Without it, ownership cannot be proved, so every output, including change, is
   * reported as leaving the account.
   */
  readonly spendPublicKey?: Point | undefined;
  /**
   * The subaddress indices to recognize in addition to the change subaddress, the gift code subaddress and the first
   * 10,000 subaddresses.
   */
  readonly subaddresses?: readonly bigint[] | undefined;
}

/** An output's recipient and amount, as far as the output itself proves them. */
type VerifiedOutput =
  | { readonly kind: "own"; readonly subaddress: bigint; readonly amount: Amount }
  | { readonly kind: "address"; readonly address: PublicAddress; readonly amount: Amount }
  /** The output is not known to be the account's, and the unblinding data does not prove a recipient. */
  | { readonly kind: "undisclosed" };

/** Determines who each output of a transaction pays (02 section 2.20). */
export class OutputVerifier {
  readonly #blockVersion: BlockVersion;
  readonly #viewPrivateKey: Scalar;
  readonly #subaddresses: SubaddressSearch | undefined;

  constructor({ viewPrivateKey, spendPublicKey, subaddresses = [] }: SigningAccount, version: BlockVersion) {
    this.#blockVersion = version;
    this.#viewPrivateKey = viewPrivateKey;
    this.#subaddresses =
      spendPublicKey &&
      new SubaddressSearch(new ViewAccountKey(viewPrivateKey, spendPublicKey), subaddresses);
  }

  /**
   * Returns the proven recipient and amount of an output.
   *
   * @throws TransactionError area `txSummary`: `Key`, `MissingMaskedAmount`, `Amount`, `AddressVerificationFailed`.
   */
  verify(output: TxOutSummary, data: TxOutSummaryUnblindingData): VerifiedOutput {
    const opened = this.#open(output);
    if (opened !== undefined) {
      // Anyone who has the view key can create an output that matches that key but is spendable with their own spend
      // key. Only the spend key embedded in the target key shows who can spend the output.
      const subaddress = this.#subaddresses?.find(opened.spendKey);
      if (subaddress !== undefined) return { kind: "own", subaddress, amount: opened.amount };
    }
    const { address, txPrivateKey } = data;
    if (address === undefined) return { kind: "undisclosed" };
    if (txPrivateKey !== undefined) {
      const { value, tokenId } = data.unmaskedAmount;
      this.#requirePays(output, address, { value, tokenId }, txPrivateKey);
      return { kind: "address", address, amount: { value, tokenId } };
    }
    if (opened === undefined) return { kind: "undisclosed" };
    // The view key determines the whole address, so the transaction private key is not needed.
    const isStated =
      equalBytes(address.spendPublicKey, opened.spendKey.encode()) &&
      equalBytes(address.viewPublicKey, opened.spendKey.multiply(this.#viewPrivateKey).encode());
    if (!isStated) throw wrongAddress();
    return { kind: "address", address, amount: opened.amount };
  }

  /** Returns the amount and the recipient's spend public key if the output matches the view key. */
  #open(output: TxOutSummary): { readonly amount: Amount; readonly spendKey: Point } | undefined {
    decodeKeyOf(output.publicKey, "public_key");
    requireMaskedAmount(output);
    const match = wrapAmount(() => matchViewKey(output, this.#viewPrivateKey));
    if (!match.matches) return undefined;
    const { value, tokenId } = match.amount;
    const targetKey = decodeKeyOf(output.targetKey, "target_key");
    return { amount: { value, tokenId }, spendKey: recoverSubaddressSpendKey(match.sharedSecret, targetKey) };
  }

  #requirePays(output: TxOutSummary, address: PublicAddress, amount: Amount, txPrivateKey: Scalar): void {
    const recipient = {
      viewPublicKey: decodeKeyOf(address.viewPublicKey, "view_public_key"),
      spendPublicKey: decodeKeyOf(address.spendPublicKey, "spend_public_key"),
    };
    const keys = createOnetimeKeys(recipient, txPrivateKey);
    const { maskedAmount } = wrapAmount(() =>
      maskAmountForBlockVersion(this.#blockVersion, amount, keys.sharedSecret),
    );
    const matches =
      !output.associatedToInputRules &&
      equalBytes(output.targetKey, keys.targetKey) &&
      equalBytes(output.publicKey, keys.publicKey) &&
      maskedAmountEquals(requireMaskedAmount(output), maskedAmount);
    if (!matches) throw wrongAddress();
  }
}

/** Finds subaddresses by spend public key. Each index is derived at most once, and only when a lookup needs it. */
class SubaddressSearch {
  readonly #account: ViewAccountKey;
  readonly #table: SubaddressTable;
  #next = 1n;

  constructor(account: ViewAccountKey, known: readonly bigint[]) {
    this.#account = account;
    this.#table = SubaddressTable.ofAccount(account, [...USUAL_SUBADDRESSES, ...known]);
  }

  find(spendKey: Point): bigint | undefined {
    const key = spendKey.encode();
    let found = this.#table.find(key);
    for (; found === undefined && this.#next < SEARCHED_SUBADDRESSES; this.#next++) {
      const candidate = this.#account.subaddressSpendPublicKey(this.#next).encode();
      this.#table.add(candidate, this.#next);
      if (equalBytes(candidate, key)) found = this.#next;
    }
    return found;
  }
}

/** Creates an error in the `txSummary` area. */
export function summaryError(
  code: BuilderErrorCodes["txSummary"],
  message: string,
  cause?: unknown,
): TransactionError<"txSummary"> {
  return new TransactionError("txSummary", code, message, { cause });
}

/** Returns the output's masked amount. Throws `MissingMaskedAmount` (area `txSummary`). */
export function requireMaskedAmount({ maskedAmount }: Pick<TxOutSummary, "maskedAmount">): MaskedAmount {
  if (maskedAmount !== undefined) return maskedAmount;
  throw summaryError("MissingMaskedAmount", "an output has no masked amount of a known version");
}

/** Checks that a commitment opens to the stated amount. Throws `AmountVerificationFailed` (area `txSummary`). */
export function requireCommitment(
  commitment: Uint8Array,
  { value, blinding, tokenId }: UnmaskedAmount,
): void {
  if (!equalBytes(commitment, commit(value, blinding, tokenId).encode())) {
    throw summaryError("AmountVerificationFailed", "a commitment does not match the stated amount");
  }
}

/** Checks that there is one unblinding record per output or input. Throws `ZipExact` (area `txSummary`). */
export function requireSameCount(what: "outputs" | "inputs", summary: number, data: number): void {
  if (summary === data) return;
  const message = `expected unblinding data for ${summary} ${what}, got ${data}`;
  throw new TransactionError("txSummary", "ZipExact", message, { data: { summary, data } });
}

function wrongAddress(): TransactionError<"txSummary"> {
  return summaryError("AddressVerificationFailed", "an output does not pay the stated address and amount");
}

function decodeKeyOf(bytes: Uint8Array, field: string): Point {
  try {
    return decodeKey(bytes, field);
  } catch (cause) {
    throw summaryError("Key", `${field} of an output is not a valid point`, cause);
  }
}

function wrapAmount<T>(attempt: () => T): T {
  try {
    return attempt();
  } catch (cause) {
    if (!(cause instanceof TransactionError)) throw cause;
    throw summaryError("Amount", `an amount is malformed: ${cause.message}`, cause);
  }
}
