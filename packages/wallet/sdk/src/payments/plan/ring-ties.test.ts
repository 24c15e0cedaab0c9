import { AccountKey } from "@mobilecoin-ts/account";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { signedContingentInputCodec } from "@mobilecoin-ts/transaction";
import { afterAll, afterEach, expect, test, vi } from "vitest";
import { MemoryLedger } from "../../testing/memory-ledger.ts";
import { MOB, walletOf } from "../../testing/people.ts";
import { newAttempt, preparedPaymentOf } from "../journal/attempt.ts";
import { fetchRings } from "./rings.ts";

/** More than a swap requests, so that the ledger's size does not limit the request. */
const OUTPUT_COUNT = 320;

const account = AccountKey.random();
const ledger = new MemoryLedger();
ledger.fund(account.defaultSubaddress, Array<bigint>(OUTPUT_COUNT).fill(MOB));
const wallet = await walletOf(account, ledger);
/** All outputs of the ledger, in ascending order of public key. */
const outputs = (await wallet.sync()).outputs.toSorted((a, b) =>
  compareBytes(a.txOut.publicKey, b.txOut.publicKey),
);
const byKey = outputs.map(({ globalIndex }) => globalIndex);
const state = await ledger.networkState();
const sort = (ring: readonly bigint[]) => byKey.filter((index) => ring.includes(index));

afterAll(() => wallet.close());
afterEach(() => void vi.restoreAllMocks());

async function draw(real: readonly bigint[], offered: readonly bigint[] = []) {
  const inputs = real.map((index) => outputs[byKey.indexOf(index)]!);
  const { rings, offerProofs } = await fetchRings(ledger, { account, inputs, state, offered });
  expect(offerProofs.map(({ index }) => index)).toEqual(offered);
  return rings.map((ring) => ring.map(({ index }) => index));
}

/** Returns whether so many outputs have lower keys than a ring's members that the spares include one. */
const hasLowerSpares = (ring: readonly bigint[]) => byKey.indexOf(sort(ring)[0]!) >= 15;

/** Returns the first input whose usual ring satisfies a condition, and that ring. */
async function findRing(isWanted: (ring: readonly bigint[]) => boolean) {
  for (const index of byKey) {
    const [ring] = await draw([index]);
    if (isWanted(ring!)) return ring!;
  }
  throw new Error("no input has such a ring");
}

test("an overlap with an offer changes neither the rings nor the number of requested outputs", async () => {
  const real = byKey.slice(-2);
  const rings = await draw(real);
  const members = rings.flat();
  expect(new Set(members).size).toBe(22);
  const others = byKey.filter((index) => !members.includes(index));
  const requests = vi.spyOn(ledger, "provenTxOuts");
  for (const shared of [[], [real[0]!], [rings[0]![3]!], members.slice(5, 15)])
    expect(await draw(real, [...others.slice(shared.length, 11), ...shared])).toEqual(rings);
  const tied = sort(rings[0]!);
  expect(await draw(real, tied)).not.toEqual(rings);
  const sizes = requests.mock.calls.map(([indices]) => new Set(indices).size);
  expect(sizes).toEqual(Array<number>(5).fill(3 * 11 + 256));
});

test("a ring that starts with the offer's first member keeps it, and gains a lower one", async () => {
  const ring = await findRing((ring) => hasLowerSpares(ring) && sort(ring)[0] !== ring[0]);
  const [after] = await draw([ring[0]!], sort(ring));
  expect(after!.filter((index) => ring.includes(index))).toHaveLength(10);
  expect(after![0]).toBe(ring[0]);
  expect(sort(after!)[1]).toBe(sort(ring)[0]);
});

test("a real input that is the offer's first member gains a lower mixin", async () => {
  const ring = await findRing((ring) => hasLowerSpares(ring) && sort(ring)[0] === ring[0]);
  const [after] = await draw([ring[0]!], sort(ring));
  expect([after![0], sort(after!)[1]]).toEqual([ring[0], ring[0]]);
});

test("if no key is lower than the shared member's, a mixin is replaced and an input is rejected", async () => {
  const lowest = byKey[0]!;
  const offered = byKey.slice(0, 11);
  await expect(draw([lowest], offered)).rejects.toMatchObject({ code: "InvalidOffer" });
  // Six rings use a fifth of the outputs, so many such sets of inputs have the lowest one as a mixin.
  for (let first = 1; first < OUTPUT_COUNT - 6; first++) {
    const real = byKey.slice(first, first + 6);
    const before = (await draw(real)).flat();
    if (!before.includes(lowest)) continue;
    const after = (await draw(real, offered)).flat();
    expect(before.filter((index) => !after.includes(index))).toEqual([lowest]);
    expect(new Set(after).size).toBe(66);
    return;
  }
  expect.unreachable("no ring has the lowest output");
});

test("a retry keeps its own stored ring, although the offer's ring also has the input", async () => {
  const { bytes } = await wallet.swaps.offer(MOB, { value: 5000n, tokenId: 1n });
  const { txIn } = signedContingentInputCodec.decode(bytes);
  const input = outputs.find(({ globalIndex }) => globalIndex === txIn.proofs[5]!.index)!;
  const stored = [input.globalIndex, ...byKey.filter((index) => index !== input.globalIndex).slice(-10)];
  const proofs = (await ledger.provenTxOuts(stored)).map(({ proof }) => proof);
  await wallet.pay({ to: wallet.address, amount: 1n });
  const tx = ledger.proposed.at(-1)!;
  const inputs = [txIn, { ring: [], proofs, inputRules: undefined }];
  const attempt = newAttempt(preparedPaymentOf({ ...tx, prefix: { ...tx.prefix, inputs } }), []);
  for (const spent of [
    { keyImages: [new Uint8Array(32), input.keyImage] },
    { isSigned: false, keyImages: [], inputs: [input.txOut.publicKey] },
  ]) {
    const attempts = [{ ...attempt, ...spent }];
    const { rings } = await fetchRings(ledger, { account, inputs: [input], state, attempts });
    expect(sort(rings[0]!.map(({ index }) => index))).toEqual(sort(stored));
  }
});
