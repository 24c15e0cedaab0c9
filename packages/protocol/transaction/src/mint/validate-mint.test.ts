import { bytesToHex, concat, ed25519PublicKey, ed25519Sign, type SignerSet } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { describe, expect, test } from "vitest";
import { rejectionsOf } from "../tx/testing/rejections-of.ts";
import { type BlockVersion, blockVersion } from "../tx-out/block-version.ts";
import { MAX_TOMBSTONE_BLOCKS } from "../tx-out/constants.ts";
import {
  type MintConfig,
  type MintConfigTxPrefix,
  type MintTxPrefix,
  mintConfigTxPrefixHash,
  mintTxPrefixHash,
} from "./mint-tx.ts";
import { type MintValidationContext, validateMintConfigTx, validateMintTx } from "./validate-mint.ts";

const SEEDS = [1, 2, 3].map((byte) => new Uint8Array(32).fill(byte));
const KEYS = SEEDS.map(ed25519PublicKey);
const [V1, V2, V3, V4] = [1, 2, 3, 4].map(blockVersion) as [
  BlockVersion,
  BlockVersion,
  BlockVersion,
  BlockVersion,
];

const signers: SignerSet = { individualSigners: KEYS, multiSigners: [], threshold: 2 };
const nested: SignerSet = { individualSigners: [], multiSigners: [signers], threshold: 1 };
const NONCE = new Uint8Array(64).fill(7);
const G = Point.BASE.encode();
const context: MintValidationContext = { blockVersion: V3, blockIndex: 5n };

const prefix: MintTxPrefix = {
  tokenId: 1n,
  amount: 2n,
  viewPublicKey: G,
  spendPublicKey: G,
  nonce: NONCE,
  tombstoneBlock: 10n,
  eFogHint: undefined,
};
const config: MintConfig = { tokenId: 1n, signerSet: signers, mintLimit: 100n };

const configPrefix: MintConfigTxPrefix = {
  tokenId: 1n,
  configs: [config, { ...config, mintLimit: 5n }],
  nonce: NONCE,
  tombstoneBlock: 10n,
  totalMintLimit: 1n,
};

const sign = (digest: Uint8Array, count = 2): Uint8Array[] =>
  SEEDS.slice(0, count).map((seed) => ed25519Sign(seed, digest));

interface MintCase {
  readonly prefix?: Partial<MintTxPrefix>;
  readonly config?: Partial<MintConfig>;
  readonly context?: Partial<MintValidationContext>;
  readonly signatures?: number;
}

function mint(mutated: MintCase = {}): string[] {
  const mutatedPrefix = { ...prefix, ...mutated.prefix };
  const tx = { prefix: mutatedPrefix, signature: sign(mintTxPrefixHash(mutatedPrefix), mutated.signatures) };
  return rejectionsOf(() =>
    validateMintTx(tx, { ...config, ...mutated.config }, { ...context, ...mutated.context }),
  );
}

interface ConfigCase {
  readonly prefix?: Partial<MintConfigTxPrefix>;
  readonly governors?: SignerSet;
  readonly context?: Partial<MintValidationContext>;
  readonly signatures?: number;
}

function configure(mutated: ConfigCase = {}): string[] {
  const mutatedPrefix = { ...configPrefix, ...mutated.prefix };
  const tx = {
    prefix: mutatedPrefix,
    signature: sign(mintConfigTxPrefixHash(mutatedPrefix), mutated.signatures),
  };
  return rejectionsOf(() =>
    validateMintConfigTx(tx, mutated.governors ?? signers, { ...context, ...mutated.context }),
  );
}

const code = (name: string): string[] => [`mint: ${name}`];
const TOO_FAR = 6n + MAX_TOMBSTONE_BLOCKS;

describe("a mint transaction", () => {
  test("is valid from block version 2, for amounts up to the limit", () => {
    for (const version of [V2, V3, V4]) expect(mint({ context: { blockVersion: version } })).toEqual([]);
    expect(mint({ prefix: { amount: 100n } })).toEqual([]);
    expect(mint({ prefix: { amount: 0n } })).toEqual([]);
    expect(mint({ signatures: 3 })).toEqual([]);
    expect(mint({ prefix: { tombstoneBlock: 5n + MAX_TOMBSTONE_BLOCKS } })).toEqual([]);
  });

  test("is rejected with the first rule that it breaks", () => {
    // Each case also breaks every later rule.
    const all: MintCase[] = [
      { context: { blockVersion: V1 } },
      { prefix: { tokenId: 0n } },
      { prefix: { nonce: new Uint8Array(63) } },
      { prefix: { tombstoneBlock: 5n } },
      { config: { tokenId: 2n } },
      { prefix: { amount: 101n } },
      { signatures: 1 },
    ];
    const codes = [
      "InvalidBlockVersion",
      "InvalidTokenId",
      "InvalidNonceLength",
      "TombstoneBlockExceeded",
      "InvalidTokenId",
      "AmountExceedsMintLimit",
      "InvalidSignature",
    ];
    for (const [i, name] of codes.entries()) {
      const later = all.slice(i).reverse();
      expect(
        mint({
          prefix: Object.assign({}, ...later.map((mutated) => mutated.prefix)),
          config: Object.assign({}, ...later.map((mutated) => mutated.config)),
          context: Object.assign({}, ...later.map((mutated) => mutated.context)),
          signatures: 1,
        }),
      ).toEqual(code(name));
      expect(mint(all[i])).toEqual(code(name));
    }
  });

  test("is rejected if the block index is known and the tombstone block is too far ahead", () => {
    expect(mint({ prefix: { tombstoneBlock: TOO_FAR } })).toEqual(code("TombstoneBlockTooFar"));
    expect(mint({ prefix: { tombstoneBlock: TOO_FAR }, context: { blockIndex: undefined } })).toEqual([]);
    expect(mint({ prefix: { tombstoneBlock: 0n }, context: { blockIndex: undefined } })).toEqual([]);
  });

  test("is rejected at an unknown block version", () => {
    expect(mint({ context: { blockVersion: 5 as BlockVersion } })).toEqual(code("InvalidBlockVersion"));
  });

  test("is rejected for a Fog address before block version 3, after the signature check", () => {
    const toFog = { eFogHint: new Uint8Array(84) };
    expect(mint({ prefix: toFog })).toEqual([]);
    expect(mint({ prefix: toFog, context: { blockVersion: V2 } })).toEqual(code("MintingToFogNotSupported"));
    expect(mint({ prefix: toFog, context: { blockVersion: V2 }, signatures: 1 })).toEqual(
      code("InvalidSignature"),
    );
  });

  test("is rejected if it uses a small-order key that a permissive verifier would accept", () => {
    // If the key and R are both the identity and s = 0, the equation holds for every message.
    const identity = new Uint8Array(32);
    identity[0] = 1;
    const tx = { prefix, signature: [concat(identity, new Uint8Array(32))] };
    const anyone = {
      ...config,
      signerSet: { individualSigners: [identity], multiSigners: [], threshold: 1 },
    };
    expect(rejectionsOf(() => validateMintTx(tx, anyone, context))).toEqual(code("InvalidSignature"));
  });

  test("is rejected if the signer set is invalid", () => {
    expect(mint({ config: { signerSet: { ...signers, threshold: 0 } } })).toEqual(code("InvalidSignature"));
    expect(mint({ config: { signerSet: { ...signers, threshold: 4 } }, signatures: 3 })).toEqual(
      code("InvalidSignature"),
    );
  });
});

describe("a mint configuration transaction", () => {
  test("is valid from block version 2, with any limits and even with no configurations", () => {
    for (const version of [V2, V3, V4]) expect(configure({ context: { blockVersion: version } })).toEqual([]);
    expect(configure({ prefix: { configs: [] } })).toEqual([]);
    expect(configure({ prefix: { totalMintLimit: 0n } })).toEqual([]);
  });

  test("is rejected with the first rule that it breaks", () => {
    const all: ConfigCase[] = [
      { context: { blockVersion: V1 } },
      { prefix: { tokenId: 0n, configs: [] } },
      { prefix: { configs: [config, { ...config, tokenId: 2n }] } },
      { prefix: { configs: [{ ...config, signerSet: { ...signers, threshold: 0 } }] } },
      { prefix: { nonce: new Uint8Array(65) } },
      { prefix: { tombstoneBlock: 5n } },
      { signatures: 1 },
    ];
    const codes = [
      "InvalidBlockVersion",
      "InvalidTokenId",
      "InvalidTokenId",
      "InvalidSignerSet",
      "InvalidNonceLength",
      "TombstoneBlockExceeded",
      "InvalidSignature",
    ];
    for (const [i, name] of codes.entries()) {
      const later = all.slice(i).reverse();
      expect(
        configure({
          prefix: Object.assign({}, ...later.map((mutated) => mutated.prefix)),
          context: Object.assign({}, ...later.map((mutated) => mutated.context)),
          signatures: 1,
        }),
      ).toEqual(code(name));
      expect(configure(all[i])).toEqual(code(name));
    }
  });

  test("is rejected if a signer set is invalid at any level", () => {
    const bad = (signerSet: SignerSet): string[] =>
      configure({ prefix: { configs: [config, { ...config, signerSet }] } });
    expect(bad({ individualSigners: [], multiSigners: [], threshold: 0 })).toEqual(code("InvalidSignerSet"));
    expect(bad({ individualSigners: [], multiSigners: [], threshold: 1 })).toEqual(code("InvalidSignerSet"));
    expect(bad({ ...signers, threshold: 4 })).toEqual(code("InvalidSignerSet"));
    expect(bad({ ...nested, multiSigners: [{ ...signers, threshold: 4 }] })).toEqual(
      code("InvalidSignerSet"),
    );
    // Duplicate signers count toward validity, even though such a set can never be satisfied.
    expect(bad({ individualSigners: [KEYS[0]!, KEYS[0]!], multiSigners: [], threshold: 2 })).toEqual([]);
  });

  test("is rejected for nested sets before block version 3, except in the governors", () => {
    const mutated = { prefix: { configs: [{ ...config, signerSet: nested }] } };
    expect(configure(mutated)).toEqual([]);
    expect(configure({ ...mutated, context: { blockVersion: V2 } })).toEqual(code("InvalidSignerSet"));
    expect(configure({ governors: nested, context: { blockVersion: V2 } })).toEqual([]);
  });

  test("is rejected if the block index is known and the tombstone block is too far ahead", () => {
    expect(configure({ prefix: { tombstoneBlock: TOO_FAR } })).toEqual(code("TombstoneBlockTooFar"));
    expect(configure({ prefix: { tombstoneBlock: TOO_FAR }, context: { blockIndex: undefined } })).toEqual(
      [],
    );
  });
});

describe.each([0, 1, 2])("with a defect only at position %i of 3", (i) => {
  test.each<[string, Partial<MintConfig>, string]>([
    ["another token", { tokenId: 2n }, "InvalidTokenId"],
    ["an invalid signer set", { signerSet: { ...signers, threshold: 4 } }, "InvalidSignerSet"],
    ["a nested signer set at block version 2", { signerSet: nested }, "InvalidSignerSet"],
  ])("a list of configurations is rejected for %s", (_, changes, expected) => {
    const configs = [config, config, config].with(i, { ...config, ...changes });
    expect(configure({ prefix: { configs }, context: { blockVersion: V2 } })).toEqual(code(expected));
  });

  test("a list of nested signer sets is rejected", () => {
    const multiSigners = [signers, signers, signers].with(i, { ...signers, threshold: 0 });
    const configs = [{ ...config, signerSet: { ...nested, multiSigners } }];
    expect(configure({ prefix: { configs } })).toEqual(code("InvalidSignerSet"));
  });

  test.each<[string, (digest: Uint8Array) => Uint8Array]>([
    ["is by an unknown key", (digest) => ed25519Sign(new Uint8Array(32), digest)],
    ["covers a different message", () => ed25519Sign(SEEDS[i]!, new Uint8Array(32))],
    ["repeats another signer's", (digest) => ed25519Sign(SEEDS[(i + 1) % 3]!, digest)],
  ])("a signature that %s does not count toward the threshold", (_, createSignature) => {
    const signatures = (digest: Uint8Array) => sign(digest, 3).with(i, createSignature(digest));
    const mintTx = { prefix, signature: signatures(mintTxPrefixHash(prefix)) };
    const configTx = { prefix: configPrefix, signature: signatures(mintConfigTxPrefixHash(configPrefix)) };
    const verdicts = (signerSet: SignerSet) => [
      rejectionsOf(() => validateMintTx(mintTx, { ...config, signerSet }, context)),
      rejectionsOf(() => validateMintConfigTx(configTx, signerSet, context)),
    ];
    expect(verdicts({ ...signers, threshold: 2 })).toEqual([[], []]);
    expect(verdicts({ ...signers, threshold: 3 })).toEqual([
      code("InvalidSignature"),
      code("InvalidSignature"),
    ]);
  });
});

describe("prefix digests", () => {
  test("match 02 section 2.21", () => {
    expect(bytesToHex(mintTxPrefixHash(prefix))).toBe(
      "5ab3f4905ff85471d19b988c67244bbd0d5d78a4ae1216cbb3cfd7934842893c",
    );
  });

  test("cover every field", () => {
    const hashes = [
      mintTxPrefixHash(prefix),
      mintTxPrefixHash({ ...prefix, eFogHint: new Uint8Array(84) }),
      mintTxPrefixHash({ ...prefix, tokenId: 3n }),
      mintTxPrefixHash({ ...prefix, amount: 3n }),
      mintTxPrefixHash({ ...prefix, viewPublicKey: new Uint8Array(32) }),
      mintTxPrefixHash({ ...prefix, spendPublicKey: new Uint8Array(32) }),
      mintTxPrefixHash({ ...prefix, nonce: new Uint8Array(64) }),
      mintTxPrefixHash({ ...prefix, tombstoneBlock: 11n }),
      mintConfigTxPrefixHash(configPrefix),
      mintConfigTxPrefixHash({ ...configPrefix, configs: [] }),
      mintConfigTxPrefixHash({ ...configPrefix, tokenId: 3n }),
      mintConfigTxPrefixHash({ ...configPrefix, nonce: new Uint8Array(64) }),
      mintConfigTxPrefixHash({ ...configPrefix, tombstoneBlock: 11n }),
      mintConfigTxPrefixHash({ ...configPrefix, configs: [config] }),
      mintConfigTxPrefixHash({ ...configPrefix, configs: [{ ...config, mintLimit: 101n }] }),
      mintConfigTxPrefixHash({ ...configPrefix, configs: [{ ...config, tokenId: 2n }] }),
      mintConfigTxPrefixHash({ ...configPrefix, totalMintLimit: 2n }),
      mintConfigTxPrefixHash({ ...configPrefix, configs: [{ ...config, signerSet: nested }] }),
    ].map(bytesToHex);
    expect(new Set(hashes).size).toBe(hashes.length);
  });
});
