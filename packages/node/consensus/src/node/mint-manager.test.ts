import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { LedgerError } from "@mobilecoin-ts/ledger";
import { blockVersion, type MintTx } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { MintManager } from "./mint-manager.ts";
import { appendMints, mintConfigTx, mintTx, TEST_RULES, TOKEN } from "./testing/test-mints.ts";
import { sampleChain, TestStore } from "./testing/test-store.ts";
import { TxManager } from "./tx-manager.ts";
import { nodeValueRules } from "./value-rules.ts";

const STRANGER = new Uint8Array(32).fill(9);
const origin = sampleChain(1);

let ledger: TestStore;
let manager: MintManager;

const managerAt = (version: number) =>
  new MintManager(ledger.store, TEST_RULES.governors, blockVersion(version));

beforeEach(() => {
  ledger = new TestStore(origin);
  manager = managerAt(2);
});
afterEach(() => ledger[Symbol.asyncDispose]());

describe("a mint configuration", () => {
  test("is accepted until it is in a block", () => {
    const tx = mintConfigTx(1);
    expect(manager.refusalOfMintConfigTx(tx)).toBeUndefined();
    appendMints(ledger.store, { mintConfigTxs: [tx] });
    expect(manager.refusalOfMintConfigTx(tx)).toEqual({ code: "NonceAlreadyUsed" });
    expect(manager.refusalOfMintConfigTx(mintConfigTx(2))).toBeUndefined();
  });

  test("is rejected with the details of the error", () => {
    const rejectionOf = (...of: Parameters<typeof mintConfigTx>) =>
      manager.refusalOfMintConfigTx(mintConfigTx(...of));
    const [config] = mintConfigTx(1).prefix.configs;
    expect(rejectionOf(1, { tokenId: 7n })).toEqual({ code: "NoGovernors", detail: { tokenId: 7n } });
    expect(rejectionOf(1, { configs: [{ ...config!, tokenId: 8n }] })).toEqual({
      code: "InvalidTokenId",
      detail: { tokenId: 8n },
    });
    expect(rejectionOf(1, { nonce: new Uint8Array(3) })).toEqual({
      code: "InvalidNonceLength",
      detail: { nonceLength: 3n },
    });
    expect(rejectionOf(1, {}, STRANGER)).toEqual({ code: "InvalidSignature" });
    expect(managerAt(1).refusalOfMintConfigTx(mintConfigTx(1))).toEqual({
      code: "InvalidBlockVersion",
      detail: { blockVersion: 1 },
    });
  });

  test("must not list an entry twice, which is checked after the signature", () => {
    const entry = mintConfigTx(1).prefix.configs[0]!;
    const signers = [entry.signerSet.individualSigners[0]!, ed25519PublicKey(STRANGER)];
    const [shared, reordered] = [signers, signers.toReversed()].map((individualSigners) => ({
      ...entry,
      signerSet: { ...entry.signerSet, individualSigners },
    }));
    const configs = [entry, { ...entry, mintLimit: entry.mintLimit + 1n }, shared!, reordered!];
    expect(manager.refusalOfMintConfigTx(mintConfigTx(1, { configs }))).toBeUndefined();

    const repeating = { configs: [...configs, structuredClone(entry)] };
    expect(manager.refusalOfMintConfigTx(mintConfigTx(1, repeating))).toEqual({ code: "InvalidSignerSet" });
    expect(manager.refusalOfMintConfigTx(mintConfigTx(1, repeating, STRANGER))).toEqual({
      code: "InvalidSignature",
    });
  });

  test("with a repeated entry is valid in an older peer's vote, and its blocks and mints can be formed", () => {
    const entry = mintConfigTx(1).prefix.configs[0]!;
    const repeating = { configs: [entry, entry] };
    const tx = mintConfigTx(1, repeating);
    const unused = () => Promise.reject(new Error("mints need no transaction calls"));
    const rules = nodeValueRules(
      new TxManager({ txsAreWellFormed: unused, txsForPeer: unused }, ledger.store),
      manager,
    );
    expect(rules.isValid({ kind: "mintConfigTx", tx })).toBe(true);
    expect(rules.isValid({ kind: "mintConfigTx", tx: mintConfigTx(1, repeating, STRANGER) })).toBe(false);

    appendMints(ledger.store, { mintConfigTxs: [tx] });
    const mint = mintTx(2);
    expect(rules.isValid({ kind: "mintTx", tx: mint })).toBe(true);
    appendMints(ledger.store, { mintTxs: [manager.configured(mint)!] });
    expect(ledger.store.blockCount()).toBe(3n);
  });

  test("must not expire before the next block", () => {
    const tombstoneAt = (tombstoneBlock: bigint) =>
      manager.refusalOfMintConfigTx(mintConfigTx(1, { tombstoneBlock }))?.code;
    expect(tombstoneAt(1n)).toBe("TombstoneBlockExceeded");
    expect(tombstoneAt(2n)).toBeUndefined();
  });
});

describe("a mint", () => {
  test("is accepted once, under an active configuration and within its limit", () => {
    expect(manager.refusalOfMintTx(mintTx(1))).toEqual({ code: "NoMatchingMintConfig" });
    const config = mintConfigTx(1);
    appendMints(ledger.store, { mintConfigTxs: [config] });
    expect(manager.refusalOfMintTx(mintTx(1, {}, STRANGER))).toEqual({ code: "NoMatchingMintConfig" });
    expect(manager.refusalOfMintTx(mintTx(1, { amount: 101n }))).toEqual({ code: "AmountExceedsMintLimit" });
    expect(manager.refusalOfMintTx(mintTx(1, { eFogHint: new Uint8Array(84) }))).toEqual({
      code: "MintingToFogNotSupported",
    });
    expect(manager.refusalOfMintTx(mintTx(1))).toBeUndefined();

    appendMints(ledger.store, { mintTxs: [manager.configured(mintTx(1))!] });
    expect(manager.refusalOfMintTx(mintTx(1))).toEqual({ code: "NonceAlreadyUsed" });
    expect(manager.remainingLimit(config.prefix.tokenId)).toBe(990n);
    expect(manager.refusalOfMintTx(mintTx(2, { amount: 91n }))).toEqual({ code: "AmountExceedsMintLimit" });
    expect(manager.refusalOfMintTx(mintTx(2, { amount: 90n }))).toBeUndefined();
  });

  test("counts against the configuration that allows it", () => {
    expect(manager.configured(mintTx(1))).toBeUndefined();
    expect(manager.remainingLimit(TOKEN)).toBe(0n);
    const config = mintConfigTx(1);
    appendMints(ledger.store, { mintConfigTxs: [config] });
    expect(manager.configured(mintTx(1))).toEqual({
      mintTx: mintTx(1),
      mintConfigTx: config,
      mintConfig: config.prefix.configs[0],
    });
    expect(manager.configured(mintTx(1, {}, STRANGER))).toBeUndefined();
  });

  test("is neither accepted nor rejected if the ledger cannot be read", () => {
    appendMints(ledger.store, { mintConfigTxs: [mintConfigTx(1)] });
    const lookUp = vi.spyOn(ledger.store, "activeMintConfigForMintTx");
    const failWith = (error: Error) =>
      lookUp.mockImplementation(() => {
        throw error;
      });
    failWith(new Error("I/O error"));
    expect(() => manager.refusalOfMintTx(mintTx(1))).toThrow("I/O error");
    expect(() => manager.configured(mintTx(1))).toThrow("I/O error");
    failWith(new LedgerError("store", "InvalidMintConfig", "inconsistent"));
    expect(() => manager.refusalOfMintTx(mintTx(1))).toThrow("inconsistent");
  });
});

describe("with three minters", () => {
  const minters = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte));
  const configs = minters.map((seed) => ({
    tokenId: TOKEN,
    signerSet: { individualSigners: [ed25519PublicKey(seed)], multiSigners: [], threshold: 1 },
    mintLimit: 100n,
  }));
  const mintBy = (minter: number, nonce: number, amount: bigint) =>
    mintTx(nonce, { amount }, minters[minter]);
  const append = (...txs: MintTx[]) =>
    appendMints(ledger.store, { mintTxs: txs.map((tx) => manager.configured(tx)!) });

  beforeEach(() => {
    appendMints(ledger.store, { mintConfigTxs: [mintConfigTx(1, { configs, totalMintLimit: 200n })] });
  });

  test.each([0, 1, 2])("a mint by minter %i counts against only that minter's limit", (minter) => {
    append(mintBy(minter, 1, 100n));
    const codes = minters.map((_, other) => manager.refusalOfMintTx(mintBy(other, 2, 1n))?.code);
    expect(codes).toEqual(Array(3).fill(undefined).with(minter, "AmountExceedsMintLimit"));
  });

  test("every mint counts against the total limit", () => {
    append(mintBy(0, 1, 40n), mintBy(1, 2, 50n), mintBy(2, 3, 60n));
    expect(manager.remainingLimit(TOKEN)).toBe(50n);
    expect(manager.refusalOfMintTx(mintBy(0, 4, 50n))).toBeUndefined();
    expect(manager.refusalOfMintTx(mintBy(0, 4, 51n))).toEqual({ code: "AmountExceedsMintLimit" });
  });

  test("a mint of 0 can be appended, even at the limit", () => {
    append(mintBy(0, 1, 100n));
    append(mintBy(0, 2, 0n));
    expect(manager.remainingLimit(TOKEN)).toBe(100n);
  });

  test("every nonce in a block is used up for all minters, but not for other tokens", () => {
    append(mintBy(0, 1, 1n), mintBy(1, 2, 1n), mintBy(2, 3, 1n));
    for (const nonce of [1, 2, 3]) {
      expect(manager.refusalOfMintTx(mintBy(0, nonce, 2n))).toEqual({ code: "NonceAlreadyUsed" });
    }
    expect(manager.refusalOfMintTx(mintTx(1, { tokenId: 7n }))).toEqual({ code: "NoMatchingMintConfig" });
    expect(manager.refusalOfMintConfigTx(mintConfigTx(1, { tokenId: 7n }))?.code).toBe("NoGovernors");
  });

  test("a new configuration revokes the minters that it omits", () => {
    appendMints(ledger.store, { mintConfigTxs: [mintConfigTx(2, { configs: [configs[1]!] })] });
    const codes = minters.map((_, minter) => manager.refusalOfMintTx(mintBy(minter, 1, 1n))?.code);
    expect(codes).toEqual(["NoMatchingMintConfig", undefined, "NoMatchingMintConfig"]);
  });
});

test.each([
  ["a copy of the first one adds nothing", 100n, [60n, 40n]],
  ["a different one adds its limit", 101n, [60n, 100n, 40n]],
])("of two configurations for one minter, %s", (_, secondLimit, expected) => {
  const config = { ...(mintConfigTx(1).prefix.configs[0] ?? expect.unreachable()), mintLimit: 100n };
  const configs = [config, { ...config, mintLimit: secondLimit }];
  appendMints(ledger.store, { mintConfigTxs: [mintConfigTx(1, { configs, totalMintLimit: 1000n })] });

  const minted: bigint[] = [];
  for (const [nonce, amount] of [60n, 100n, 40n, 5n].entries()) {
    const tx = mintTx(nonce, { amount });
    const rejection = manager.refusalOfMintTx(tx);
    if (rejection !== undefined) {
      expect(rejection).toEqual({ code: "AmountExceedsMintLimit" });
      continue;
    }
    appendMints(ledger.store, { mintTxs: [manager.configured(tx) ?? expect.unreachable()] });
    minted.push(amount);
  }
  expect(minted).toEqual(expected);
});
