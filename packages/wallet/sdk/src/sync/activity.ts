import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { type BlockIndex, type Memo, validateSenderMemo } from "@mobilecoin-ts/transaction";
import type { AccountKeys } from "../signing/account-keys.ts";
import { readMemo, type UnverifiedTxOut, type WalletTxOut } from "./wallet-tx-out.ts";

/** Who stands on the other side of a payment, as far as its memo tells. */
export interface Counterparty {
  /** Short address hash, 16 bytes. */
  readonly addressHash: Uint8Array;
  /** The contact whose address it is. For a sender this is proven by the memo's MAC. */
  readonly contact: string | undefined;
}

/** One line of an account's history. */
export type ActivityEntry = {
  readonly blockIndex: BlockIndex;
  /** Unix seconds, where the ledger tells. */
  readonly time: bigint | undefined;
  readonly tokenId: bigint;
  /** In smallest units; of a payment made, without the fee. */
  readonly amount: bigint;
  /** Undefined where no memo tells, or none that is to be believed. */
  readonly counterparty: Counterparty | undefined;
  /** Of the payment request that was answered, where a memo has one. Anybody who knows a request's id can write it. */
  readonly paymentRequestId?: bigint;
} & (
  | {
      readonly kind: "received";
      /** Which subaddress was paid; undefined where that is not known. */
      readonly subaddressIndex?: bigint | undefined;
    }
  | {
      readonly kind: "sent";
      /** 0 where no memo tells it: `amount` then includes it. */
      readonly fee: bigint;
      /** How many were paid, `counterparty` the last of them; 0 where only a fee was paid, as for merging outputs. */
      readonly recipients: number;
    }
);

/** What became of one token in one block, as far as an account is concerned. */
interface Turnover {
  readonly blockIndex: BlockIndex;
  readonly time: bigint | undefined;
  readonly tokenId: bigint;
  readonly received: UnverifiedTxOut[];
  /** Sum of the outputs that were spent, as far as is known. */
  spent: bigint;
  /** The subaddresses that had received them. */
  readonly spentFrom: Set<bigint>;
}

/**
 * The history that the ledger itself tells: outputs received, and payments made, which memos on change outputs record. A
 * wallet restored from its phrase tells the same. What left the account and no memo explains, since other wallets may
 * write none, is told as one payment to an unknown recipient a block, so that at every block all that was received less
 * all that was sent, fees included, is the balance.
 *
 * @param unverified outputs, oldest first, of which nobody knows whether they are spent: as long as there are any, what left the account since is told
 * by memos alone
 */
export function activityOf(
  account: AccountKeys,
  outputs: readonly WalletTxOut[],
  contacts: ReadonlyMap<string, PublicAddress>,
  unverified: readonly UnverifiedTxOut[] = [],
): readonly ActivityEntry[] {
  const nameOfHash = new Map(
    [...contacts].map(([name, address]) => [bytesToHex(shortAddressHash(address)), name]),
  );
  const counterpartyOf = (addressHash: Uint8Array): Counterparty => ({
    addressHash,
    contact: nameOfHash.get(bytesToHex(addressHash)),
  });
  const firstUnverified = new Map(
    unverified.map(({ amount, blockIndex }) => [amount.tokenId, blockIndex] as const).reverse(),
  );
  return turnoversOf(outputs, unverified).flatMap(({ received, spent, spentFrom, ...common }) => {
    const unverifiedSince = firstUnverified.get(common.tokenId);
    const mayHaveSpentMore = unverifiedSince !== undefined && unverifiedSince < common.blockIndex;
    const entries: ActivityEntry[] = [];
    let unexplained = spent;
    // What the inputs of payments were worth whose memos are not read yet.
    let spentElsewhere = spent;
    for (const output of received) {
      const { amount, subaddressIndex } = output;
      const returned = spentFrom.has(subaddressIndex) ? returnMemoOf(output) : undefined;
      if (!isChange(output) && returned === undefined) {
        const counterparty = senderOf(account, output, contacts, counterpartyOf);
        const requestId = counterparty === undefined ? {} : paymentRequestIdOf(output.memo);
        entries.push({
          ...{ kind: "received", ...common, amount: amount.value, counterparty, subaddressIndex },
          ...requestId,
        });
        continue;
      }
      unexplained -= amount.value;
      const stated = statedPayment(returned ?? output.memo);
      if (stated === undefined) continue;
      const { recipientHash, ...sent } = stated;
      const outlay = sent.amount + sent.fee;
      // Whoever wrote a memo that speaks of more than was spent, it is wrong.
      if (outlay + amount.value > spentElsewhere && !mayHaveSpentMore) continue;
      spentElsewhere -= outlay + amount.value;
      unexplained -= outlay;
      const counterparty = recipientHash === undefined ? undefined : counterpartyOf(recipientHash);
      entries.push({ kind: "sent", ...common, ...sent, counterparty, ...paymentRequestIdOf(output.memo) });
    }
    const unknown = { ...common, counterparty: undefined };
    if (unexplained > 0n)
      entries.push({ kind: "sent", ...unknown, amount: unexplained, fee: 0n, recipients: 1 });
    if (unexplained < 0n && !mayHaveSpentMore)
      entries.push({ kind: "received", ...unknown, amount: -unexplained });
    return entries;
  });
}

/** By block and token, oldest first. */
function turnoversOf(
  outputs: readonly WalletTxOut[],
  unverified: readonly UnverifiedTxOut[],
): readonly Turnover[] {
  const turnovers = new Map<string, Turnover>();
  const turnoverOf = (blockIndex: BlockIndex, tokenId: bigint, time: bigint | undefined): Turnover => {
    const key = `${blockIndex} ${tokenId}`;
    const turnover = turnovers.get(key) ?? {
      blockIndex,
      time,
      tokenId,
      received: [],
      spent: 0n,
      spentFrom: new Set<bigint>(),
    };
    turnovers.set(key, turnover);
    return turnover;
  };
  for (const output of outputs) {
    const { tokenId, value } = output.amount;
    turnoverOf(output.blockIndex, tokenId, output.receivedAt).received.push(output);
    if (output.spentIn === undefined) continue;
    const spending = turnoverOf(output.spentIn, tokenId, output.spentAt);
    spending.spent += value;
    spending.spentFrom.add(output.subaddressIndex);
  }
  for (const output of unverified) {
    turnoverOf(output.blockIndex, output.amount.tokenId, output.receivedAt).received.push(output);
  }
  return [...turnovers.values()].sort((a, b) => Number(a.blockIndex - b.blockIndex));
}

/**
 * The memo of change that came back to the subaddress that had paid. Anybody can write it who knows the address: it is to be believed
 * where money of that subaddress was spent in the same block.
 */
export function returnMemoOf({ subaddressIndex, memoPayload }: UnverifiedTxOut): Memo | undefined {
  if (subaddressIndex === CHANGE_SUBADDRESS) return undefined;
  const memo = readMemo(memoPayload, CHANGE_SUBADDRESS);
  return memo !== undefined && "totalOutlay" in memo ? memo : undefined;
}

/** Whether an output lies where only the account itself pays to: nobody else knows these addresses. */
function isChange({ subaddressIndex, memo }: UnverifiedTxOut): boolean {
  // Redeeming a gift code brings what was another's to the change subaddress.
  if (memo?.kind === "giftCodeSender") return false;
  return subaddressIndex === CHANGE_SUBADDRESS || subaddressIndex === GIFT_CODE_SUBADDRESS;
}

/** What a memo on a change output states to have been paid, as far as money left the account. */
function statedPayment(memo: Memo | undefined) {
  switch (memo?.kind) {
    case "destination":
    case "destinationWithPaymentRequestId":
    case "destinationWithPaymentIntentId": {
      const { fee, totalOutlay, recipientCount: recipients, recipientHash } = memo;
      if (totalOutlay < fee) return undefined;
      // Where nobody was paid, the hash names nobody.
      return {
        ...{ amount: totalOutlay - fee, fee, recipients },
        recipientHash: recipients === 0 ? undefined : recipientHash,
      };
    }
    case "defragmentation":
    case "giftCodeFunding":
    case "giftCodeCancellation": {
      // The decoy beside merged outputs states nothing.
      const { fee } = memo;
      return fee === 0n ? undefined : { amount: 0n, fee, recipients: 0, recipientHash: undefined };
    }
    default:
      return undefined;
  }
}

function paymentRequestIdOf(memo: Memo | undefined): { readonly paymentRequestId?: bigint } {
  return memo !== undefined && "paymentRequestId" in memo ? { paymentRequestId: memo.paymentRequestId } : {};
}

function senderOf(
  account: AccountKeys,
  { memo, memoPayload, txOut, subaddressIndex }: UnverifiedTxOut,
  contacts: ReadonlyMap<string, PublicAddress>,
  counterpartyOf: (addressHash: Uint8Array) => Counterparty,
): Counterparty | undefined {
  if (memo === undefined || !("senderHash" in memo)) return undefined;
  const claimed = counterpartyOf(memo.senderHash);
  const address = claimed.contact === undefined ? undefined : contacts.get(claimed.contact);
  if (address === undefined) return claimed;
  // View keys cannot check the MAC: then nobody is named.
  if (!(account instanceof AccountKey)) return { ...claimed, contact: undefined };
  const viewPrivateKey = account.subaddressViewPrivateKey(subaddressIndex);
  // A hash that the MAC does not prove is a stranger using a friend's name: tell neither.
  return validateSenderMemo(memoPayload, address, viewPrivateKey, txOut.publicKey) ? claimed : undefined;
}
