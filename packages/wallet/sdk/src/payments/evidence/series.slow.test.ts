import { hkdfSync } from "node:crypto";
import { AccountKey, CHANGE_SUBADDRESS } from "@mobilecoin-ts/account";
import { Point, Scalar } from "@mobilecoin-ts/curve";
import { blockVersion, createTxOut, encryptFogHint } from "@mobilecoin-ts/transaction";
import { beforeEach, expect, test, vi } from "vitest";
import { MemoryFogNetwork } from "../../testing/memory-fog-network.ts";
import { MOB, QUICKLY } from "../../testing/people.ts";
import { openWallet } from "../../wallet/open-wallet.ts";
import { deriveSeriesLock } from "../model/lock.ts";

const bob = AccountKey.fromRootEntropy(new Uint8Array(32).fill(4));
const plain = AccountKey.fromRootEntropy(new Uint8Array(32).fill(3));
const payee = { to: bob.defaultSubaddress, amount: 1n };
const inSeries = (idempotencyKey: string) => ({ ...QUICKLY, idempotencyKey, series: "wages" });

let network: MemoryFogNetwork;
let account: AccountKey;

beforeEach(async () => {
  network = await MemoryFogNetwork.create();
  account = plain.withFog(network.reports.fogAt("insecure-fog://localhost"));
  network.fund(bob.defaultSubaddress, Array<bigint>(25).fill(MOB));
  network.fund(plain.defaultSubaddress, [MOB]);
  network.fund(account.defaultSubaddress, [2n * MOB]);
});

test("a Fog wallet stops at a payment that it cannot see, even one that lands after its check", async () => {
  await using overFog = await openWallet({ account, network: network.fog });
  const lookups = vi.spyOn(network.fog, "findTxOutBlock");
  for (const key of ["a", "b"]) await overFog.pay(payee, inSeries(key));
  expect(lookups).toHaveBeenCalledOnce();

  await using withoutFog = await openWallet({ account: plain, network });
  await withoutFog.pay(payee, { ...inSeries("c"), maxInputValue: MOB });
  const unscanned = { code: "IdempotencyKeyContested", data: { unscannedBlock: 5n } };
  await expect(overFog.pay(payee, inSeries("d"))).rejects.toMatchObject(unscanned);
  await using restored = await openWallet({ account, network: network.fog });
  await restored.sync();
  await expect(restored.checkPayment(payee, inSeries("d"))).rejects.toMatchObject(unscanned);
  expect((await restored.checkPayment(payee, inSeries("a")))?.status.state).toBe("paid");
  expect((await network.networkState()).blockCount).toBe(6n);

  await restored.recover();
  expect(await (await restored.pay(payee, inSeries("d"))).confirmed(QUICKLY)).toBe(6n);
});

test("a payment is authorized again if another payment takes its position", async () => {
  await using first = await openWallet({ account, network });
  await using second = await openWallet({ account, network });
  const seen: bigint[] = [];
  const authorize = async () => {
    if (seen.push(first.blockCount) === 1) await second.pay(payee, { ...inSeries("b"), maxInputValue: MOB });
  };
  const [input] = (await first.sync()).unspent.slice(-1);
  const payment = await first.pay(payee, { ...inSeries("a"), authorize, inputs: [input!.txOut.publicKey] });
  expect([await payment.confirmed(QUICKLY), seen]).toEqual([4n, [3n, 4n]]);
});

test("derives locks that never change", () => {
  const [salt, info] = ["mobilecoin-ts payment lock", '["series",7,"wages"]'];
  const bytes = new Uint8Array(hkdfSync("sha512", plain.viewPrivateKey.toBytes(), salt, info, 64));
  const spendKey = Point.decode(plain.subaddress(CHANGE_SUBADDRESS).spendPublicKey);
  expect(deriveSeriesLock(plain, "wages", 7).publicKey).toEqual(
    spendKey.multiply(Scalar.fromBytesWide(bytes)).encode(),
  );
});

test("a third party cannot block a series", async () => {
  const { txOut } = createTxOut({
    blockVersion: blockVersion(4),
    amount: { value: 1n, tokenId: 0n },
    recipient: bob.defaultSubaddress,
    eFogHint: encryptFogHint(network.view.ingressPublicKey, bob.defaultSubaddress),
  });
  network.append([{ ...txOut, publicKey: deriveSeriesLock(account, "wages", 0).publicKey }]);
  await using wallet = await openWallet({ account, network: network.fog });
  expect(await (await wallet.pay(payee, inSeries("a"))).confirmed(QUICKLY)).toBe(4n);
});
