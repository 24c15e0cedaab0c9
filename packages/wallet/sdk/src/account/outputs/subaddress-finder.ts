import { CHANGE_SUBADDRESS, FIRST_RESERVED_SUBADDRESS, type ViewAccountKey } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { readChangeIndex } from "@mobilecoin-ts/transaction/internal";
import type { ExternalSubaddresses } from "../subaddresses/external-subaddresses.ts";
import { SubaddressBook } from "../subaddresses/subaddress-book.ts";
import { hasPaymentTag, isUnusedMemo } from "./lock-output.ts";
import { isDestinationMemo, readMemo } from "./wallet-tx-out.ts";

/** The number of subaddresses that are searched automatically. Any sender can trigger that search, so it must stay short. */
const SEARCH_LIMIT = 10_000n;

/**
 * Finds an untracked subaddress from an output's memo, because invoices and change skip the gap limit. Any sender can write
 * any memo, so an index counts only if it derives the output's spend public key.
 *
 * A wallet over Fog without a gap limit does not track such a subaddress, because Fog would see the additional query.
 */
export class SubaddressFinder {
  readonly #view: ViewAccountKey;
  readonly #isEnabled: boolean;
  readonly #external: ExternalSubaddresses | undefined;
  #candidates: SubaddressBook | undefined;

  /**
   * @param gapLimit The wallet's gap limit. With 0, the wallet tracks only the subaddresses that its caller specifies.
   * @param external The subaddresses that the caller stores. They are found with any gap limit, in case it has lost them.
   */
  constructor(
    view: ViewAccountKey,
    gapLimit: bigint | undefined,
    external: ExternalSubaddresses | undefined,
  ) {
    this.#view = view;
    this.#isEnabled = gapLimit !== 0n;
    this.#external = external;
  }

  /** Returns the index of an output's subaddress, if its memo leads to it. */
  find(memoPayload: Uint8Array, spendPublicKey: Uint8Array): bigint | undefined {
    return this.#findRequested(memoPayload, spendPublicKey) ?? this.#findChange(memoPayload, spendPublicKey);
  }

  /** Returns the memo's request id if it is the subaddress index, as it is in an invoice's payment request. */
  #findRequested(memoPayload: Uint8Array, spendPublicKey: Uint8Array): bigint | undefined {
    const memo = readMemo(memoPayload, CHANGE_SUBADDRESS);
    if (memo === undefined || !("paymentRequestId" in memo)) return undefined;
    const index = memo.paymentRequestId;
    if (index >= FIRST_RESERVED_SUBADDRESS) return undefined;
    if (!this.#isEnabled && !this.#external?.covers(index)) return undefined;
    return equalBytes(this.#view.subaddressSpendPublicKey(index).encode(), spendPublicKey)
      ? index
      : undefined;
  }

  /** Returns the index that the memo of change records. If it records none, the index is searched for. */
  #findChange(memoPayload: Uint8Array, spendPublicKey: Uint8Array): bigint | undefined {
    const isChange = isUnusedMemo(memoPayload) ? hasPaymentTag(memoPayload) : isDestinationMemo(memoPayload);
    if (!this.#isEnabled || !isChange) return undefined;
    this.#candidates ??= new SubaddressBook(this.#view, SEARCH_LIMIT);
    return readChangeIndex(this.#view, memoPayload, spendPublicKey) ?? this.#candidates.find(spendPublicKey);
  }
}
