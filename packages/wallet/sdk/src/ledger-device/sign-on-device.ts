import type { ViewAccountKey } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { CurveError, type RandomBytes, Scalar } from "@mobilecoin-ts/curve";
import {
  blockVersion,
  extendedMessageDigest,
  firstVersionWith,
  MAX_BLOCK_VERSION,
  makeSigningData,
  RING_SIZE,
  type RingMLSAG,
  type SignableInputRing,
  type SigningData,
  signRings,
  summarizeTx,
  supports,
  TransactionError,
  type Tx,
  txPrefixHash,
  verifyRing,
} from "@mobilecoin-ts/transaction";
import {
  LocalRingSigner,
  outputSecretsOf,
  type RingSigner,
  txSummaryUnblindingData,
  type UnsignedTx,
} from "@mobilecoin-ts/transaction/offline";
import type { AppSession } from "./app-session.ts";
import { commands, State } from "./commands.ts";
import { DeviceTransaction, withdrawTransaction } from "./device-transaction.ts";
import { deviceFailed, unsupported } from "./errors.ts";
import { listAlteredAddresses, planReview } from "./review.ts";

/** The app adds up amounts as signed 64-bit integers. */
const MAX_TOTAL = 2n ** 63n - 1n;

/** A ring whose one-time key only the device can derive. */
interface DeviceRing {
  /** The ring's position in the transaction. */
  readonly index: number;
  readonly ring: SignableInputRing;
  readonly subaddress: bigint;
}

/** Returns the rings that the device has to sign. The others are presigned or, like gifts, include their key. */
export function deviceRingsOf({ rings }: UnsignedTx): readonly DeviceRing[] {
  return rings.flatMap(({ kind, ring }, index) => {
    if (kind !== "signable") return [];
    const key = ring.inputSecret.onetimeKeyDeriveData;
    return key.kind === "subaddressIndex" ? [{ index, ring, subaddress: key.index }] : [];
  });
}

/** Throws `DeviceUnsupported` if the app cannot sign a transaction. */
export function requireSupported(unsigned: UnsignedTx): void {
  // Earlier versions sign a message that is too long for the app, and it crashes on versions that it does not know.
  const first = firstVersionWith("extendedMessageDigest");
  if (unsigned.blockVersion < first || unsigned.blockVersion > MAX_BLOCK_VERSION) {
    throw unsupported(
      `a Ledger device can sign for block versions ${first} to ${MAX_BLOCK_VERSION}, but the network uses version ${unsigned.blockVersion}`,
    );
  }
  const totals = new Map<bigint, bigint>();
  for (const { ring } of deviceRingsOf(unsigned)) {
    if (ring.members.length > RING_SIZE)
      throw unsupported(
        `a Ledger device can sign rings of up to ${RING_SIZE} members, got ${ring.members.length}`,
      );
    const { value, tokenId } = ring.inputSecret.amount;
    totals.set(tokenId, (totals.get(tokenId) ?? 0n) + value);
  }
  if ([...totals.values()].some((total) => total > MAX_TOTAL)) {
    throw unsupported(
      `a Ledger device cannot spend inputs worth more than ${MAX_TOTAL} smallest units in one transaction: send a smaller amount`,
    );
  }
}

/** Shows a transaction on the device, waits for approval, and returns it with verified ring signatures. */
export async function signOnDevice(
  session: AppSession,
  account: ViewAccountKey,
  unsigned: UnsignedTx,
  random: RandomBytes,
): Promise<Tx> {
  const { txPrefix: prefix, rings } = unsigned;
  const version = blockVersion(unsigned.blockVersion);
  const outputSecrets = outputSecretsOf(unsigned.txOutUnblindingData);
  const data = makeSigningData({ blockVersion: version, prefix, rings, outputSecrets, random });
  const deviceRings = deviceRingsOf(unsigned);
  const signatures = new Map<SignableInputRing, RingMLSAG>();
  const transaction = new DeviceTransaction(session, deviceRings.length);
  const isBlind = !session.hasSummaries || !supports(version, "txSummaryDigest");
  const review = isBlind ? undefined : planReview(unsigned, account);
  try {
    if (review === undefined)
      await transaction.start(commands.setMessage(data.ringSigningMessage), State.pending);
    else await sendSummary(transaction, { ...unsigned, txOutUnblindingData: review.outputs }, data);
    session.report({
      kind: "approveTransaction",
      blindHash: isBlind ? bytesToHex(data.ringSigningMessage) : undefined,
      alteredAddresses: isBlind ? [] : listAlteredAddresses(unsigned),
      changeShownAs: review?.changeShownAs,
    });
    await transaction.awaitApproval();
    for (const [i, ring] of deviceRings.entries()) {
      session.report({ kind: "signing", current: i + 1, total: deviceRings.length });
      signatures.set(ring.ring, verified(await signRing(transaction, ring, data), ring, data));
    }
    await transaction.complete();
  } catch (error) {
    // If the device is locked or unplugged, the transaction is withdrawn after the next sync approval instead.
    await withdrawTransaction(session.withoutSignal()).catch(() => {});
    throw error;
  }
  const local = new LocalRingSigner();
  const signer: RingSigner = {
    sign: (message, ring, ...rest) => signatures.get(ring) ?? local.sign(message, ring, ...rest),
  };
  return { prefix, signature: signRings(data, rings, signer, random), feeMapDigest: new Uint8Array(0) };
}

/** Streams the summary, from which the app computes both what it displays and the message that it signs. */
async function sendSummary(transaction: DeviceTransaction, unsigned: UnsignedTx, data: SigningData) {
  const summary = summarizeTx(unsigned.txPrefix, data.pseudoOutputCommitments);
  const { inputs, outputs } = summary;
  const unblinding = txSummaryUnblindingData(unsigned, data.pseudoOutputBlindings);
  const digest = extendedMessageDigest(txPrefixHash(unsigned.txPrefix), data);
  await transaction.start(
    commands.startSummary(digest, unsigned.blockVersion, inputs.length, outputs.length),
    State.summaryStarted,
  );
  for (const [i, output] of outputs.entries()) {
    await transaction.update(commands.summaryOutput(i, output), State.summaryOutputs);
    const next = i + 1 < outputs.length ? State.summaryOutputs : State.summaryInputs;
    await transaction.update(commands.summaryUnblinding(i, unblinding.outputs[i]!), next);
  }
  for (const [i, input] of inputs.entries()) {
    const next = i + 1 < inputs.length ? State.summaryInputs : State.summaryLoaded;
    await transaction.update(commands.summaryInput(i, input, unblinding.inputs[i]!), next);
  }
  await transaction.update(commands.finishSummary(summary), State.pending);
}

async function signRing(
  transaction: DeviceTransaction,
  { index, ring, subaddress }: DeviceRing,
  data: SigningData,
): Promise<RingMLSAG> {
  const { members, realInputIndex, inputSecret } = ring;
  const size = members.length;
  const start = commands.startRing(size, realInputIndex, subaddress, inputSecret.amount);
  await transaction.update(start, State.ringStarted);
  const blindings = commands.ringBlindings(inputSecret.blinding, data.pseudoOutputBlindings[index]!);
  await transaction.update(blindings, State.ringMembers);
  // The app computes each challenge as its member arrives, so the real member comes first.
  for (let step = 0; step < size; step++) {
    const at = (realInputIndex + step) % size;
    const next = step + 1 < size ? State.ringMembers : State.ringLoaded;
    await transaction.update(commands.ringMember(at, members[at]!), next);
  }
  await transaction.update(commands.signRing(), State.ringSigned);
  const head = await transaction.request(commands.ringKeyImage(), 64);
  const responses: Uint8Array[] = [];
  for (let i = 0; i < 2 * size; i++) {
    const response = await transaction.request(commands.ringResponse(i), 36);
    responses.push(response.slice(4));
  }
  return { keyImage: head.slice(0, 32), cZero: head.slice(32), responses };
}

/** Returns `signature` if it signs this transaction, which also proves its key image. Throws `DeviceFailed`. */
function verified(signature: RingMLSAG, { index, ring }: DeviceRing, data: SigningData): RingMLSAG {
  try {
    for (const scalar of [signature.cZero, ...signature.responses]) Scalar.fromBytes(scalar);
    const outputCommitment = data.pseudoOutputCommitments[index]!;
    verifyRing({ message: data.ringSigningMessage, ring: ring.members, outputCommitment, signature });
    return signature;
  } catch (cause) {
    if (!(cause instanceof TransactionError || cause instanceof CurveError)) throw cause;
    throw deviceFailed(`returned an invalid signature for input ${index}`, cause);
  }
}
