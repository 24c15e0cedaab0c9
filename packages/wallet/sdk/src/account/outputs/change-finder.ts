import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { readChangeIndex } from "@mobilecoin-ts/transaction/internal";
import { SubaddressBook } from "../subaddresses/subaddress-book.ts";
import { hasPaymentTag, isUnusedMemo } from "./lock-output.ts";
import { isDestinationMemo } from "./wallet-tx-out.ts";

/** The number of subaddresses that are searched automatically. Any sender can trigger that search, so it must stay short. */
const SEARCH_LIMIT = 10_000n;

/** Finds the subaddress of change that the wallet does not track, because change can skip the gap limit. */
export class ChangeFinder {
  readonly #view: ViewAccountKey;
  readonly #isEnabled: boolean;
  #candidates: SubaddressBook | undefined;

  /** @param gapLimit The wallet's gap limit. With 0, the wallet tracks only the subaddresses that its caller specifies. */
  constructor(view: ViewAccountKey, gapLimit: bigint | undefined) {
    this.#view = view;
    this.#isEnabled = gapLimit !== 0n;
  }

  /** Returns the index that an output's memo records. Older change records none, so it is searched for. */
  find(memoPayload: Uint8Array, spendPublicKey: Uint8Array): bigint | undefined {
    const isChange = isUnusedMemo(memoPayload) ? hasPaymentTag(memoPayload) : isDestinationMemo(memoPayload);
    if (!this.#isEnabled || !isChange) return undefined;
    this.#candidates ??= new SubaddressBook(this.#view, SEARCH_LIMIT);
    return readChangeIndex(this.#view, memoPayload, spendPublicKey) ?? this.#candidates.find(spendPublicKey);
  }
}
