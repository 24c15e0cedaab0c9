import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  shortAddressHash,
} from "@mobilecoin-ts/account";
import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import { type AccountEvent, accountEvents, boast, effectOf } from "../testing/account-events.ts";
import { MemoReader } from "./memo-reader.ts";
import type { WalletTxOut } from "./outputs/wallet-tx-out.ts";
import { WalletState } from "./state/wallet-state.ts";

const account = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3));
const stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4)).defaultSubaddress;

/** Applies one block with the effects of these events. No two events spend the same output. */
function apply(state: WalletState, events: readonly AccountEvent[]): void {
  let unspent: readonly WalletTxOut[] = state.unspent();
  const effects = events.map((event) => {
    const effect = effectOf(account, stranger, event, unspent);
    unspent = unspent.filter((output) => !effect.spent.includes(output));
    return effect;
  });
  const outputs = effects.flatMap((effect) => effect.outputs);
  const keyImages = effects.flatMap((effect) => effect.spent.map(({ keyImage }) => keyImage));
  const firstTxOutIndex = state.blockCount * 1000n;
  state.apply({
    index: state.blockCount,
    firstTxOutIndex,
    outputs,
    keyImages,
    signedAt: 100n + state.blockCount,
  });
}

/** Reads each token's inflows and outflows in each block. */
function readEntries({ outputs, blockCount }: WalletState) {
  const reader = new MemoReader(account, new Map([["shop", stranger]]), []);
  const byToken = [...Map.groupBy(outputs, ({ amount }) => amount.tokenId)];
  return Array.from({ length: Number(blockCount) }, (_, index) => BigInt(index)).flatMap((blockIndex) =>
    byToken.flatMap(([tokenId, ofToken]) => {
      const received = ofToken.filter((output) => output.blockIndex === blockIndex);
      const spent = ofToken.filter(({ spentIn }) => spentIn === blockIndex);
      const turnover = { blockIndex, time: 100n + blockIndex, tokenId, received, spent };
      return reader.read(turnover).map(({ entry }) => entry);
    }),
  );
}

const historyOf = (blocks: readonly (readonly AccountEvent[])[]) => {
  const state = new WalletState(account, [400n]);
  for (const events of blocks) apply(state, events);
  return readEntries(state);
};

/** Returns the balance of a token according to the entries up to a block. */
function sum(entries: ReturnType<typeof readEntries>, tokenId: bigint, blockIndex: bigint): bigint {
  return entries
    .filter((entry) => entry.tokenId === tokenId && entry.blockIndex <= blockIndex)
    .reduce(
      (total, entry) => total + (entry.kind === "received" ? entry.amount : -entry.amount - entry.fee),
      0n,
    );
}

const event = accountEvents([0n, 7n, 400n]);

describe("MemoReader", () => {
  test("adds up to the balance at every block, for any sequence of events", async () => {
    const blocks = fc.array(fc.array(event, { maxLength: 4 }), { maxLength: 8 });
    await fc.assert(
      fc.property(blocks, (blocks) => {
        const state = new WalletState(account, [400n]);
        const balances = blocks.map((events) => {
          apply(state, events);
          return state.balances();
        });
        const entries = readEntries(state);
        for (const [block, balance] of balances.entries()) {
          for (const tokenId of [0n, 1n, 2n, 3n]) {
            expect(sum(entries, tokenId, BigInt(block))).toBe(balance.get(tokenId) ?? 0n);
          }
        }
        for (const entry of entries) expect(entry.amount).toBeGreaterThanOrEqual(0n);
      }),
      { numRuns: 60 },
    );
  });

  const funds: AccountEvent = { kind: "receive", tokenId: 0n, value: 100n, subaddress: 7n };
  const pay = { kind: "pay", tokenId: 0n, value: 40n, to: "stranger" } as const;

  test("reports payments without memos as sent to an unknown recipient, including the fee", () => {
    expect(historyOf([[funds], [{ ...pay, memos: "none" }]])).toEqual([
      {
        kind: "received",
        blockIndex: 0n,
        time: 100n,
        tokenId: 0n,
        amount: 100n,
        counterparty: undefined,
        subaddressIndex: 7n,
      },
      {
        kind: "sent",
        blockIndex: 1n,
        time: 101n,
        tokenId: 0n,
        amount: 43n,
        fee: 0n,
        recipients: 1,
        counterparty: undefined,
      },
    ]);
  });

  test("reports payments with memos separately from those without", () => {
    const history = historyOf([
      [funds, funds, funds],
      [
        { ...pay, memos: "history" },
        { ...pay, memos: "none" },
        { kind: "redeemGift", tokenId: 0n, value: 8n },
      ],
    ]);
    const counterparty = { addressHash: shortAddressHash(stranger), contact: "shop" };
    expect(history.slice(3)).toMatchObject([
      { kind: "sent", amount: 40n, fee: 3n, recipients: 1, counterparty },
      { kind: "received", amount: 8n, counterparty: undefined },
      { kind: "sent", amount: 43n, fee: 0n, counterparty: undefined },
    ]);
  });

  test("reports only fees for internal transfers, and reports a gift when it is claimed", () => {
    const gift: AccountEvent = { kind: "fundGift", tokenId: 0n, value: 20n };
    expect(
      historyOf([[funds, funds], [{ kind: "merge", tokenId: 0n, value: 0n }], [gift]]).slice(2),
    ).toMatchObject([
      { kind: "sent", amount: 0n, fee: 3n, recipients: 0 },
      { kind: "sent", amount: 0n, fee: 3n, recipients: 0 },
    ]);
  });

  test("reports a claimed gift and a swap's proceeds in the same block separately", () => {
    const state = new WalletState(account);
    apply(state, [funds]);
    apply(state, [{ kind: "fundGift", tokenId: 0n, value: 20n }]);
    const gift = state.unspent().filter(({ subaddressIndex }) => subaddressIndex === GIFT_CODE_SUBADDRESS);
    // An accepted swap pays the change subaddress, without a memo.
    const proceeds = { kind: "receive", tokenId: 0n, value: 5n, subaddress: CHANGE_SUBADDRESS } as const;
    state.apply({
      index: state.blockCount,
      firstTxOutIndex: 2000n,
      outputs: effectOf(account, stranger, proceeds, []).outputs,
      keyImages: gift.map(({ keyImage }) => keyImage),
      signedAt: undefined,
    });
    expect(readEntries(state).slice(2)).toMatchObject([
      { kind: "sent", amount: 20n, gift: { event: "claimed" } },
      { kind: "received", amount: 5n },
    ]);
  });

  test("ignores a memo that claims more than was spent", () => {
    const state = new WalletState(account);
    state.apply({
      index: 0n,
      firstTxOutIndex: 0n,
      outputs: [boast(account, 5n)],
      keyImages: [],
      signedAt: undefined,
    });
    expect(readEntries(state)).toMatchObject([{ kind: "received", amount: 5n }]);
  });
});
