import {
  AccountKey,
  CHANGE_SUBADDRESS,
  GIFT_CODE_SUBADDRESS,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import * as fc from "fast-check";
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import type { WalletTxOut } from "../account/outputs/wallet-tx-out.ts";
import { memoryStore } from "../store/memory-store.ts";
import { accountEvents, effectOf } from "../testing/account-events.ts";
import { MemoryFogNetwork } from "../testing/memory-fog-network.ts";
import { MemoryLedger } from "../testing/memory-ledger.ts";
import { FEE, MOB } from "../testing/people.ts";
import { type OpenWalletOptions, openWallet } from "./open-wallet.ts";
import type { OpenWallet } from "./opened-wallet.ts";

let network: MemoryFogNetwork;
let alice: AccountKey;
let bob: AccountKey;
let stranger: PublicAddress;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  const fog = network.reports.fogAt("insecure-fog://localhost");
  alice = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3), fog);
  bob = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4), fog);
  stranger = AccountKey.fromRootEntropy(new Uint8Array(32).fill(5)).defaultSubaddress;
});

/** Returns two wallets for the same account: one over Fog and one over the full ledger. `options.store` is the first one's. */
async function both(account = alice, options: Partial<OpenWalletOptions> = {}) {
  const fog = await openWallet({ account, network: network.fog, ...options });
  const full = await openWallet({ account, network, ...options, store: memoryStore() });
  onTestFinished(async () => {
    await Promise.all([fog.close(), full.close()]);
  });
  return { fog, full };
}

/** Returns the unspent balances of some outputs at a block count. */
function balancesAt(blockCount: bigint, outputs: readonly WalletTxOut[]): ReadonlyMap<bigint, bigint> {
  const sums = new Map<bigint, bigint>();
  for (const { blockIndex, spentIn, amount } of outputs) {
    if (blockIndex >= blockCount) continue;
    const value = spentIn !== undefined && spentIn < blockCount ? 0n : amount.value;
    sums.set(amount.tokenId, (sums.get(amount.tokenId) ?? 0n) + value);
  }
  return sums;
}

/** Returns everything that a wallet reports, except for Fog hints, which Fog does not return. */
async function reportedState(wallet: OpenWallet) {
  const { blockCount } = wallet;
  const outputs = wallet.snapshot.outputs.map(({ txOut: { eFogHint: _, ...txOut }, ...output }) => ({
    ...output,
    txOut,
  }));
  const contacts = new Map([["stranger", stranger]]);
  return {
    blockCount,
    outputs,
    bySubaddress: wallet.snapshot.balancesBySubaddress(),
    history: (await wallet.history({ contacts })).entries,
  };
}

describe("a wallet over Fog", () => {
  test("reports the same balance and history as a full-ledger wallet, for any sequence of events", async () => {
    // The first subaddress is tracked by default, the second once the first is paid, and the third explicitly.
    const events = fc.array(accountEvents([0n, 2n, 4n, 400n]), { maxLength: 3 });
    const fed = fc.record({ view: fc.nat(3), ledger: fc.nat(3) });
    await fc.assert(
      fc.property(fc.array(fc.tuple(events, fed), { maxLength: 8 }), async (blocks) => {
        network = await MemoryFogNetwork.create();
        // A first sync reads the ledger's first output, and would wait for Fog to have one.
        network.fund(stranger, [1n]);
        network.isHeldBack = true;
        const options = { subaddresses: [400n], gapLimit: 3n, store: memoryStore() };
        const { fog, full } = await both(alice, options);
        const hintFor = (address: PublicAddress) =>
          network.hintFor(isChange(address) ? alice.defaultSubaddress : address);
        /** The state of the full-ledger wallet after each block. */
        const known = [full.snapshot.outputs, (await full.sync()).outputs];
        for (const [happening, { view, ledger }] of blocks) {
          let unspent: readonly WalletTxOut[] = full.snapshot.outputs.filter(
            ({ spentIn }) => spentIn === undefined,
          );
          const effects = happening.map((event) => {
            const effect = effectOf(alice, stranger, event, unspent, hintFor);
            unspent = unspent.filter((output) => !effect.spent.includes(output));
            return effect;
          });
          const keyImages = effects.flatMap(({ spent }) => spent.map(({ keyImage }) => keyImage));
          network.append(
            effects.flatMap(({ outputs }) => outputs),
            keyImages,
          );
          await full.sync();
          known.push(full.snapshot.outputs);
          network.feed("view", view);
          network.feed("ledger", ledger);
          await fog.sync();
          // A later payment may make the wallet track a subaddress that was paid in these blocks.
          const count = fog.blockCount;
          expect(known.slice(Number(count)).map((outputs) => balancesAt(count, outputs))).toContainEqual(
            new Map([...fog.snapshot.balances].map(([tokenId, { total }]) => [tokenId, total])),
          );
        }
        network.feed("view");
        network.feed("ledger");
        await fog.sync();
        expect(await reportedState(fog)).toEqual(await reportedState(full));
        await fog.close();
        const reopened = (await both(alice, options)).fog;
        expect(await reportedState(reopened)).toEqual(await reportedState(full));
      }),
      { numRuns: 15 },
    );
  });

  const isChange = ({ viewPublicKey }: PublicAddress) =>
    [CHANGE_SUBADDRESS, GIFT_CODE_SUBADDRESS].some(
      (index) => bytesToHex(alice.subaddress(index).viewPublicKey) === bytesToHex(viewPublicKey),
    );

  test("pays another Fog wallet, and both find their outputs", async () => {
    network.fund(stranger, Array<bigint>(40).fill(1n));
    network.fund(alice.defaultSubaddress, [3n * MOB, 2n * MOB]);
    const { fog, full } = await both();
    const sent = await fog.pay({ to: bob.defaultSubaddress, amount: 4n * MOB });
    expect(await sent.confirmed({ pollInterval: 1 })).toBe(2n);
    expect(fog.snapshot.balance().total).toBe(MOB - FEE);
    await full.sync();
    // Only the payer's store has the payment, so the history is compared on another device.
    const other = (await both()).fog;
    await other.sync();
    const expected = await reportedState(full);
    expect(await reportedState(other)).toEqual(expected);
    expect(await reportedState(fog)).toEqual({ ...expected, history: expect.any(Array) });
    const ofBob = await both(bob);
    await Promise.all([ofBob.fog.sync(), ofBob.full.sync()]);
    expect(await reportedState(ofBob.fog)).toEqual(await reportedState(ofBob.full));
    expect(ofBob.fog.snapshot.balance().total).toBe(4n * MOB);
  });

  test("does not select an output that is already spent, even while the balance includes it", async () => {
    network.fund(stranger, Array<bigint>(40).fill(1n));
    network.fund(alice.defaultSubaddress, [MOB]);
    const { fog, full } = await both();
    await full.sync();
    network.isHeldBack = true;
    network.append([], [full.snapshot.outputs[0]!.keyImage]);
    network.feed("ledger");
    await fog.sync();
    expect(fog.snapshot.balance().total).toBe(MOB);
    const payment = { to: stranger, amount: MOB / 2n };
    await expect(fog.prepare(payment)).rejects.toMatchObject({ code: "FogUnavailable", retryable: true });
    network.feed("view");
    await expect(fog.prepare(payment)).rejects.toMatchObject({ code: "InsufficientFunds" });
  });

  test("detects that another payment spent its inputs", async () => {
    network.fund(stranger, Array<bigint>(40).fill(1n));
    network.fund(alice.defaultSubaddress, [3n * MOB]);
    const { fog, full } = await both();
    const payment = { to: bob.defaultSubaddress, amount: MOB };
    network.fates.push("forgotten");
    const submitted = await fog.submit(await fog.prepare(payment));
    await (await full.pay(payment)).confirmed();
    const lost = { code: "SpentByAnotherPayment", retryable: true };
    await expect(submitted.confirmed({ pollInterval: 1 })).rejects.toMatchObject(lost);
  });

  test("reports that it cannot read blocks that Fog missed, and continues", async () => {
    network.fund(alice.defaultSubaddress, [MOB]);
    network.view.lose();
    network.fund(alice.defaultSubaddress, [MOB]);
    network.view.replace();
    const blocks = vi.spyOn(network.ledgerService.client, "blocks").mockRejectedValue(new Error("offline"));
    const { fog } = await both();
    await fog.sync();
    expect(network.problems).toMatchObject([{ code: "Behind" }]);
    expect(fog.snapshot.balance().total).toBe(MOB);
    blocks.mockRestore();
    await fog.sync();
    expect(fog.snapshot.balance().total).toBe(2n * MOB);
  });

  test("limits a payment's tombstone block to the expiry of its Fog key", async () => {
    network.fund(stranger, Array<bigint>(40).fill(1n));
    network.fund(alice.defaultSubaddress, [3n * MOB]);
    const payment = { to: bob.defaultSubaddress, amount: MOB };
    for (const wallet of Object.values(await both())) {
      await network.publishKey(7n);
      expect((await wallet.prepare(payment)).tombstoneBlock).toBe(7n);
      await network.publishKey(2n);
      const expired = { code: "FogKeyUnavailable", retryable: true };
      await expect(wallet.prepare(payment)).rejects.toMatchObject(expired);
    }
  });

  test("does not pay a Fog address whose key is unavailable", async () => {
    const ledger = new MemoryLedger();
    ledger.fund(stranger, Array<bigint>(40).fill(1n));
    ledger.fund(alice.defaultSubaddress, [3n * MOB]);
    await using wallet = await openWallet({ account: alice.withFog(undefined), network: ledger });
    const expectedError = { code: "FogKeyUnavailable", retryable: false };
    await expect(wallet.prepare({ to: bob.defaultSubaddress, amount: 1n })).rejects.toMatchObject(
      expectedError,
    );
    await expect(wallet.prepare({ to: stranger, amount: 1n })).resolves.toBeDefined();
  });
});
