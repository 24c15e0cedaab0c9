import { bytesToHex, ed25519PublicKey, encodeEd25519PublicDer, encodePem } from "@mobilecoin-ts/crypto";
import { describe, expect, it } from "vitest";
import { signGovernors, TEST_MINTING_TRUST_ROOT_SEED } from "./blockchain-config.ts";
import { DEFAULT_TOKENS_CONFIG, parseTokensConfig, withGovernorsSignature } from "./tokens-config.ts";

const key = (fill: number) => ed25519PublicKey(new Uint8Array(32).fill(fill));
const single = (fill: number) => ({
  type: "Single",
  pub_key: encodePem("PUBLIC KEY", encodeEd25519PublicDer(key(fill))),
});
const MOB = { token_id: 0, minimum_fee: 400_000_000 };
const SIGNATURE = "ab".repeat(64);

const file = (tokens: readonly object[], rest: object = {}) => JSON.stringify({ tokens, ...rest });
const rejection = (code: string) => expect.objectContaining({ name: "ConsensusError", code });

describe("parseTokensConfig", () => {
  it("parses fees, governors and the governors signature", () => {
    const config = parseTokensConfig(
      file(
        [
          MOB,
          {
            token_id: 1,
            minimum_fee: 1024,
            signer_identities: {
              Alice: single(1),
              Board: {
                type: "MultiSig",
                threshold: 2,
                signers: [single(2), { type: "Identity", name: "Alice" }],
              },
            },
            governors: {
              type: "MultiSig",
              threshold: 1,
              signers: [{ type: "Identity", name: "Board" }, single(3)],
            },
          },
        ],
        { governors_signature: SIGNATURE },
      ),
    );
    expect([...config.fees]).toEqual([
      [0n, 400_000_000n],
      [1n, 1024n],
    ]);
    expect(config.governors.get(1n)).toEqual({
      individualSigners: [key(3)],
      multiSigners: [{ individualSigners: [key(2), key(1)], multiSigners: [], threshold: 2 }],
      threshold: 1,
    });
    expect(bytesToHex(config.governorsSignature!)).toBe(SIGNATURE);
  });

  it("uses the default fee for token 0, and accepts 64-bit values", () => {
    const large =
      '{"tokens":[{"token_id":0},{"token_id":18446744073709551615,"minimum_fee":9007199254740993}]}';
    expect([...parseTokensConfig(large).fees]).toEqual([
      [0n, 400_000_000n],
      [2n ** 64n - 1n, 9007199254740993n],
    ]);
    expect([...DEFAULT_TOKENS_CONFIG.fees]).toEqual([[0n, 400_000_000n]]);
  });

  it("treats an empty signature as absent", () => {
    expect(parseTokensConfig(file([MOB], { governors_signature: "" })).governorsSignature).toBeUndefined();
  });

  it.each<[string, readonly object[], string]>([
    ["a duplicate token", [MOB, MOB], "DuplicateTokenConfig"],
    ["no token 0", [{ token_id: 1, minimum_fee: 1024 }], "MissingMobConfig"],
    ["no token", [], "MissingMobConfig"],
    ["a token without a fee", [MOB, { token_id: 1 }], "MissingMinimumFee"],
    ["a fee below the bounds", [{ token_id: 0, minimum_fee: 9_999 }], "FeeOutOfBounds"],
    ["a fee at the upper bound", [{ token_id: 0, minimum_fee: 10 ** 12 }], "FeeOutOfBounds"],
    [
      "allow_any_fee on a token other than 0",
      [MOB, { token_id: 1, minimum_fee: 1, allow_any_fee: true }],
      "AllowAnyFeeNotAllowed",
    ],
    ["governors of token 0", [{ ...MOB, governors: single(1) }], "MintConfigNotAllowed"],
    [
      "governors with an unreachable threshold",
      [
        MOB,
        { token_id: 1, minimum_fee: 1, governors: { type: "MultiSig", threshold: 2, signers: [single(1)] } },
      ],
      "InvalidSignerSet",
    ],
    [
      "undefined governors",
      [
        MOB,
        {
          token_id: 1,
          minimum_fee: 1,
          governors: { type: "Identity", name: "alice" },
          signer_identities: { Alice: single(1) },
        },
      ],
      "InvalidSignerSet",
    ],
  ])("refuses %s", (_, tokens, code) => {
    expect(() => parseTokensConfig(file(tokens))).toThrow(rejection(code));
  });

  it.each([0, 1, 2])("applies the rules to entry %i of 3", (i) => {
    const others = [1, 2].map((id) => ({ token_id: id, minimum_fee: 128 }));
    const parse = (rest: readonly object[], entry: object) => () =>
      parseTokensConfig(file(rest.toSpliced(i, 0, entry)));
    expect(parse(others, MOB)).not.toThrow();
    expect(parse(others, { ...MOB, minimum_fee: 128 })).toThrow(rejection("FeeOutOfBounds"));
    const valid = [MOB, others[0]!];
    expect(parse(valid, { token_id: 1, minimum_fee: 256 })).toThrow(rejection("DuplicateTokenConfig"));
    expect(parse(valid, { token_id: 2 })).toThrow(rejection("MissingMinimumFee"));
    expect(parse(valid, { ...others[1], allow_any_fee: true })).toThrow(rejection("AllowAnyFeeNotAllowed"));
  });

  it("accepts fees at the bounds, and any fee if allow_any_fee is set", () => {
    for (const token of [
      { token_id: 0, minimum_fee: 10_000 },
      { token_id: 0, minimum_fee: 10 ** 12 - 1 },
    ]) {
      expect(() => parseTokensConfig(file([token]))).not.toThrow();
    }
    expect(parseTokensConfig(file([{ token_id: 0, minimum_fee: 1, allow_any_fee: true }])).fees.get(0n)).toBe(
      1n,
    );
  });

  it.each<[string, string, string]>([
    [
      "a signature of the wrong length",
      file([MOB], { governors_signature: "ab" }),
      "governors_signature must be 64 bytes in hex",
    ],
    [
      "a non-integer fee",
      file([{ token_id: 0, minimum_fee: 1.5 }]),
      "tokens[0].minimum_fee must be an integer",
    ],
    [
      "an invalid key",
      file([MOB, { token_id: 1, minimum_fee: 1, governors: { type: "Single", pub_key: "x" } }]),
      "tokens[1].governors.pub_key is not a PEM-encoded Ed25519 public key",
    ],
    [
      "an unknown kind of signer",
      file([MOB, { token_id: 1, minimum_fee: 1, governors: { type: "single" } }]),
      "has an unknown type",
    ],
    [
      "a flag that is a string",
      file([{ ...MOB, allow_any_fee: "yes" }]),
      "must be true or false, not a string",
    ],
    ["no list of tokens", "{}", "tokens is missing"],
  ])("refuses %s", (_, text, message) => {
    expect(() => parseTokensConfig(text)).toThrow(
      expect.objectContaining({ code: "InvalidField", message: expect.stringContaining(message) }),
    );
  });
});

describe("a tokens.json with mistakes", () => {
  const warningsOf = (json: string): string[] => {
    const warnings: string[] = [];
    parseTokensConfig(json, { name: "tokens.json", onWarning: (warning) => warnings.push(warning) });
    return warnings;
  };

  it("is parsed like the reference does, with a warning for each misspelled field", () => {
    const json = `{ "tokens": [
      { "token_id": 0, "minimum_fees": 1000000 },
      { "token_id": 1, "minimum_fee": 1024, "governor": { "type": "Single", "pub_key": "x" } }
    ] }`;
    expect([...parseTokensConfig(json).fees]).toEqual([
      [0n, 400_000_000n],
      [1n, 1024n],
    ]);
    expect(warningsOf(json)).toEqual([
      expect.stringMatching(
        /^tokens\.json, line 2, column 24: .*minimum_fees .* did you mean minimum_fee\?$/,
      ),
      expect.stringMatching(/^tokens\.json, line 3, column 45: .*governor .* did you mean governors\?$/),
    ]);
  });

  it("produces no warnings if all fields are known", () => {
    const governors = { type: "MultiSig", threshold: 1, signers: [{ type: "Identity", name: "a" }] };
    const token = { token_id: 1, minimum_fee: 1, governors, signer_identities: { a: single(1) } };
    expect(warningsOf(file([MOB, token], { governors_signature: SIGNATURE }))).toEqual([]);
  });

  it("is rejected with the file name if its content breaks a rule", () => {
    const json = file([MOB, { token_id: 1, minimum_fees: 1024 }]);
    expect(() => parseTokensConfig(json, { name: "tokens.json" })).toThrow(
      expect.objectContaining({
        code: "MissingMinimumFee",
        message: expect.stringMatching(/^tokens\.json: token 1 /),
      }),
    );
  });

  it("is rejected with the file, line, column and cause if it is not valid JSON", () => {
    const json = '{ "tokens": [ { "token_id": 0, "minimum_fee": 400000000, } ] }';
    expect(() => parseTokensConfig(json, { name: "tokens.json" })).toThrow(
      expect.objectContaining({
        name: "ConsensusError",
        code: "Malformed",
        message: "tokens.json, line 1, column 56: trailing comma before the closing }: remove it",
      }),
    );
  });
});

describe("withGovernorsSignature", () => {
  it("inserts or replaces the signature and preserves the other fields", () => {
    const tokens = [MOB, { token_id: 1, minimum_fee: 1024, governors: single(1), note: ["kept"] }];
    const { governors } = parseTokensConfig(file(tokens));
    const signature = signGovernors(governors, TEST_MINTING_TRUST_ROOT_SEED);
    for (const text of [file(tokens), file(tokens, { governors_signature: SIGNATURE })]) {
      const signed = withGovernorsSignature(text, signature);
      expect(JSON.parse(signed)).toEqual({ tokens, governors_signature: bytesToHex(signature) });
      expect(parseTokensConfig(signed).governorsSignature).toEqual(signature);
    }
  });
});
