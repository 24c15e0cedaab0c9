// A verifier accepts a transaction whatever its random values are, so these tests recover each value from the finished
// transaction and trace it back to the platform's generator.
import { mnemonicFromEntropy, type PublicAddress } from "@mobilecoin-ts/account";
import { cryptoBoxEncrypt } from "@mobilecoin-ts/crypto";
import { Point, ringStepPublic, Scalar } from "@mobilecoin-ts/curve";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { expect, test } from "vitest";
import { createSignerSecrets, signTransaction, txSignRequest } from "../offline/index.ts";
import { ID, payment } from "../offline/testing/offline-payment.ts";
import { vectorGenerators } from "../proofs/bulletproof-generators.ts";
import { commit } from "../proofs/pedersen.ts";
import { networkRangeParameters, padToPowerOfTwo } from "../proofs/range-parameters.ts";
import { parseRangeProof } from "../proofs/range-proof.ts";
import { proveRange } from "../proofs/range-prove.ts";
import { RangeTranscript } from "../proofs/range-transcript.ts";
import { ringChallenge } from "../proofs/ring-challenge.ts";
import type { RingMLSAG } from "../proofs/ring-mlsag.ts";
import { signRing } from "../proofs/ring-sign.ts";
import { decodeRing, ringStepOperands } from "../proofs/ring-steps.ts";
import { SignedContingentInputBuilder } from "../swaps/sci-builder.ts";
import { FEE, Market, mob, usd, V3 } from "../swaps/testing/market.ts";
import type { SignableInputRing } from "../tx/input-ring.ts";
import { LocalRingSigner } from "../tx/ring-signer.ts";
import { ringSigningMessage } from "../tx/signing-digest.ts";
import { type Tx, txInSignedDigest } from "../tx/tx.ts";
import type { Amount } from "../tx-out/amount.ts";
import { blockVersion } from "../tx-out/block-version.ts";
import { MAX_INPUTS, MAX_OUTPUTS, RING_SIZE } from "../tx-out/constants.ts";
import { createTxOut } from "../tx-out/create-tx-out.ts";
import { encryptFogHint, fakeFogHint } from "../tx-out/fog-hint.ts";
import type { TxOut } from "../tx-out/tx-out.ts";
import { signableRing } from "./input-credentials.ts";
import { reservedSubaddresses } from "./reserved-subaddresses.ts";
import { TestWorld } from "./testing-world.ts";
import { TransactionBuilder } from "./transaction-builder.ts";
import { signUnsignedTx, type UnsignedTx } from "./unsigned-tx.ts";

const HINT_PLAINTEXT_LENGTH = 34;
const FOG = { reportUrl: "fog://fog.test", reportId: "", authoritySpki: Uint8Array.of(1) };
const ingressPublicKey = Point.multiplyBase(Scalar.random());
const fogResolver = { resolve: () => ({ ingressPublicKey, expiry: 150n }) };

function claimHint(audit: RandomnessAudit, hint: Uint8Array, kind: "real" | "fake"): void {
  const publicKey = hint.slice(HINT_PLAINTEXT_LENGTH, HINT_PLAINTEXT_LENGTH + 32);
  const ephemeral = audit.claimPrivateKey("a hint's ephemeral key", publicKey);
  if (kind === "real") return;
  audit.claim("the key to which a fake hint is encrypted", 64, hint, (bytes) =>
    cryptoBoxEncrypt(Point.fromUniformBytes(bytes), new Uint8Array(HINT_PLAINTEXT_LENGTH), () => ephemeral),
  );
}

function claimOutput(audit: RandomnessAudit, { txOut }: { txOut: TxOut }, recipient: PublicAddress): void {
  claimHint(audit, txOut.eFogHint, recipient.fogReportUrl === "" ? "fake" : "real");
  audit.claim("a transaction private key", 64, txOut.publicKey, (bytes) =>
    Point.decode(recipient.spendPublicKey).multiply(Scalar.fromBytesWide(bytes)).encode(),
  );
}

/** Claims the decoys' responses, and the two nonces to which the real member's step commits. */
function claimRing(
  audit: RandomnessAudit,
  { members, realInputIndex }: Pick<SignableInputRing, "members" | "realInputIndex">,
  { cZero, responses, keyImage }: RingMLSAG,
  message: Uint8Array,
  pseudoOutput: Point,
): void {
  expect(responses).toHaveLength(2 * RING_SIZE);
  const scalars = responses.map((bytes) => Scalar.fromBytes(bytes));
  for (const [at, response] of scalars.entries())
    if (at >> 1 !== realInputIndex) audit.claimScalar(`response ${at}, which is a decoy's,`, response);
  const ring = decodeRing(members);
  const computeStep = (i: number, challenge: Scalar) =>
    ringStepPublic(
      ...ringStepOperands(
        ring,
        i,
        challenge,
        [scalars[2 * i]!, scalars[2 * i + 1]!],
        Point.decode(keyImage),
        pseudoOutput,
      ),
    );
  let challenge = Scalar.fromBytes(cZero);
  for (let i = 0; i < realInputIndex; i++)
    challenge = ringChallenge(message, keyImage)(computeStep(i, challenge));
  const [keyCommitment, , blindingCommitment] = computeStep(realInputIndex, challenge);
  audit.claimPrivateKey("the nonce for the one-time key", keyCommitment);
  audit.claimPrivateKey("the nonce for the blinding difference", blindingCommitment);
}

/** Claims and returns α, which blinds a range proof's commitment to the bits of the values. */
function claimBitBlinding(audit: RandomnessAudit, proof: Uint8Array, values: readonly bigint[]): Scalar {
  const padded = padToPowerOfTwo(values);
  const [g, h] = [vectorGenerators("G", padded.length), vectorGenerators("H", padded.length)];
  let rest = Point.decode(parseRangeProof(proof).a);
  for (let i = 0; i < 64 * padded.length; i++)
    rest = (padded[i >> 6]! >> BigInt(i % 64)) & 1n ? rest.subtract(g[i]!) : rest.add(h[i]!);
  return Scalar.fromBytesWide(audit.claimPrivateKey("a range proof's α", rest.encode()));
}

function claimSignature(audit: RandomnessAudit, unsigned: UnsignedTx, { prefix, signature }: Tx): void {
  const own = unsigned.rings.flatMap(({ kind, ring }, i) =>
    kind === "signable"
      ? [
          {
            ring,
            mlsag: signature.ringSignatures[i]!,
            pseudoOutput: Point.decode(signature.pseudoOutputCommitments[i]!),
          },
        ]
      : [],
  );
  // The balance equation determines the last blinding factor.
  for (const { ring, pseudoOutput } of own.slice(0, -1)) {
    const { value, tokenId } = ring.inputSecret.amount;
    audit.claimPrivateKey(
      "a pseudo-output's blinding",
      pseudoOutput.subtract(commit(value, Scalar.ZERO, tokenId)).encode(),
    );
  }
  const amounts: Amount[] = [
    ...unsigned.rings.map(
      ({ kind, ring }) => (kind === "signable" ? ring.inputSecret : ring.pseudoOutputSecret).amount,
    ),
    ...unsigned.txOutUnblindingData.map(({ unmaskedAmount }) => unmaskedAmount),
  ];
  const proofs = signature.rangeProofs.length > 0 ? signature.rangeProofs : [signature.rangeProofBytes];
  for (const [token, proof] of proofs.entries())
    claimBitBlinding(
      audit,
      proof,
      amounts.filter(({ tokenId }) => tokenId === BigInt(token)).map(({ value }) => value),
    );
  const message = ringSigningMessage(blockVersion(unsigned.blockVersion), prefix, signature);
  for (const { ring, mlsag, pseudoOutput } of own) {
    claimRing(audit, ring, mlsag, message, pseudoOutput);
    expect(ring.members.map(({ commitment }) => commitment)).not.toContainEqual(pseudoOutput.encode());
  }
}

test("a fake Fog hint is encrypted to a fresh key whose private key is unknown", () => {
  using audit = new RandomnessAudit();
  for (const hint of [fakeFogHint(), fakeFogHint()]) claimHint(audit, hint, "fake");
});

test("outputs with one recipient and amount have fresh keys and Fog hints", () => {
  const recipient = new TestWorld(V3).account().withFog(FOG).defaultSubaddress;
  using audit = new RandomnessAudit();
  for (let i = 0; i < 2; i++) {
    const eFogHint = encryptFogHint(ingressPublicKey, recipient);
    claimOutput(audit, createTxOut({ blockVersion: V3, amount: mob(1n), recipient, eFogHint }), recipient);
  }
});

test("a ring's nonces and decoy responses are fresh and independent, for every real index", () => {
  const keys = Array.from({ length: RING_SIZE }, () => Scalar.random());
  const [inputBlinding, outputBlinding] = [Scalar.random(), Scalar.random()];
  const commitment = commit(1n, inputBlinding, 0n).encode();
  const members = keys
    .map((key) => Point.multiplyBase(key).encode())
    .map((targetKey) => ({ targetKey, publicKey: targetKey, commitment }));
  const message = new Uint8Array(32);
  using audit = new RandomnessAudit();
  for (const [realIndex, onetimePrivateKey] of keys.entries()) {
    const mlsag = signRing({
      ...mob(1n),
      message,
      ring: members,
      realIndex,
      onetimePrivateKey,
      inputBlinding,
      outputBlinding,
    });
    claimRing(audit, { members, realInputIndex: realIndex }, mlsag, message, commit(1n, outputBlinding, 0n));
  }
});

test.each([1, 3, MAX_INPUTS + MAX_OUTPUTS])(
  "all blindings of a range proof for %i values are fresh and independent",
  (count) => {
    const values = Array.from({ length: count }, (_, i) => BigInt(i));
    const blindings = values.map(() => Scalar.random());
    using audit = new RandomnessAudit();
    const { proof, commitments } = proveRange(values, blindings, 0n);
    const { a, s, t1, t2, tXBlinding, eBlinding } = parseRangeProof(proof);
    const padded = padToPowerOfTwo(blindings);
    const transcript = new RangeTranscript(
      networkRangeParameters(0n).label,
      64,
      padToPowerOfTwo(commitments),
    );
    const { z } = transcript.bitCommitments(a, s);
    const x = transcript.polynomialCommitments(t1, t2);

    const rho = eBlinding.subtract(claimBitBlinding(audit, proof, values)).multiply(x.invert());
    audit.claimScalar("ρ", rho);

    // The other values appear only in sums, so take them in the audit's order: single scalars, and then vectors.
    const claimNext = (name: string) => Scalar.fromBytesWide(audit.claimMatching(name, 64, () => true));
    const [tau1, tau2] = [claimNext("τ1"), claimNext("τ2")];
    const weighted = padded
      .reduceRight((sum, blinding) => sum.multiply(z).add(blinding))
      .multiply(z)
      .multiply(z);
    expect(tXBlinding.subtract(weighted).toBytes(), "τ1 and τ2").toEqual(
      tau2.multiply(x).add(tau1).multiply(x).toBytes(),
    );
    const generators = (["G", "H"] as const).flatMap((letter) =>
      vectorGenerators(letter, padded.length).slice(0, 64 * padded.length),
    );
    const vectors = generators.map(() => claimNext("an element of s_L or s_R"));
    expect(s, "s_L and s_R").toEqual(
      Point.multiMultiplyPublic([rho, ...vectors], [Point.BASE, ...generators]).encode(),
    );
  },
);

test.each([
  [0, 1, 3],
  [2, 2, 3],
  [4, MAX_INPUTS, MAX_OUTPUTS],
])(
  "all keys, hints, blindings and nonces are fresh at block version %i, with %i inputs and %i outputs",
  (version, inputs, outputs) => {
    const world = new TestWorld(blockVersion(version));
    const sender = version === 2 ? world.account() : world.account().withFog(FOG);
    const own = reservedSubaddresses(sender);
    const payees = [world.account().defaultSubaddress, world.account().withFog(FOG).defaultSubaddress];
    using audit = new RandomnessAudit();
    const builder = new TransactionBuilder({ blockVersion: world.blockVersion, fee: FEE, fogResolver });
    for (let i = 0; i < inputs; i++)
      builder.addInput(world.credentials(world.fund(sender, mob(2n * FEE.value))));
    for (let i = 2; i < outputs; i++)
      claimOutput(audit, builder.addOutput(mob(1n), payees[i % 2]!), payees[i % 2]!);
    claimOutput(audit, builder.addOwnOutput(mob(0n), own.giftCodeSubaddress, own), own.giftCodeSubaddress);
    const change = BigInt(2 * inputs - 1) * FEE.value - BigInt(outputs - 2);
    claimOutput(audit, builder.addChangeOutput(mob(change), own), own.changeSubaddress);
    claimSignature(audit, builder.buildUnsigned(), builder.build(new LocalRingSigner(sender)));
  },
);

test("signing a transaction again, online or offline, uses fresh blindings and nonces", () => {
  const { account, unsigned } = payment();
  const signer = new LocalRingSigner(account);
  using audit = new RandomnessAudit();
  for (let i = 0; i < 2; i++) claimSignature(audit, unsigned, signUnsignedTx(unsigned, { signer }));
  claimSignature(audit, unsigned, signTransaction(account, txSignRequest(unsigned, ID)).tx);
});

test.each(["Required", "PartialFill"] as const)(
  "an offer with %s outputs hides its real input behind a fresh blinding and fresh nonces",
  (kind) => {
    const { world, alice, dollars } = new Market();
    const credentials = world.credentials(dollars);
    const own = reservedSubaddresses(alice);
    using audit = new RandomnessAudit();
    const builder = new SignedContingentInputBuilder({ blockVersion: V3, credentials, fogResolver });
    for (const to of [alice.defaultSubaddress, alice.defaultSubaddress, alice.withFog(FOG).defaultSubaddress])
      claimOutput(audit, builder[`add${kind}Output`](mob(5n), to), to);
    const change =
      kind === "Required"
        ? builder.addRequiredChangeOutput(usd(1n), own)
        : builder.addPartialFillChange(usd(1n), own);
    claimOutput(audit, change, own.changeSubaddress);
    for (let i = 0; i < 2; i++) {
      const { txIn, mlsag, pseudoOutputAmount } = builder.build(new LocalRingSigner(alice));
      const { value, blinding, tokenId } = pseudoOutputAmount;
      audit.claimScalar("the offer's pseudo-output blinding", blinding);
      claimRing(
        audit,
        signableRing(credentials),
        mlsag,
        txInSignedDigest(txIn)!,
        commit(value, blinding, tokenId),
      );
    }
  },
);

test("filling an offer uses fresh blindings and nonces for every token", () => {
  const market = new Market();
  const { world, bob } = market;
  using audit = new RandomnessAudit();
  const builder = new TransactionBuilder({ blockVersion: V3, fee: FEE });
  builder.addPresignedInput(market.withProofs(market.wholeOffer()));
  for (const amount of [FEE, mob(5_000n), usd(1n)])
    builder.addInput(world.credentials(world.fund(bob, amount)));
  claimOutput(audit, builder.addOutput(usd(1_001n), bob.defaultSubaddress), bob.defaultSubaddress);
  claimSignature(audit, builder.buildUnsigned(), builder.build(new LocalRingSigner(bob)));
});

test("an offline signer's recovery phrase encodes 32 fresh bytes", () => {
  using audit = new RandomnessAudit();
  const { mnemonic } = createSignerSecrets();
  audit.claimMatching("the phrase", 32, (entropy) => mnemonicFromEntropy(entropy) === mnemonic);
});
