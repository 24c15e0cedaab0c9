import {
  AccountKey,
  CHANGE_SUBADDRESS,
  DEFAULT_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex, equalBytes } from "@mobilecoin-ts/crypto";
import {
  type BlockIndex,
  giftCodeShortHash,
  type Memo,
  validateSenderMemo,
} from "@mobilecoin-ts/transaction";
import { type AccountKeys, viewKeyOf } from "../signing/account-keys.ts";
import { type FoundTxOut, isGift, readMemo, type UnverifiedTxOut } from "./outputs/wallet-tx-out.ts";

/** The other party of a payment, according to its memo. */
export interface Counterparty {
  /** The short address hash, 16 bytes. */
  readonly addressHash: Uint8Array;
  /**
   * The name of the contact with this address. For a received payment, the memo's MAC proves that the contact is the
   * sender.
   */
  readonly contact: string | undefined;
}

/** An inflow or an outflow that the memos in one block describe. */
type MemoEntry = {
  /** The index of the block that contains the transaction. */
  readonly blockIndex: BlockIndex;
  /** The block's timestamp in Unix seconds, if known. */
  readonly time: bigint | undefined;
  /** The token of `amount`. MOB is 0. */
  readonly tokenId: bigint;
  /** The amount in smallest units. For a sent payment, it excludes `fee`. */
  readonly amount: bigint;
  /** Undefined if there is no memo that identifies the counterparty, or the memo cannot be trusted. */
  readonly counterparty: Counterparty | undefined;
  /** The payment request id in the memo, if any. Anyone who knows a request's id can put it in a memo. */
  readonly paymentRequestId?: bigint;
  /**
   * The gift event that this entry records, if any.
   *
   * - `funded` or `cancelled`: only a fee was paid, because a gift stays in the account's balance until it is claimed.
   * - `claimed`: the account's gift was claimed, and its value left the balance.
   * - `received`: this account claimed a gift. An entry of kind `received` with the event `funded` is not income, because its sender
   * may be able to take it back.
   */
  readonly gift?: {
    readonly event: "funded" | "claimed" | "cancelled" | "received";
    /** The gift's value in smallest units. */
    readonly value: bigint;
  };
} & (
  | {
      /** Marks an incoming payment. */
      readonly kind: "received";
      /** The subaddress that received the payment, if known. */
      readonly subaddressIndex?: bigint | undefined;
    }
  | {
      /** Marks an outgoing payment. */
      readonly kind: "sent";
      /** The fee. If no memo records it, this is 0 and `amount` includes the fee. */
      readonly fee: bigint;
      /**
       * The number of recipients. `counterparty` is the last recipient. The number is 0 if only a fee was paid, as in a
       * merge or a payment to the account itself.
       */
      readonly recipients: number;
    }
);

/** The maximum number of change memos whose combinations are searched. Any sender can add one, so it must stay small. */
const MAX_SEARCHED_CLAIMS = 10;

/** An account's inflows and outflows of one token in one block. */
interface Turnover {
  readonly blockIndex: BlockIndex;
  readonly time: bigint | undefined;
  readonly tokenId: bigint;
  readonly received: UnverifiedTxOut[];
  /** The outputs that are known to have been spent. */
  readonly spent: UnverifiedTxOut[];
}

/** An entry with the outputs that it was read from. */
export interface MemoReading {
  readonly entry: MemoEntry;
  /** The received output, the change with the memo, or the claimed gift. Undefined for an unexplained remainder. */
  readonly source: UnverifiedTxOut | undefined;
  /** The account's outputs that the transaction is known to have created. */
  readonly created: readonly UnverifiedTxOut[];
  /** The payee's output, if the account paid itself. */
  readonly ownPayee?: UnverifiedTxOut | undefined;
}

/** An outgoing payment, as the memo on its change describes it. */
type StatedPayment = NonNullable<ReturnType<typeof statedPayment>>;

/** An output on an ordinary subaddress whose memo claims that it is change. */
interface Claim {
  readonly output: UnverifiedTxOut;
  /** The value of the inputs that the memo accounts for, if it is genuine. */
  readonly explains: bigint;
}

/**
 * Interprets an account's outputs and their memos. Received payments come from outputs, and sent payments come from the
 * memos on change outputs. Other wallets may write no memos, so an unexplained outflow is one payment to an unknown
 * recipient.
 */
export class MemoReader {
  readonly #account: AccountKeys;
  /** The contacts by address hash, in hex. */
  readonly #contacts: ReadonlyMap<string, { readonly name: string; readonly address: PublicAddress }>;
  readonly #firstUnverified: ReadonlyMap<bigint, BlockIndex>;
  readonly #unclaimed: readonly FoundTxOut[];
  /** The hashes of the account's addresses, with and without Fog, by subaddress index. */
  readonly #ownHashes = new Map<bigint, readonly Uint8Array[]>();

  /**
   * @param unverified All outputs whose spent status is unknown, oldest first.
   * @param unclaimed The outputs of no known subaddress, which include a view-only wallet's gifts.
   */
  constructor(
    account: AccountKeys,
    contacts: Iterable<readonly [name: string, address: PublicAddress]>,
    unverified: readonly UnverifiedTxOut[],
    unclaimed: readonly FoundTxOut[] = [],
  ) {
    this.#unclaimed = unclaimed;
    this.#account = account;
    this.#contacts = new Map(
      [...contacts].map(([name, address]) => [bytesToHex(shortAddressHash(address)), { name, address }]),
    );
    this.#firstUnverified = new Map(
      unverified.map(({ amount, blockIndex }) => [amount.tokenId, blockIndex] as const).reverse(),
    );
  }

  /** Returns the counterparty with this address hash, named if it is a contact. */
  identify(addressHash: Uint8Array): Counterparty {
    return { addressHash, contact: this.#contacts.get(bytesToHex(addressHash))?.name };
  }

  /** Returns whether a block may have spent outputs of this token whose key images are unknown. */
  mayHaveSpentMore(blockIndex: BlockIndex, tokenId: bigint): boolean {
    return (this.#firstUnverified.get(tokenId) ?? blockIndex) < blockIndex;
  }

  /**
   * Returns the entries that explain a block's inflows and outflows of one token.
   *
   * @param trustsAllMemos Whether every change memo is accepted, even if a sender could have forged it.
   */
  read(turnover: Turnover, trustsAllMemos = false): readonly MemoReading[] {
    const claims = this.#listClaims(turnover);
    const trusted = trustsAllMemos ? claims : this.#selectGenuine(claims, turnover);
    return this.#explain(turnover, new Set(trusted.map(({ output }) => output)));
  }

  #listClaims({ received }: Turnover): readonly Claim[] {
    return received.flatMap((output) => {
      const stated = statedPayment(returnMemoOf(output));
      if (stated === undefined) return [];
      const ownPayee = this.#findOwnPayee(stated, received);
      const outflow = ownPayee && isChange(ownPayee) ? stated.fee : stated.amount + stated.fee;
      return { output, explains: output.amount.value + outflow };
    });
  }

  /**
   * Returns the claims to accept as change. Change can go to any subaddress, where any sender can forge its memo, so the
   * claims must account exactly for the inputs that nothing else explains. If the wallet lacks key images, that sum is
   * unknown, and only change that returns to a spending subaddress is accepted.
   */
  #selectGenuine(claims: readonly Claim[], turnover: Turnover): readonly Claim[] {
    if (claims.length === 0) return claims;
    if (this.mayHaveSpentMore(turnover.blockIndex, turnover.tokenId)) {
      const spentFrom = new Set(turnover.spent.map(({ subaddressIndex }) => subaddressIndex));
      return claims.filter(({ output }) => spentFrom.has(output.subaddressIndex));
    }
    const readings = this.#explain(turnover, new Set());
    const remainder = readings.find(({ source }) => source === undefined)?.entry;
    const [match = [], ...others] =
      remainder?.kind === "sent" ? findExactMatches(claims, remainder.amount) : [];
    // If several combinations fit, one of them has a forged memo, and nothing shows which.
    return others.length === 0 ? match : [];
  }

  /** @param trusted The outputs on ordinary subaddresses that are accepted as change. */
  #explain(
    { received, spent, ...common }: Turnover,
    trusted: ReadonlySet<UnverifiedTxOut>,
  ): readonly MemoReading[] {
    const mayHaveSpentMore = this.mayHaveSpentMore(common.blockIndex, common.tokenId);
    const openGifts = new Set(spent.filter(isGift));
    const readings: MemoReading[] = [];
    const add = (entry: MemoEntry, source?: UnverifiedTxOut, created = source ? [source] : []) =>
      readings.push({ entry, source, created });
    let unexplained = spent.reduce((sum, { amount }) => sum + amount.value, 0n);
    // The value of the inputs that no memo has accounted for yet.
    let spentElsewhere = unexplained;
    let unmatched = received;
    for (const output of received) {
      const { amount, subaddressIndex } = output;
      if (!isChange(output) && !trusted.has(output)) {
        if (isDecoy(output)) continue;
        const counterparty = this.#readSender(output);
        const entry: MemoEntry = {
          kind: "received",
          ...common,
          amount: amount.value,
          counterparty,
          subaddressIndex,
          ...(counterparty && paymentRequestIdOf(output.memo)),
          ...(output.memo?.kind === "giftCodeSender" && { gift: { event: "received", value: amount.value } }),
        };
        add(entry, output);
        continue;
      }
      unexplained -= amount.value;
      const memo = trusted.has(output) ? returnMemoOf(output) : output.memo;
      const stated = statedPayment(memo);
      if (stated === undefined) continue;
      const { recipientHash, ...sent } = stated;
      const outlay = sent.amount + sent.fee;
      // Ignore a memo that claims a larger outlay than the account spent. Such a memo is wrong, regardless of who wrote
      // it.
      if (outlay + amount.value > spentElsewhere && !mayHaveSpentMore) continue;
      spentElsewhere -= outlay + amount.value;
      const ownPayee = this.#findOwnPayee(stated, unmatched);
      if (ownPayee !== undefined) {
        unmatched = unmatched.filter((other) => other !== ownPayee);
        // An output on the change subaddress is deducted where it is listed.
        unexplained -= isChange(ownPayee) ? sent.fee : outlay;
        const feeOnly = { amount: 0n, fee: sent.fee, recipients: 0, counterparty: undefined };
        const entry: MemoEntry = { kind: "sent", ...common, ...feeOnly, ...paymentRequestIdOf(memo) };
        readings.push({ entry, source: output, created: [ownPayee, output], ownPayee });
        continue;
      }
      unexplained -= outlay;
      const gift = updateGifts(openGifts, output.memo, received);
      // A view-only wallet does not hold a gift with a hashed key, so its value leaves the balance immediately.
      const unheld = gift === undefined ? this.#findUnclaimedGift(output)?.amount.value : undefined;
      unexplained -= unheld ?? 0n;
      spentElsewhere -= unheld ?? 0n;
      const entry: MemoEntry = {
        kind: "sent",
        ...common,
        ...sent,
        counterparty: recipientHash && this.identify(recipientHash),
        ...paymentRequestIdOf(memo),
        ...(gift && { gift: { event: gift.event, value: gift.output.amount.value } }),
        ...(unheld !== undefined && { amount: unheld, gift: { event: "funded", value: unheld } }),
      };
      add(entry, output, gift?.event === "funded" ? [gift.output, output] : [output]);
    }
    const unknown = { ...common, counterparty: undefined };
    for (const output of received) {
      if (output.subaddressIndex !== GIFT_CODE_SUBADDRESS || openGifts.has(output) || mayHaveSpentMore)
        continue;
      // No memo says that the account funded this output. Anyone who has had a gift code can send one and take it back.
      const { value } = output.amount;
      openGifts.add(output);
      unexplained += value;
      add({ kind: "received", ...unknown, amount: value, gift: { event: "funded", value } }, output);
    }
    for (const output of spent) {
      if (!openGifts.delete(output)) continue;
      const { value } = output.amount;
      // Another wallet may have spent the gift as an ordinary input, whose outflow a memo has already explained.
      const amount = spentElsewhere < value ? 0n : value;
      spentElsewhere -= amount;
      unexplained -= amount;
      const gift = { event: "claimed", value } as const;
      add({ kind: "sent", ...unknown, amount, fee: 0n, recipients: 1, gift }, output, []);
    }
    const explained = new Set(readings.flatMap(({ created }) => created));
    const rest = received.filter((output) => !explained.has(output));
    if (unexplained > 0n)
      add({ kind: "sent", ...unknown, amount: unexplained, fee: 0n, recipients: 1 }, undefined, rest);
    if (unexplained < 0n && !mayHaveSpentMore)
      add({ kind: "received", ...unknown, amount: -unexplained }, undefined, rest);
    // The account's payment to itself is not income.
    const ownPayees = new Set(readings.flatMap(({ ownPayee }) => ownPayee ?? []));
    return readings.filter(({ source }) => source === undefined || !ownPayees.has(source));
  }

  /** Returns the unclaimed output to which a change output's funding memo refers, if there is one. */
  #findUnclaimedGift({ memo, blockIndex, amount }: UnverifiedTxOut): FoundTxOut | undefined {
    if (memo?.kind !== "giftCodeFunding") return undefined;
    return this.#unclaimed.find(
      (gift) =>
        gift.blockIndex === blockIndex &&
        gift.amount.tokenId === amount.tokenId &&
        equalBytes(giftCodeShortHash(gift.txOut.publicKey), memo.giftCodeHash),
    );
  }

  /** Returns the payee's output if a payment's only payee is one of the account's own subaddresses. */
  #findOwnPayee(
    { amount, recipients, recipientHash }: StatedPayment,
    received: readonly UnverifiedTxOut[],
  ): UnverifiedTxOut | undefined {
    if (recipients !== 1 || recipientHash === undefined) return undefined;
    const payees = received.filter((output) => {
      const { amount: paid, memo, subaddressIndex } = output;
      if (paid.value !== amount || subaddressIndex === GIFT_CODE_SUBADDRESS) return false;
      if (returnMemoOf(output) !== undefined) return false;
      if (memo !== undefined && memo.kind !== "unused" && !("senderHash" in memo)) return false;
      // View keys cannot derive the hash of a Fog address. A cancellation needs no hash, because it cannot hide any funds.
      if (amount === 0n && subaddressIndex === CHANGE_SUBADDRESS) return true;
      return this.#isOwnHash(recipientHash, subaddressIndex);
    });
    // Another sender can pay the same amount to the same address in this block.
    const namesAccount = ({ memo }: UnverifiedTxOut) =>
      memo !== undefined && "senderHash" in memo && this.#isOwnHash(memo.senderHash, DEFAULT_SUBADDRESS);
    return payees.find(namesAccount) ?? payees[0];
  }

  #isOwnHash(addressHash: Uint8Array, subaddressIndex: bigint): boolean {
    const hashes =
      this.#ownHashes.get(subaddressIndex) ??
      [this.#account, viewKeyOf(this.#account)].map((keys) =>
        shortAddressHash(keys.subaddress(subaddressIndex)),
      );
    this.#ownHashes.set(subaddressIndex, hashes);
    return hashes.some((own) => equalBytes(own, addressHash));
  }

  #readSender(output: UnverifiedTxOut): Counterparty | undefined {
    const { memo } = output;
    if (memo === undefined || !("senderHash" in memo)) return undefined;
    const claimed = this.identify(memo.senderHash);
    const address = this.#contacts.get(bytesToHex(memo.senderHash))?.address;
    if (address === undefined) return claimed;
    // View keys cannot verify the MAC, so do not attribute the payment to a contact.
    if (!(this.#account instanceof AccountKey)) return { ...claimed, contact: undefined };
    // An invalid MAC means that the sender is impersonating a contact, so report neither the hash nor the name.
    return hasSenderMemo(this.#account, output, address) ? claimed : undefined;
  }
}

/** Returns whether an output's memo authenticates `sender`. */
export function hasSenderMemo(account: AccountKey, output: UnverifiedTxOut, sender: PublicAddress): boolean {
  const { memo, memoPayload, txOut, subaddressIndex } = output;
  if (memo === undefined || !("senderHash" in memo)) return false;
  const viewPrivateKey = account.subaddressViewPrivateKey(subaddressIndex);
  return validateSenderMemo(memoPayload, sender, viewPrivateKey, txOut.publicKey);
}

/** Returns the combinations of claims that explain exactly `value`. If there are many claims, it tries only the full set. */
function findExactMatches(claims: readonly Claim[], value: bigint): readonly (readonly Claim[])[] {
  const fitting = claims.filter(({ explains }) => explains > 0n && explains <= value);
  const combinations =
    fitting.length > MAX_SEARCHED_CLAIMS
      ? [fitting]
      : fitting.reduce<Claim[][]>((all, claim) => all.flatMap((some) => [some, [...some, claim]]), [[]]);
  return combinations.filter((some) => some.reduce((sum, { explains }) => sum + explains, 0n) === value);
}

/**
 * Updates `openGifts` from a change output's memo. A funding memo adds a gift, and a cancellation memo removes one.
 * Returns the gift event, if any.
 */
function updateGifts(
  openGifts: Set<UnverifiedTxOut>,
  memo: Memo | undefined,
  received: readonly UnverifiedTxOut[],
): { readonly event: "funded" | "cancelled"; readonly output: UnverifiedTxOut } | undefined {
  if (memo?.kind === "giftCodeFunding") {
    const gift = received.find(
      ({ subaddressIndex, txOut }) =>
        subaddressIndex === GIFT_CODE_SUBADDRESS &&
        equalBytes(giftCodeShortHash(txOut.publicKey), memo.giftCodeHash),
    );
    if (gift === undefined || openGifts.has(gift)) return undefined;
    openGifts.add(gift);
    return { event: "funded", output: gift };
  }
  if (memo?.kind !== "giftCodeCancellation") return undefined;
  const gift = [...openGifts].find(({ globalIndex }) => globalIndex === memo.globalIndex);
  if (gift === undefined) return undefined;
  openGifts.delete(gift);
  return { event: "cancelled", output: gift };
}

/**
 * Returns the destination memo on a change output that went back to the paying subaddress. Anyone who knows the address
 * can forge such a memo. Trust it only if the outputs that the account spent in the same block account for it.
 */
export function returnMemoOf({ subaddressIndex, memoPayload }: UnverifiedTxOut): Memo | undefined {
  if (subaddressIndex === CHANGE_SUBADDRESS) return undefined;
  const memo = readMemo(memoPayload, CHANGE_SUBADDRESS);
  return memo !== undefined && "totalOutlay" in memo ? memo : undefined;
}

/** Returns an output's memo, including a change memo on an ordinary subaddress, which may be forged. */
export function readChangeMemo(output: UnverifiedTxOut): Memo | undefined {
  return output.memo ?? returnMemoOf(output);
}

/** Returns whether an output's memo claims that the output is change. The memo may be forged. */
export function hasChangeMemo(output: UnverifiedTxOut): boolean {
  return statedPayment(readChangeMemo(output)) !== undefined;
}

/** Returns whether an output is the empty second output of a merge on an ordinary subaddress. */
function isDecoy(output: UnverifiedTxOut): boolean {
  return output.amount.value === 0n && returnMemoOf(output) !== undefined && !hasChangeMemo(output);
}

/** Returns whether an output is on a reserved subaddress that only the account itself pays to. */
export function isChange({ subaddressIndex, memo }: UnverifiedTxOut): boolean {
  // A claimed gift arrives at the change subaddress, but it is income from another account.
  if (memo?.kind === "giftCodeSender") return false;
  return subaddressIndex === CHANGE_SUBADDRESS || subaddressIndex === GIFT_CODE_SUBADDRESS;
}

/** Returns the outgoing payment described by a change output's memo, if any. */
export function statedPayment(memo: Memo | undefined) {
  switch (memo?.kind) {
    case "destination":
    case "destinationWithPaymentRequestId":
    case "destinationWithPaymentIntentId": {
      const { fee, totalOutlay, recipientCount: recipients, recipientHash } = memo;
      if (totalOutlay < fee) return undefined;
      // The hash is meaningless if there are no recipients.
      return {
        amount: totalOutlay - fee,
        fee,
        recipients,
        recipientHash: recipients === 0 ? undefined : recipientHash,
      };
    }
    case "defragmentation":
    case "giftCodeFunding":
    case "giftCodeCancellation": {
      // The decoy output of a merge has a fee of 0 and describes no payment.
      const { fee } = memo;
      return fee === 0n ? undefined : { amount: 0n, fee, recipients: 0, recipientHash: undefined };
    }
    default:
      return undefined;
  }
}

/** Returns the payment request id in a memo as an optional field. */
export function paymentRequestIdOf(memo: Memo | undefined): { readonly paymentRequestId?: bigint } {
  return memo !== undefined && "paymentRequestId" in memo ? { paymentRequestId: memo.paymentRequestId } : {};
}
