import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PROPOSE_TX_RESULTS, type ProposeTxResult } from "@mobilecoin-ts/consensus";
import { compareBytes } from "@mobilecoin-ts/crypto";
import { Devnet, type DevnetOptions, devnetAccount } from "@mobilecoin-ts/devnet";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { openWallet, type PayOptions } from "@mobilecoin-ts/sdk";
import {
  blockVersion,
  DEFAULT_MINIMUM_FEE,
  type InputRules,
  LocalRingSigner,
  type MaskedAmount,
  signUnsignedTx,
  type Tx,
  type TxIn,
  type TxOut,
  type TxOutMembershipProof,
  type TxPrefix,
  txInSignedDigest,
  type UnsignedTx,
} from "@mobilecoin-ts/transaction";
import { afterAll, beforeAll, describe, expect, test, vi } from "vitest";
import {
  signHonestly,
  unsignedPayment,
  unspentInputs,
} from "../../../apps/cli/src/commands/getting-started/demo/attack-transactions.ts";
import { prepareTransaction } from "../../testkit/network/prepare-transaction.ts";

const account = devnetAccount(1);
const to = devnetAccount(2).defaultSubaddress;

const NO_RULES: InputRules = {
  requiredOutputs: [],
  maxTombstoneBlock: 0n,
  partialFillOutputs: [],
  partialFillChange: undefined,
  minPartialFillValue: 0n,
};

/** A single-node network and a payment with two inputs and two outputs, which tests alter before or after signing. */
class Target {
  readonly devnet: Devnet;
  readonly #directory: string;
  readonly #unsigned: UnsignedTx;
  /** The valid payment. */
  readonly tx: Tx;

  private constructor(directory: string, devnet: Devnet, unsigned: UnsignedTx) {
    this.#directory = directory;
    this.devnet = devnet;
    this.#unsigned = unsigned;
    this.tx = signHonestly(unsigned, { account });
  }

  static async start(options: DevnetOptions = {}): Promise<Target> {
    const directory = mkdtempSync(join(tmpdir(), "results-"));
    const devnet = await Devnet.start(directory, { topology: "single", anyPorts: true, ...options });
    await using wallet = await openWallet({ account, network: devnet.ledger });
    const inputs = await unspentInputs(devnet, { wallet }, 2);
    const value = inputs.reduce((sum, input) => sum + input.value, -DEFAULT_MINIMUM_FEE) / 2n;
    const unsigned = await unsignedPayment(devnet, { account }, inputs, [
      { to, value },
      { to, value },
    ]);
    return new Target(directory, devnet, unsigned);
  }

  async close(): Promise<void> {
    await this.devnet.close();
    rmSync(this.#directory, { recursive: true, force: true });
  }

  /** A payment built by a wallet. */
  payment(options: PayOptions = {}, tombstoneDistance?: bigint): Promise<Tx> {
    const distance = tombstoneDistance === undefined ? {} : { tombstoneDistance };
    const from = { account: devnetAccount(3), network: this.devnet.ledger, ...distance };
    return prepareTransaction(from, { to, amount: 1n }, options);
  }

  /** Alters the payment after signing. */
  bent(prefix: Partial<TxPrefix>): Tx {
    return { ...this.tx, prefix: { ...this.tx.prefix, ...prefix } };
  }

  withInput(change: (input: TxIn) => Partial<TxIn>): Tx {
    const [first, second] = this.tx.prefix.inputs as [TxIn, TxIn];
    return this.bent({ inputs: [{ ...first, ...change(first) }, second] });
  }

  withProof(change: (proof: TxOutMembershipProof) => Partial<TxOutMembershipProof>): Tx {
    return this.withInput(({ proofs: [proof, ...others] }) => ({
      proofs: [{ ...proof!, ...change(proof!) }, ...others],
    }));
  }

  /** Alters an output before signing, so that only the output is invalid. */
  signedWithOutput(change: (output: TxOut, second: TxOut) => Partial<TxOut>, position: 0 | 1 = 0): Tx {
    const outputs = [...this.tx.prefix.outputs] as [TxOut, TxOut];
    outputs[position] = { ...outputs[position], ...change(...outputs) };
    return this.#sign({ outputs });
  }

  signedWithMaskedAmount(change: Partial<MaskedAmount>): Tx {
    return this.signedWithOutput(({ maskedAmount }) => ({ maskedAmount: { ...maskedAmount!, ...change } }));
  }

  signedWithOutputsReversed(): Tx {
    const { txPrefix, txOutUnblindingData } = this.#unsigned;
    return signHonestly(
      {
        ...this.#unsigned,
        txPrefix: { ...txPrefix, outputs: txPrefix.outputs.toReversed() },
        txOutUnblindingData: txOutUnblindingData.toReversed(),
      },
      { account },
    );
  }

  /** Signs the first input with input rules and the second one normally. */
  signedWithRules(rules: Partial<InputRules>): Tx {
    const [first, second] = this.tx.prefix.inputs as [TxIn, TxIn];
    const withRules = { ...first, inputRules: { ...NO_RULES, ...rules } };
    return this.#sign({ inputs: [withRules, second] }, txInSignedDigest(withRules));
  }

  #sign(prefix: Partial<TxPrefix>, signedByFirst?: Uint8Array): Tx {
    const { rings, txPrefix } = this.#unsigned;
    const local = new LocalRingSigner(account);
    return signUnsignedTx(
      { ...this.#unsigned, txPrefix: { ...txPrefix, ...prefix } },
      {
        signer: {
          sign: (message, ring, ...rest) =>
            local.sign(ring === rings[0]?.ring ? (signedByFirst ?? message) : message, ring, ...rest),
        },
      },
    );
  }
}

type Case = readonly [result: ProposeTxResult, tx: (target: Target) => Tx | Promise<Tx>];

const times = <T>(count: number, value: T | undefined): T[] => Array<T>(count).fill(value as T);

const UNSIGNED: readonly Case[] = [
  ["TooManyInputs", (target) => target.bent({ inputs: times(17, target.tx.prefix.inputs[0]) })],
  ["NoOutputs", (target) => target.bent({ outputs: [] })],
  ["TooManyOutputs", (target) => target.bent({ outputs: times(17, target.tx.prefix.outputs[0]) })],
  [
    "InsufficientRingSize",
    (target) => target.withInput(({ ring, proofs }) => ({ ring: ring.slice(1), proofs: proofs.slice(1) })),
  ],
  [
    "ExcessiveRingSize",
    (target) =>
      target.withInput(({ ring, proofs }) => ({
        ring: [...ring, ring[0]!],
        proofs: [...proofs, proofs[0]!],
      })),
  ],
  ["DuplicateRingElements", (target) => target.withInput(({ ring }) => ({ ring: ring.with(1, ring[0]!) }))],
  [
    "UnsortedRingElements",
    (target) =>
      target.withInput(({ ring, proofs }) => ({ ring: ring.toReversed(), proofs: proofs.toReversed() })),
  ],
  ["UnsortedInputs", (target) => target.bent({ inputs: target.tx.prefix.inputs.toReversed() })],
  [
    "MissingTxOutMembershipProof",
    (target) => target.withInput(({ proofs }) => ({ proofs: proofs.slice(1) })),
  ],
  [
    "InvalidTxOutMembershipProof",
    (target) =>
      target.withProof(({ elements }) => ({
        elements: elements.with(-1, { ...elements.at(-1)!, hash: new Uint8Array(32) }),
      })),
  ],
  ["MembershipProofValidationError", (target) => target.withProof(() => ({ elements: [] }))],
  ["LedgerTxOutIndexOutOfBounds", (target) => target.withProof(() => ({ highestIndex: 1n << 40n }))],
  [
    "UnknownMaskedAmountVersion",
    (target) =>
      target.bent({ outputs: target.tx.prefix.outputs.map((o) => ({ ...o, maskedAmount: undefined })) }),
  ],
  ["InvalidTransactionSignature", (target) => target.bent({ fee: target.tx.prefix.fee + 1n })],
  ["TokenNotYetConfigured", (target) => target.bent({ feeTokenId: 9n })],
  ["FeeMapDigestMismatch", ({ tx }) => ({ ...tx, feeMapDigest: new Uint8Array(32) })],
];

const SIGNED: readonly Case[] = [
  ["TombstoneBlockExceeded", (target) => target.payment({}, 0n)],
  ["TombstoneBlockTooFar", (target) => target.payment({}, 30_000n)],
  ["TxFeeError", (target) => target.payment({ fee: 128n })],
  ["MissingMemo", (target) => target.signedWithOutput(() => ({ eMemo: undefined }))],
  ["MissingMaskedTokenId", (target) => target.signedWithMaskedAmount({ maskedTokenId: new Uint8Array(0) })],
  ["UnsortedOutputs", (target) => target.signedWithOutputsReversed()],
  ["DuplicateOutputPublicKey", (target) => target.signedWithOutput((_, { publicKey }) => ({ publicKey }))],
  [
    "ContainsExistingOutputPublicKey",
    (target) => {
      const { publicKey } = target.devnet.store.txOut(0n);
      // Choose a position that keeps the outputs sorted.
      const position = compareBytes(publicKey, target.tx.prefix.outputs[1]!.publicKey) < 0 ? 0 : 1;
      return target.signedWithOutput(() => ({ publicKey }), position);
    },
  ],
  [
    "InputRuleMissingRequiredOutput",
    (target) => target.signedWithRules({ requiredOutputs: [target.devnet.store.txOut(0n)] }),
  ],
  ["InputRuleMaxTombstoneBlockExceeded", (target) => target.signedWithRules({ maxTombstoneBlock: 1n })],
  ["InputRulePartialFill", (target) => target.signedWithRules({ minPartialFillValue: 1n })],
  [
    "InputRuleInvalidAmountSharedSecret",
    (target) => target.signedWithRules(changeOf(target, { amountSharedSecret: new Uint8Array(31) })),
  ],
  [
    "InputRuleTxOutConversion",
    (target) => {
      const txOut = { ...target.tx.prefix.outputs[0]!, maskedAmount: undefined };
      return target.signedWithRules(changeOf(target, { txOut }));
    },
  ],
  ["InputRuleAmount", (target) => target.signedWithRules(changeOf(target, {}))],
];

/** Input rules with a change output that cannot be opened. */
function changeOf(
  { tx }: Target,
  change: Partial<NonNullable<InputRules["partialFillChange"]>>,
): Partial<InputRules> {
  const txOut = tx.prefix.outputs[0]!;
  return { partialFillChange: { txOut, amountSharedSecret: new Uint8Array(32), ...change } };
}

const BEFORE_VERSION_1: readonly Case[] = [
  ["MemosNotAllowed", (target) => target.signedWithOutput(() => ({ eMemo: new Uint8Array(66) }))],
  [
    "MaskedTokenIdNotAllowed",
    (target) => target.signedWithMaskedAmount({ maskedTokenId: new Uint8Array(8) }),
  ],
  ["InputRulesNotAllowed", (target) => target.signedWithRules({})],
];

/** The results from a node with a corrupted ledger, each with the proofs that the ledger returns. */
const DAMAGED: readonly (readonly [
  ProposeTxResult,
  (proofs: TxOutMembershipProof[]) => TxOutMembershipProof[],
])[] = [
  [
    "Ledger",
    () => {
      throw new Error("the ledger cannot be read");
    },
  ],
  [
    "InvalidLedgerContext",
    (proofs) => proofs.map((proof) => ({ ...proof, elements: proof.elements.slice(1) })),
  ],
];

/**
 * The result codes that the protocol defines but no node returns, with the actual behavior (02 section 2.15, 04 section
 * 2.9.2).
 */
const NEVER_GIVEN: Partial<Record<ProposeTxResult, string>> = {
  InputsProofsLengthMismatch: "MissingTxOutMembershipProof",
  NoInputs: "an error: a transaction without inputs has no proofs, which the enclave checks first",
  InsufficientInputSignatures: "InvalidTransactionSignature",
  InvalidInputSignature: "InvalidTransactionSignature",
  InvalidRangeProof: "InvalidTransactionSignature",
  UnequalRingSizes: "InsufficientRingSize or ExcessiveRingSize: the ring size is fixed",
  UnsortedKeyImages: "no error: key images do not need to be sorted",
  DuplicateKeyImages: "InvalidTransactionSignature, which is detected first",
  InvalidRistrettoPublicKey: "no error, or InvalidTransactionSignature if the key belongs to a ring member",
  KeyError: "no error, or InvalidTransactionSignature if the key belongs to a ring member",
};

const ONCE_SPENT = "ContainsSpentKeyImage";

describe("a running node returns", () => {
  let target: Target;
  beforeAll(async () => {
    target = await Target.start();
  });
  afterAll(() => target.close());

  test.each([...UNSIGNED, ...SIGNED])("%s", async (result, tx) => {
    expect(await target.devnet.ledger.propose(await tx(target))).toMatchObject({ accepted: false, result });
  });

  test("an error if there are no inputs (04 section 2.9.2)", async () => {
    const proposed = target.devnet.ledger.propose(target.bent({ inputs: [] }));
    await expect(proposed).rejects.toThrow("InvalidLocalMembershipProof");
  });

  test.each(DAMAGED)("%s if its ledger is corrupted", async (result, damage) => {
    const { membershipProofs } = LedgerStore.prototype;
    const damaged = vi.spyOn(LedgerStore.prototype, "membershipProofs").mockImplementation(function (
      this: LedgerStore,
      indices,
    ) {
      return damage(membershipProofs.call(this, indices));
    });
    try {
      expect(await target.devnet.ledger.propose(target.tx)).toMatchObject({ accepted: false, result });
    } finally {
      damaged.mockRestore();
    }
  });

  test(`Ok, then ${ONCE_SPENT} once the payment is in a block`, async () => {
    expect(await target.devnet.ledger.propose(target.tx)).toMatchObject({ accepted: true });
    await expect.poll(() => target.devnet.store.blockCount()).toBe(2n);
    expect(await target.devnet.ledger.propose(target.tx)).toMatchObject({ result: ONCE_SPENT });
  });
});

describe("a running node at block version 0 returns", () => {
  let target: Target;
  beforeAll(async () => {
    target = await Target.start({ blockVersion: blockVersion(0) });
  });
  afterAll(() => target.close());

  test.each(BEFORE_VERSION_1)("%s", async (result, tx) => {
    expect(await target.devnet.ledger.propose(await tx(target))).toMatchObject({ accepted: false, result });
  });
});

test("the tests cover every result code", () => {
  const provoked = [...UNSIGNED, ...SIGNED, ...BEFORE_VERSION_1, ...DAMAGED].map(([result]) => result);
  const all = ["Ok", ONCE_SPENT, ...provoked, ...Object.keys(NEVER_GIVEN)];
  expect(all.sort()).toEqual(Object.keys(PROPOSE_TX_RESULTS).sort());
});
