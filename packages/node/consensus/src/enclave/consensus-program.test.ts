import { compareBytes, ed25519PublicKey, ed25519Sign, isValidSignerSet } from "@mobilecoin-ts/crypto";
import { isBlockSignatureValid } from "@mobilecoin-ts/ledger";
import {
  blockVersion,
  DEFAULT_FEE_MAP,
  DEFAULT_MINIMUM_FEE,
  feeMapDigest,
  keyImagesOf,
  type MintTx,
  mintConfigTxPrefixHash,
  mintTxPrefixHash,
  type Tx,
  txCodec,
  txHash,
} from "@mobilecoin-ts/transaction";
import { beforeAll, describe, expect, test } from "vitest";
import { signGovernors, TEST_MINTING_TRUST_ROOT_SEED } from "../config/blockchain-config.ts";
import type { FormBlockRequest, TxToCheck, WellFormedOutcome, WellFormedTx } from "../enclave-api/index.ts";
import { formBlock } from "../form-block.ts";
import { TestLedger } from "../testing/test-ledger.ts";
import { blankProgram, TEST_INIT, type TestClient, TestProgram, testPool } from "../testing/test-program.ts";
import type { ConsensusProgram } from "./consensus-program.ts";
import { EnclaveRefusal, refusalOf } from "./refusal-of.ts";
import { DEFAULT_FEE_RECIPIENT } from "./trusted-config.ts";

const ledger = new TestLedger(6);
const payments = [0, 1, 2].map((i) => ledger.payment(i, DEFAULT_MINIMUM_FEE * BigInt(i + 1)));
const [payment, second] = [payments[0]!, payments[1]!];

/** Returns the error code and result that the host sees. */
async function describeError(attempt: () => unknown): Promise<unknown> {
  try {
    return await attempt();
  } catch (error) {
    const { code, result } =
      error instanceof EnclaveRefusal ? { ...error, result: error.data.result } : refusalOf(error);
    return result === undefined || result === code ? code : [code, result];
  }
}

const outcomeOf = (outcome: WellFormedOutcome | undefined): unknown => {
  if (outcome?.kind !== "refused") return outcome?.kind;
  const { code, result } = outcome.refusal;
  return result === undefined || result === code ? code : [code, result];
};

let node: TestProgram;
let program: ConsensusProgram;
let client: TestClient;
beforeAll(async () => {
  // This node's tasks cross the worker boundary. The other nodes in this file run theirs in one thread.
  node = await TestProgram.start({}, { pool: testPool(2) });
  program = node.program;
  client = node.client();
});

const propose = async (tx: Tx, to = client): Promise<TxToCheck["locallyEncryptedTx"]> =>
  (await program.clientTxPropose(to.encrypt(tx))).locallyEncryptedTx;

async function wellFormed(of: TestProgram, from = payments): Promise<WellFormedTx[]> {
  const sender = of.client();
  const txs = await Promise.all(
    from.map(async ({ tx, rootProofs }) => ({
      locallyEncryptedTx: (await of.program.clientTxPropose(sender.encrypt(tx))).locallyEncryptedTx,
      proofs: rootProofs,
    })),
  );
  const outcomes = await of.program.txsAreWellFormed({ blockIndex: 0n, txs });
  return outcomes.map((outcome) => {
    if (outcome.kind !== "wellFormed") throw new Error(outcome.refusal.message);
    return outcome;
  });
}

function blockOf(txs: readonly WellFormedTx[], from = payments): FormBlockRequest {
  return {
    parent: ledger.parent,
    transactions: txs.map(({ wellFormedEncryptedTx }, i) => ({
      wellFormedEncryptedTx,
      proofs: from[i]!.rootProofs,
    })),
    mintConfigTxs: [],
    mintTxs: [],
    rootElement: ledger.rootElement,
  };
}

describe("an uninitialized enclave", () => {
  const channelId = new Uint8Array(64);
  const message = { aad: new Uint8Array(0), channelId, data: new Uint8Array(32) };
  test.each<[string, (of: ConsensusProgram) => unknown]>([
    ["identity", (of) => of.identity()],
    ["signer", (of) => of.signer()],
    ["feeRecipient", (of) => of.feeRecipient()],
    ["mintingTrustRoot", (of) => of.mintingTrustRoot()],
    ["minimumFee", (of) => of.minimumFee({ tokenId: 0n })],
    ["newReport", (of) => of.sessions.newReport()],
    [
      "cacheEvidence",
      (of) => of.sessions.cacheEvidence({ quote: undefined, collateral: undefined, reportData: undefined }),
    ],
    ["evidence", (of) => of.sessions.evidence()],
    ["clientAccept", (of) => of.sessions.clientAccept(new Uint8Array(32))],
    ["clientClose", (of) => of.sessions.clientClose({ channelId })],
    ["clientDiscard", (of) => of.sessions.clientDiscard(message)],
    ["clientTxPropose", (of) => of.clientTxPropose(message)],
    ["peerInit", (of) => of.sessions.peerInit({ responderId: "a:1" })],
    ["peerConnect", (of) => of.sessions.peerConnect({ responderId: "a:1", response: new Uint8Array(0) })],
    ["peerAccept", (of) => of.sessions.peerAccept(new Uint8Array(32))],
    ["peerClose", (of) => of.sessions.peerClose({ channelId })],
    ["peerTxPropose", (of) => of.peerTxPropose(message)],
    ["txsForPeer", (of) => of.txsForPeer({ encryptedTxs: [], aad: new Uint8Array(0), channelId })],
    ["formBlock", (of) => of.formBlock(blockOf([]))],
  ])("refuses %s", async (_, call) => {
    const blank = await blankProgram();
    expect(await describeError(() => call(blank.program))).toBe("NotInitialized");
  });

  test("rejects well-formedness checks", async () => {
    const blank = await blankProgram();
    const request = { blockIndex: 0n, locallyEncryptedTx: new Uint8Array(0), proofs: [] };
    expect(await describeError(() => blank.program.txIsWellFormed(request))).toBe("NotInitialized");
  });

  test("has no evidence initially", async () => {
    const blank = await blankProgram();
    blank.program.init(TEST_INIT);
    expect(await describeError(() => blank.program.sessions.evidence())).toBe("Attest");
    expect(await describeError(() => blank.program.sessions.clientAccept(new Uint8Array(32).fill(9)))).toBe(
      "Attest",
    );
  });
});

describe("the configuration", () => {
  test("can be set only once", async () => {
    expect(await describeError(() => program.init(TEST_INIT))).toBe("AlreadyInitialized");
  });

  test("can be queried", () => {
    expect(program.feeRecipient()).toEqual(DEFAULT_FEE_RECIPIENT);
    expect(program.minimumFee({ tokenId: 0n })).toEqual({ fee: DEFAULT_MINIMUM_FEE });
    expect(program.minimumFee({ tokenId: 1n })).toEqual({ fee: undefined });
    expect(program.mintingTrustRoot()).toEqual(ed25519PublicKey(TEST_MINTING_TRUST_ROOT_SEED));
    expect(program.sessions.evidence().reportData).toMatchObject({
      key: program.identity(),
      customIdentity: program.signer(),
    });
  });

  test("leaves the enclave unchanged if it is invalid", async () => {
    const { program: blank } = await blankProgram();
    const fees = new Map([[0n, 1n]]);
    expect(
      await describeError(() => blank.init({ ...TEST_INIT, config: { ...TEST_INIT.config, fees } })),
    ).toBe("FeeMap");
    expect(await describeError(() => blank.init({ ...TEST_INIT, clientResponderId: "nowhere" }))).toBe(
      "Attest",
    );
    expect(blank.init(TEST_INIT).blockSigningKey).toHaveLength(32);
  });
});

describe("the block signing key", () => {
  const initialised = async (sealedBlockSigningKey?: Uint8Array, measurement = 1) => {
    const blank = await blankProgram({}, measurement);
    return blank.program.init({ ...TEST_INIT, sealedBlockSigningKey });
  };

  test("survives a restart, unlike the session identity key", async () => {
    const before = await initialised();
    const after = await initialised(before.sealedBlockSigningKey);
    expect(after.blockSigningKey).toEqual(before.blockSigningKey);
    expect(after.sealedBlockSigningKey).toEqual(before.sealedBlockSigningKey);
    expect(after.identityKey).not.toEqual(before.identityKey);
    expect((await initialised()).blockSigningKey).not.toEqual(before.blockSigningKey);
  });

  test("cannot be unsealed by another program or if truncated", async () => {
    const { sealedBlockSigningKey: sealed } = await initialised();
    for (const [bytes, measurement] of [
      [sealed, 2],
      [sealed.slice(0, -1), 1],
    ] as const) {
      const blank = await blankProgram({}, measurement);
      expect(
        await describeError(() => blank.program.init({ ...TEST_INIT, sealedBlockSigningKey: bytes })),
      ).toBe("IntelSealing");
    }
  });
});

describe("a proposed transaction", () => {
  test("is described to the host with all of its inputs and outputs", async () => {
    const txs = payments.map(({ tx }) => tx);
    const tx: Tx = {
      ...payment.tx,
      prefix: {
        ...payment.tx.prefix,
        inputs: txs.flatMap(({ prefix }) => prefix.inputs),
        outputs: txs.flatMap(({ prefix }) => prefix.outputs),
      },
      signature: {
        ...payment.tx.signature,
        ringSignatures: txs.flatMap(({ signature }) => signature.ringSignatures),
      },
    };
    const context = await program.clientTxPropose(client.encrypt(tx));
    expect(context).toEqual({
      locallyEncryptedTx: context.locallyEncryptedTx,
      txHash: txHash(tx),
      highestIndices: tx.prefix.inputs.flatMap(({ proofs }) =>
        proofs.map(({ highestIndex }) => highestIndex),
      ),
      keyImages: txs.flatMap(({ signature }) => keyImagesOf(signature)),
      outputPublicKeys: tx.prefix.outputs.map(({ publicKey }) => publicKey),
    });
  });

  test("must carry the network's fee map digest or none", async () => {
    const of = (digest: Uint8Array): unknown =>
      describeError(
        async () => (await propose({ ...payment.tx, feeMapDigest: digest })) instanceof Uint8Array,
      );
    expect(await of(feeMapDigest(DEFAULT_FEE_MAP))).toBe(true);
    expect(await of(new Uint8Array(0))).toBe(true);
    expect(await of(feeMapDigest(new Map([[0n, 1280n]])))).toBe("FeeMapDigestMismatch");
    expect(await of(new Uint8Array(1))).toBe("FeeMapDigestMismatch");
  });

  test("is rejected if it does not decode", async () => {
    expect(
      await describeError(() => program.clientTxPropose(client.encryptBytes(Uint8Array.of(1, 2, 3)))),
    ).toBe("Serialization");
    expect(await propose(payment.tx)).toBeInstanceOf(Uint8Array);
  });

  test("is rejected if replayed, altered or sent in another session, without ending the session", async () => {
    const message = client.encrypt(payment.tx);
    const stranger = { ...message, channelId: new Uint8Array(64) };
    const altered = { ...message, aad: Uint8Array.of(1) };
    expect(await describeError(() => program.clientTxPropose(stranger))).toBe("Attest");
    expect(await describeError(() => program.clientTxPropose(altered))).toBe("Attest");
    expect((await program.clientTxPropose(message)).txHash).toEqual(txHash(payment.tx));
    expect(await describeError(() => program.clientTxPropose(message))).toBe("Attest");
  });

  test("keeps the session synchronized if it is discarded", async () => {
    program.sessions.clientDiscard(client.encrypt(payment.tx));
    expect(
      await describeError(() =>
        program.sessions.clientDiscard({ ...client.encrypt(second.tx), channelId: new Uint8Array(64) }),
      ),
    ).toBe("Attest");
    const fresh = node.client();
    program.sessions.clientDiscard(fresh.encrypt(payment.tx));
    expect((await program.clientTxPropose(fresh.encrypt(second.tx))).txHash).toEqual(txHash(second.tx));
    program.sessions.clientClose({ channelId: fresh.channelId });
    expect(await describeError(() => program.clientTxPropose(fresh.encrypt(second.tx)))).toBe("Attest");
  });
});

describe("well-formedness", () => {
  let sender: TestClient;
  beforeAll(() => {
    sender = node.client();
  });
  const check = async (tx: Tx, changed: Partial<TxToCheck & { blockIndex: bigint }> = {}) =>
    program.txIsWellFormed({
      blockIndex: 0n,
      locallyEncryptedTx: await propose(tx, sender),
      proofs: payment.rootProofs,
      ...changed,
    });

  test("reports the priority and tombstone block", async () => {
    const contexts = (await wellFormed(node)).map(({ context }) => context);
    expect(contexts.map(({ priority, tombstoneBlock }) => [priority, tombstoneBlock])).toEqual([
      [128n, 10n],
      [256n, 10n],
      [384n, 10n],
    ]);
    expect(contexts[0]).toEqual({
      txHash: txHash(payment.tx),
      priority: 128n,
      tombstoneBlock: 10n,
      highestIndices: payment.tx.prefix.inputs[0]!.proofs.map(({ highestIndex }) => highestIndex),
      keyImages: keyImagesOf(payment.tx.signature),
      outputPublicKeys: payment.tx.prefix.outputs.map(({ publicKey }) => publicKey),
    });
  });

  const tampered = (change: Partial<Tx["prefix"]>): Tx => ({
    ...payment.tx,
    prefix: { ...payment.tx.prefix, ...change },
  });
  const [proof] = payment.rootProofs;
  test.each<[string, () => Promise<unknown>, unknown]>([
    ["no proofs", () => check(payment.tx, { proofs: [] }), "InvalidLocalMembershipProof"],
    [
      "no inputs and therefore no proofs",
      () => check(tampered({ inputs: [] }), { proofs: [] }),
      "InvalidLocalMembershipProof",
    ],
    [
      "proofs from two ledger states",
      () =>
        check(payment.tx, {
          proofs: [...payment.rootProofs.slice(1), ledger.provenLater(payment).rootProofs[0]!],
        }),
      "InvalidLocalMembershipProof",
    ],
    [
      "an invalid proof",
      () => check(payment.tx, { proofs: [{ ...proof!, elements: [] }] }),
      ["MalformedTx", "InvalidLedgerContext"],
    ],
    [
      "too few proofs",
      () => check(payment.tx, { proofs: [proof!] }),
      ["MalformedTx", "InvalidLedgerContext"],
    ],
    [
      "bytes that the enclave did not encrypt",
      () => check(payment.tx, { locallyEncryptedTx: new Uint8Array(100) }),
      "CacheCipher",
    ],
    [
      "a fee token with no minimum fee",
      () => check(tampered({ feeTokenId: 5n })),
      ["MalformedTx", "TokenNotYetConfigured"],
    ],
    [
      "a fee that differs from the signed one",
      () => check(tampered({ fee: 1n })),
      ["MalformedTx", "InvalidTransactionSignature"],
    ],
    ["no outputs", () => check(tampered({ outputs: [] })), ["MalformedTx", "NoOutputs"]],
    [
      "the tombstone block",
      () => check(payment.tx, { blockIndex: 10n }),
      ["MalformedTx", "TombstoneBlockExceeded"],
    ],
    [
      "the block before the tombstone",
      async () => (await check(payment.tx, { blockIndex: 9n })).context.priority,
      128n,
    ],
  ])("with %s", async (_, attempt, outcome) => {
    expect(await describeError(attempt)).toEqual(outcome);
  });

  test.each([0, 1, 2])("fails if only output %i of 3 is in a token with no minimum fee", async (i) => {
    const signature = { ...payment.tx.signature, outputTokenIds: [0n, 0n, 0n].with(i, 5n) };
    const outcome = await describeError(() => check({ ...payment.tx, signature }));
    expect(outcome).toEqual(["MalformedTx", "TokenNotYetConfigured"]);
  });

  test("is checked independently for each transaction in a batch", async () => {
    const good = await propose(payment.tx, sender);
    const txs: TxToCheck[] = [
      { locallyEncryptedTx: good, proofs: [] },
      { locallyEncryptedTx: good, proofs: payment.rootProofs },
      { locallyEncryptedTx: await propose(tampered({ fee: 1n }), sender), proofs: payment.rootProofs },
      { locallyEncryptedTx: new Uint8Array(50), proofs: payment.rootProofs },
      { locallyEncryptedTx: await propose(second.tx, sender), proofs: second.rootProofs },
      { locallyEncryptedTx: good, proofs: payment.rootProofs },
    ];
    const outcomes = await program.txsAreWellFormed({ blockIndex: 0n, txs });
    expect(outcomes.map(outcomeOf)).toEqual([
      "InvalidLocalMembershipProof",
      "wellFormed",
      ["MalformedTx", "InvalidTransactionSignature"],
      "CacheCipher",
      "wellFormed",
      "wellFormed",
    ]);
    expect(await program.txsAreWellFormed({ blockIndex: 0n, txs: [] })).toEqual([]);
  });
});

describe("forming a block", () => {
  test("returns the signed block for its transactions", async () => {
    const { block, contents, signature } = await program.formBlock(blockOf(await wellFormed(node)));
    const rules = { ...TEST_INIT.config, feeRecipient: DEFAULT_FEE_RECIPIENT };
    const inputs = { transactions: payments, mintConfigTxs: [], mintTxs: [] };
    expect({ block, contents }).toEqual(formBlock(ledger.parent, inputs, ledger.rootElement, rules));
    expect(isBlockSignatureValid(block, signature)).toBe(true);
    expect([signature.signer, signature.signedAt]).toEqual([program.signer(), 0n]);
  });

  test("returns the same block when repeated, and in another enclave", async () => {
    const other = await TestProgram.start();
    const request = blockOf(await wellFormed(node));
    const { block, contents } = await program.formBlock(request);
    const elsewhere = await other.program.formBlock(blockOf(await wellFormed(other)));
    expect(elsewhere.block).toEqual(block);
    expect(elsewhere.contents).toEqual(contents);
    expect((await program.formBlock(request)).block).toEqual(block);
  });

  test("accepts only transactions that this enclave found well-formed", async () => {
    const [first] = await wellFormed(node, [payment]);
    const withTx = (wellFormedEncryptedTx: Uint8Array): FormBlockRequest => ({
      ...blockOf([]),
      transactions: [{ wellFormedEncryptedTx, proofs: payment.rootProofs }],
    });
    const sender = node.client();
    expect(
      await describeError(async () => program.formBlock(withTx(await propose(payment.tx, sender)))),
    ).toBe("CacheCipher");
    expect(await describeError(() => program.formBlock(withTx(txCodec.encode(payment.tx))))).toBe(
      "CacheCipher",
    );
    const other = await TestProgram.start();
    const [elsewhere] = await wellFormed(other, [payment]);
    expect(await describeError(() => program.formBlock(withTx(elsewhere!.wellFormedEncryptedTx)))).toBe(
      "CacheCipher",
    );
    expect((await program.formBlock(withTx(first!.wellFormedEncryptedTx))).block.index).toBe(1n);
  });

  test.each<[string, (request: FormBlockRequest) => FormBlockRequest, unknown]>([
    [
      "a duplicate transaction",
      (of) => ({ ...of, transactions: [of.transactions[0]!, of.transactions[0]!] }),
      "FormBlock",
    ],
    [
      "the wrong root",
      (of) => ({ ...of, rootElement: { ...of.rootElement, hash: new Uint8Array(32) } }),
      "InvalidLocalMembershipRootElement",
    ],
    [
      "no proofs",
      (of) => ({ ...of, transactions: of.transactions.map((tx) => ({ ...tx, proofs: [] })) }),
      ["MalformedTx", "InvalidLedgerContext"],
    ],
    [
      "proofs from different ledger states",
      (of) => ({
        ...of,
        transactions: [
          of.transactions[0]!,
          { ...of.transactions[1]!, proofs: ledger.provenLater(second).rootProofs },
          of.transactions[2]!,
        ],
      }),
      "InvalidLocalMembershipProof",
    ],
    [
      "proofs from another ledger",
      (of) => ({
        ...of,
        transactions: of.transactions.map((tx) => ({
          ...tx,
          proofs: tx.proofs.map((proof) => ({
            ...proof,
            elements: proof.elements.map((element, i) =>
              i === 1 ? { ...element, hash: new Uint8Array(32) } : element,
            ),
          })),
        })),
      }),
      ["MalformedTx", "InvalidTxOutMembershipProof"],
    ],
    [
      "an expired transaction",
      (of) => ({ ...of, parent: { ...of.parent, index: 9n } }),
      ["MalformedTx", "TombstoneBlockExceeded"],
    ],
    [
      "a parent with a later block version",
      (of) => ({ ...of, parent: { ...of.parent, version: 5 } }),
      "BlockVersion",
    ],
  ])("is rejected with %s", async (_, tamper, outcome) => {
    const request = tamper(blockOf(await wellFormed(node)));
    expect(await describeError(() => program.formBlock(request))).toEqual(outcome);
  });

  test("mints under the configured governors", async () => {
    const governorSeed = new Uint8Array(32).fill(2);
    const minterSeed = new Uint8Array(32).fill(1);
    const signer = (seed: Uint8Array) => ({
      individualSigners: [ed25519PublicKey(seed)],
      multiSigners: [],
      threshold: 1,
    });
    expect(isValidSignerSet(signer(governorSeed))).toBe(true);
    const governors = new Map([[1n, signer(governorSeed)]]);
    const mintConfig = { tokenId: 1n, signerSet: signer(minterSeed), mintLimit: 100n };
    const configPrefix = {
      tokenId: 1n,
      configs: [mintConfig],
      nonce: new Uint8Array(64),
      tombstoneBlock: 10n,
      totalMintLimit: 100n,
    };
    const mintConfigTx = {
      prefix: configPrefix,
      signature: [ed25519Sign(governorSeed, mintConfigTxPrefixHash(configPrefix))],
    };
    const prefix = {
      tokenId: 1n,
      amount: 5n,
      ...DEFAULT_FEE_RECIPIENT,
      nonce: new Uint8Array(64),
      tombstoneBlock: 10n,
      eFogHint: undefined,
    };
    const mintTx: MintTx = { prefix, signature: [ed25519Sign(minterSeed, mintTxPrefixHash(prefix))] };
    const governorsSignature = signGovernors(governors, TEST_MINTING_TRUST_ROOT_SEED);
    const minting = await TestProgram.start({
      config: { ...TEST_INIT.config, governors, governorsSignature },
    });
    const request = {
      ...blockOf([]),
      mintConfigTxs: [mintConfigTx],
      mintTxs: [{ mintTx, mintConfigTx, mintConfig }],
    };
    const { contents } = await minting.program.formBlock(request);
    expect([contents.outputs.length, contents.validatedMintConfigTxs.length]).toEqual([1, 1]);
    expect(await describeError(() => program.formBlock(request))).toBe("MalformedMintingTx");
    const unsigned = { ...mintTx, signature: [new Uint8Array(64)] };
    expect(
      await describeError(() =>
        minting.program.formBlock({ ...request, mintTxs: [{ mintTx: unsigned, mintConfigTx, mintConfig }] }),
      ),
    ).toBe("MalformedMintingTx");
  });
});

test.each([
  ["the workers if there are several", 2, ["intake", "validate", "fees"]],
  ["the main thread if there is one worker", 1, ["validate"]],
])("intake and the fee hash run on %s", async (_, size, jobs) => {
  const pool = testPool(size);
  const other = await TestProgram.start({}, { pool });
  await other.program.formBlock(blockOf(await wellFormed(other, [payment])));
  expect(pool.jobs).toEqual(jobs);
});

describe("peers", () => {
  const aad = Uint8Array.of(1, 2, 3);

  test("exchange transactions in both directions and form the same block", async () => {
    const peer = await TestProgram.start({ peerResponderId: "peer.test:8443" });
    const channelId = node.connect("peer.test:8443", peer);
    const own = await wellFormed(node);
    const encryptedTxs = own.map(({ wellFormedEncryptedTx }) => wellFormedEncryptedTx);
    const message = program.txsForPeer({ encryptedTxs, aad, channelId });
    const { aad: received, contexts } = await peer.program.peerTxPropose(message);
    expect(received).toEqual(aad);
    expect(contexts.map((context) => context.txHash)).toEqual(payments.map(({ tx }) => txHash(tx)));
    const outcomes = await peer.program.txsAreWellFormed({
      blockIndex: 0n,
      txs: contexts.map(({ locallyEncryptedTx }, i) => ({
        locallyEncryptedTx,
        proofs: payments[i]!.rootProofs,
      })),
    });
    const theirs = outcomes.map((outcome) => {
      if (outcome.kind !== "wellFormed") throw new Error(outcome.refusal.message);
      return outcome;
    });
    const formed = await program.formBlock(blockOf(own));
    const same = await peer.program.formBlock(blockOf(theirs));
    expect(same.block).toEqual(formed.block);
    expect(same.contents).toEqual(formed.contents);
    expect(same.signature.signer).not.toEqual(formed.signature.signer);

    const back = peer.program.txsForPeer({
      encryptedTxs: [theirs[0]!.wellFormedEncryptedTx],
      aad: new Uint8Array(0),
      channelId,
    });
    expect((await program.peerTxPropose(back)).contexts[0]?.txHash).toEqual(txHash(payment.tx));
    const none = program.txsForPeer({ encryptedTxs: [], aad, channelId });
    expect((await peer.program.peerTxPropose(none)).contexts).toEqual([]);
    expect(await describeError(() => peer.program.peerTxPropose(none))).toBe("Attest");
    peer.program.sessions.peerClose({ channelId });
    expect(
      await describeError(() =>
        peer.program.peerTxPropose(program.txsForPeer({ encryptedTxs: [], aad, channelId })),
      ),
    ).toBe("Attest");
  });

  test("do not check the fee map digest of a peer's transactions", async () => {
    const peer = await TestProgram.start();
    const channelId = node.connect("node.test:8443", peer);
    const tx = { ...payment.tx, feeMapDigest: feeMapDigest(DEFAULT_FEE_MAP) };
    const [own] = await wellFormed(node, [{ ...payment, tx }]);
    const message = program.txsForPeer({ encryptedTxs: [own!.wellFormedEncryptedTx], aad, channelId });
    expect((await peer.program.peerTxPropose(message)).contexts[0]?.txHash).toEqual(txHash(tx));
  });

  test("are sent only well-formed transactions, and only in existing sessions", async () => {
    const peer = await TestProgram.start();
    const channelId = node.connect("node.test:8443", peer);
    const proposed = await propose(payment.tx, node.client());
    expect(await describeError(() => program.txsForPeer({ encryptedTxs: [proposed], aad, channelId }))).toBe(
      "CacheCipher",
    );
    expect(
      await describeError(() => program.txsForPeer({ encryptedTxs: [], aad, channelId: new Uint8Array(64) })),
    ).toBe("Attest");
  });

  test.each<[string, Parameters<typeof TestProgram.start>]>([
    ["other fees", [{ config: { ...TEST_INIT.config, fees: new Map([[0n, 1280n]]) } }]],
    ["another block version", [{ config: { ...TEST_INIT.config, blockVersion: blockVersion(3) } }]],
    [
      "another fee recipient",
      [
        {
          feeRecipient: {
            spendPublicKey: DEFAULT_FEE_RECIPIENT.viewPublicKey,
            viewPublicKey: DEFAULT_FEE_RECIPIENT.spendPublicKey,
          },
        },
      ],
    ],
    ["another program", [{}, {}, 2]],
  ])("do not connect with %s", async (_, start) => {
    const stranger = await TestProgram.start(...start);
    expect(await describeError(() => node.connect("node.test:8443", stranger))).toBe("Attest");
    expect(await describeError(() => stranger.connect("node.test:8443", node))).toBe("Attest");
  });

  test("do not connect under the wrong responder id or without starting a handshake", async () => {
    const peer = await TestProgram.start();
    expect(await describeError(() => node.connect("peer.test:1", peer))).toBe("Attest");
    expect(
      await describeError(() =>
        program.sessions.peerConnect({ responderId: "never:1", response: new Uint8Array(100) }),
      ),
    ).toBe("Attest");
    expect(compareBytes(node.connect("node.test:8443", peer), new Uint8Array(64))).not.toBe(0);
  });
});

test("an unexpected error does not leak its message", () => {
  expect(refusalOf(new TypeError("the key is 12345"))).toEqual({
    code: "Poison",
    message: "the enclave failed: TypeError",
    result: undefined,
  });
  expect(refusalOf("12345").message).not.toContain("12345");
});
