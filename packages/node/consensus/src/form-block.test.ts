import { AccountKey } from "@mobilecoin-ts/account";
import { compareBytes, ed25519PublicKey, ed25519Sign } from "@mobilecoin-ts/crypto";
import { isBlockIdValid } from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  DEFAULT_FEE_MAP,
  DEFAULT_MINIMUM_FEE,
  type MintConfig,
  type MintConfigTx,
  type MintTx,
  matchViewKey,
  memberRoots,
  mintConfigTxPrefixHash,
  mintTxPrefixHash,
  type TxPrefix,
} from "@mobilecoin-ts/transaction";
import { describe, expect, test } from "vitest";
import {
  type BlockchainRules,
  type ConfiguredMintTx,
  commonRoot,
  type FormBlockInputs,
  formBlock,
  type ProvenTx,
} from "./form-block.ts";
import { TestLedger } from "./testing/test-ledger.ts";

const ledger = new TestLedger(3);
const payments = [0, 1, 2].map((i) => ledger.payment(i));
/** The payments after validation. Their signatures are not verified again, so a test can edit them. */
const proven = payments.map(
  (payment): ProvenTx => ({ ...payment, provenRoots: memberRoots(payment.rootProofs) }),
);
const feeAccount = AccountKey.fromRootEntropy(new Uint8Array(32).fill(9));
const minterSeed = new Uint8Array(32).fill(1);
const governorSeed = new Uint8Array(32).fill(2);
const governors = { individualSigners: [ed25519PublicKey(governorSeed)], multiSigners: [], threshold: 1 };

const rules: BlockchainRules = {
  blockVersion: blockVersion(4),
  fees: DEFAULT_FEE_MAP,
  governors: new Map([[1n, governors]]),
  feeRecipient: feeAccount.defaultSubaddress,
};
const nothing: FormBlockInputs = { transactions: [], mintConfigTxs: [], mintTxs: [] };
const form = (
  inputs: Partial<FormBlockInputs>,
  changed: Partial<BlockchainRules> = {},
  root = ledger.rootElement,
) => formBlock(ledger.parent, { ...nothing, ...inputs }, root, { ...rules, ...changed });
/** Returns the codes of an error and its causes, outermost first. */
const rejection = (attempt: () => unknown): string => {
  try {
    attempt();
    return "formed";
  } catch (error) {
    const codes: string[] = [];
    for (let inner = error; inner instanceof Error && "code" in inner; inner = inner.cause) {
      codes.push(String(inner.code));
    }
    if (codes.length === 0) throw error;
    return codes.join(": ");
  }
};

const signerSet = { individualSigners: [ed25519PublicKey(minterSeed)], multiSigners: [], threshold: 1 };
const mintConfig: MintConfig = { tokenId: 1n, signerSet, mintLimit: 1000n };

function mintConfigTx(nonce: number, changes: Partial<MintConfigTx["prefix"]> = {}): MintConfigTx {
  const prefix = {
    tokenId: 1n,
    configs: [mintConfig],
    nonce: new Uint8Array(64).fill(nonce),
    tombstoneBlock: 10n,
    totalMintLimit: 1000n,
    ...changes,
  };
  return { prefix, signature: [ed25519Sign(governorSeed, mintConfigTxPrefixHash(prefix))] };
}

function mint(amount: bigint, nonce: number, changes: Partial<MintTx["prefix"]> = {}): ConfiguredMintTx {
  const { viewPublicKey, spendPublicKey } = feeAccount.defaultSubaddress;
  const prefix = {
    tokenId: 1n,
    amount,
    viewPublicKey,
    spendPublicKey,
    nonce: new Uint8Array(64).fill(nonce),
    tombstoneBlock: 10n,
    eFogHint: undefined,
    ...changes,
  };
  const mintTx: MintTx = { prefix, signature: [ed25519Sign(minterSeed, mintTxPrefixHash(prefix))] };
  return { mintTx, mintConfigTx: mintConfigTx(99, { tombstoneBlock: 1n }), mintConfig };
}

describe("forming a block", () => {
  test("adds fee outputs, sorts the contents, and is deterministic", () => {
    const { block, contents } = form({ transactions: payments });
    expect(isBlockIdValid(block)).toBe(true);
    expect([block.index, block.version, block.rootElement]).toEqual([1n, 4, ledger.rootElement]);
    expect(contents.outputs).toHaveLength(4);
    expect(contents.keyImages).toHaveLength(3);
    expect(contents.outputs.map(({ publicKey }) => publicKey)).toEqual(
      contents.outputs.map(({ publicKey }) => publicKey).toSorted(compareBytes),
    );
    expect(contents.keyImages).toEqual(contents.keyImages.toSorted(compareBytes));
    const found = contents.outputs
      .map((output) => matchViewKey(output, feeAccount.viewPrivateKey))
      .flatMap((match) => (match.matches ? [match.amount.value] : []));
    expect(form({ transactions: payments }).block).toEqual(block);
    // The fee recipient's keys are used directly, so the account's view key decrypts the output.
    expect(found).toEqual([3n * DEFAULT_MINIMUM_FEE]);
  });

  test("derives the fee output from all transactions in order", () => {
    const [a, b] = payments;
    const outputsOf = (transactions: typeof payments) => form({ transactions }).contents.outputs;
    const forwards = outputsOf([a!, b!]);
    const backwards = outputsOf([b!, a!]);
    expect(forwards).not.toEqual(backwards);
    const same = forwards.filter((output) =>
      backwards.some((other) => compareBytes(output.publicKey, other.publicKey) === 0),
    );
    expect(same).toHaveLength(2);
  });

  test("adds an output for each mint, and the governors to each configuration", () => {
    const mints = [mint(5n, 1), mint(7n, 2)];
    const { contents } = form({ mintTxs: mints, mintConfigTxs: [mintConfigTx(1)] });
    const minted = contents.outputs.map((output) => matchViewKey(output, feeAccount.viewPrivateKey));
    expect(
      minted.map((match) => (match.matches ? [match.amount.value, match.amount.tokenId] : [])).sort(),
    ).toEqual([
      [5n, 1n],
      [7n, 1n],
    ]);
    expect(contents.mintTxs).toEqual(mints.map(({ mintTx }) => mintTx));
    expect(contents.validatedMintConfigTxs).toEqual([
      { mintConfigTx: mintConfigTx(1), signerSet: governors },
    ]);
    expect(contents.keyImages).toEqual([]);
  });

  test("matches a mint configuration by value after serialization", () => {
    const result = form({ mintTxs: [mint(5n, 1)] });
    expect(form({ mintTxs: [{ ...mint(5n, 1), mintConfig: { ...mintConfig } }] })).toEqual(result);
  });

  describe("from previously validated transactions", () => {
    test("returns the same block", () => {
      const result = form({ transactions: payments });
      expect(form({ transactions: proven })).toEqual(result);
      expect(form({ transactions: [payments[0]!, proven[1]!, payments[2]!] })).toEqual(result);
    });

    test("does not verify their signatures again", () => {
      const [unsigned] = proven.map((payment) => ({
        ...payment,
        tx: { ...payment.tx, prefix: { ...payment.tx.prefix, fee: DEFAULT_MINIMUM_FEE + 1n } },
      }));
      expect(rejection(() => form({ transactions: [unsigned!] }))).toBe("formed");
      expect(rejection(() => form({ transactions: [{ ...unsigned!, provenRoots: undefined }] }))).toMatch(
        /^MalformedTx: InvalidTransactionSignature/,
      );
    });

    test.each<[string, Partial<FormBlockInputs>, Partial<BlockchainRules>, string]>([
      ["whose fee is now too low", {}, { fees: new Map([[0n, 2n ** 40n]]) }, "TxFeeError"],
      [
        "when the second has expired",
        {
          transactions: [
            proven[0]!,
            {
              ...proven[1]!,
              tx: { ...proven[1]!.tx, prefix: { ...proven[1]!.tx.prefix, tombstoneBlock: 1n } },
            },
            { ...proven[2]!, rootProofs: [] },
          ],
        },
        {},
        "TombstoneBlockExceeded",
      ],
      [
        "when the first belongs to another ledger",
        {
          transactions: [
            { ...proven[0]!, rootProofs: [] },
            { ...payments[1]!, rootProofs: [] },
          ],
        },
        {},
        "InvalidLedgerContext",
      ],
    ])("rejects them %s", (_, inputs, changed, code) => {
      expect(rejection(() => form({ transactions: proven, ...inputs }, changed))).toBe(
        `MalformedTx: ${code}`,
      );
    });
  });

  test("requires the proofs to share exactly one root", () => {
    const [{ rootProofs }, later] = [payments[0]!, ledger.provenLater(payments[1]!)];
    expect(commonRoot(rootProofs)).toEqual(ledger.rootElement);
    expect(rejection(() => commonRoot([]))).toBe("InvalidLocalMembershipProof");
    expect(rejection(() => commonRoot([...rootProofs, ...later.rootProofs]))).toBe(
      "InvalidLocalMembershipProof",
    );
    const noProof = { ...rootProofs[0]!, elements: [] };
    expect(rejection(() => commonRoot([noProof]))).toMatch(/^MalformedTx: InvalidLedgerContext/);
  });

  const [first, second] = payments;
  const stranger = new TestLedger(2);
  test.each<[string, () => unknown, string]>([
    ["no inputs", () => form({}, { blockVersion: blockVersion(0) }), "formed"],
    ["a duplicate transaction", () => form({ transactions: [first!, first!] }), "FormBlock"],
    [
      "a fee below the minimum",
      () => form({ transactions: [first!] }, { fees: new Map([[0n, 2n ** 40n]]) }),
      "MalformedTx: TxFeeError",
    ],
    [
      "a root that does not match the proofs",
      () => form({ transactions: [first!] }, {}, stranger.rootElement),
      "InvalidLocalMembershipRootElement",
    ],
    [
      "a mint of a token without governors",
      () => form({ mintTxs: [mint(1n, 1)] }, { governors: new Map() }),
      "MalformedMintingTx: NoGovernors",
    ],
    [
      "two invalid transactions, reporting the first",
      () => {
        const unknownToken = { ...second!.tx, prefix: { ...second!.tx.prefix, feeTokenId: 5n } };
        const expired = { ...first!.tx, prefix: { ...first!.tx.prefix, inputs: [] } };
        return form({
          transactions: [
            { ...first!, tx: expired },
            { ...second!, tx: unknownToken },
          ],
        });
      },
      "MalformedTx: NoInputs",
    ],
    [
      "two invalid mints, reporting the first",
      () => form({ mintTxs: [mint(1001n, 1), mint(1n, 1)] }),
      "MalformedMintingTx: AmountExceedsMintLimit",
    ],
    [
      "an invalid mint and an invalid mint configuration, reporting the mint",
      () => form({ mintTxs: [mint(1001n, 1)], mintConfigTxs: [mintConfigTx(1), mintConfigTx(1)] }),
      "MalformedMintingTx: AmountExceedsMintLimit",
    ],
  ])("with %s", (_, attempt, outcome) => {
    expect(rejection(attempt)).toBe(outcome);
  });

  describe.each([0, 1, 2])("fails if the only defect is at position %i of 3", (i) => {
    const next = (i + 1) % 3;
    const { tx } = proven[i]!;
    const other = proven[next]!.tx;
    const withPrefix = (changes: Partial<TxPrefix>) => ({
      tx: { ...tx, prefix: { ...tx.prefix, ...changes } },
    });

    test.each<[string, Partial<ProvenTx>, string]>([
      ["has expired", withPrefix({ tombstoneBlock: 1n }), "MalformedTx: TombstoneBlockExceeded"],
      [
        "is new and invalid",
        { ...withPrefix({ inputs: [] }), provenRoots: undefined },
        "MalformedTx: NoInputs",
      ],
      [
        "pays its fee in an unknown token",
        withPrefix({ feeTokenId: 5n }),
        "MalformedTx: TokenNotYetConfigured",
      ],
      ["has proofs from a later ledger state", ledger.provenLater(proven[i]!), "InvalidLocalMembershipProof"],
      [
        "shares only its second output with another",
        withPrefix({ outputs: [...tx.prefix.outputs, ...other.prefix.outputs] }),
        "FormBlock",
      ],
      [
        "shares only its second key image with another",
        {
          tx: {
            ...tx,
            signature: {
              ...tx.signature,
              ringSignatures: [...tx.signature.ringSignatures, ...other.signature.ringSignatures],
            },
          },
        },
        "FormBlock",
      ],
    ])("a transaction that %s", (_, changes, outcome) => {
      const transactions = proven.with(i, { ...proven[i]!, ...changes });
      expect(rejection(() => form({ transactions }))).toBe(outcome);
    });

    const mints = [0, 1, 2].map((nonce) => mint(1n, nonce));
    test.each<[string, Partial<ConfiguredMintTx>, string]>([
      ["repeats a nonce", mint(2n, next), "FormBlock"],
      ["exceeds its limit", mint(1001n, i), "MalformedMintingTx: AmountExceedsMintLimit"],
      ["has expired", mint(1n, i, { tombstoneBlock: 1n }), "MalformedMintingTx: TombstoneBlockExceeded"],
      ["has an unrelated configuration", { mintConfig: { ...mintConfig, mintLimit: 2000n } }, "FormBlock"],
      ["has another token's configuration", mint(1n, i, { tokenId: 2n }), "FormBlock"],
      [
        "has a configuration that the governors did not sign",
        { mintConfigTx: { ...mintConfigTx(99), signature: [] } },
        "MalformedMintingTx: InvalidSignature",
      ],
    ])("a mint that %s", (_, changes, outcome) => {
      expect(rejection(() => form({ mintTxs: mints.with(i, { ...mints[i]!, ...changes }) }))).toBe(outcome);
    });

    test.each<[string, MintConfigTx, string]>([
      ["repeats a nonce", mintConfigTx(next, { totalMintLimit: 1n }), "FormBlock"],
      ["has expired", mintConfigTx(i, { tombstoneBlock: 1n }), "MalformedMintingTx: TombstoneBlockExceeded"],
      ["is unsigned", { ...mintConfigTx(i), signature: [] }, "MalformedMintingTx: InvalidSignature"],
      ["has no governors", mintConfigTx(i, { tokenId: 2n, configs: [] }), "MalformedMintingTx: NoGovernors"],
    ])("a mint configuration that %s", (_, invalid, outcome) => {
      const mintConfigTxs = [0, 1, 2].map((nonce) => mintConfigTx(nonce)).with(i, invalid);
      expect(rejection(() => form({ mintConfigTxs }))).toBe(outcome);
    });
  });

  test.each([0, 1, 2])("accepts a mint under configuration %i of 3", (i) => {
    const configs = [1n, 2n, 3n].map((mintLimit) => ({ ...mintConfig, mintLimit }));
    const configured = {
      ...mint(1n, 1),
      mintConfigTx: mintConfigTx(99, { configs }),
      mintConfig: configs[i]!,
    };
    expect(form({ mintTxs: [configured] }).contents.mintTxs).toEqual([configured.mintTx]);
  });

  test("accepts the same nonce for different tokens", () => {
    const mintConfigTxs = [mintConfigTx(1), mintConfigTx(1, { tokenId: 2n, configs: [] })];
    const { contents } = form({ mintConfigTxs }, { governors: new Map(rules.governors).set(2n, governors) });
    expect(contents.validatedMintConfigTxs).toHaveLength(2);
  });

  test("never decreases the block version", () => {
    const { block } = form({ transactions: payments });
    const older = { ...rules, blockVersion: blockVersion(3) };
    expect(rejection(() => formBlock(block, nothing, ledger.rootElement, older))).toBe("BlockVersion");
    expect(rejection(() => formBlock(block, nothing, ledger.rootElement, rules))).toBe("formed");
  });
});
