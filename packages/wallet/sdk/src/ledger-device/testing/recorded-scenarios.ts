import {
  AccountKey,
  CHANGE_SUBADDRESS,
  mnemonicFromEntropy,
  type PublicAddress,
} from "@mobilecoin-ts/account";
import { utf8 } from "@mobilecoin-ts/crypto";
import { Scalar } from "@mobilecoin-ts/curve";
import {
  blockVersion,
  createTxOut,
  type InputRing,
  reduceTxOut,
  type TxIn,
} from "@mobilecoin-ts/transaction";
import type { UnsignedTx } from "@mobilecoin-ts/transaction/offline";
import { FOG_URLS } from "../commands.ts";
import { type LedgerSigner, type LedgerSignerOptions, ledgerSigner } from "../ledger-signer.ts";
import { seededRandom } from "./firmware.ts";

export const MNEMONIC = mnemonicFromEntropy(new Uint8Array(32).fill(7));
export const DEVICE_SEED = utf8("device");

export const ACCOUNT_INDEX = 2;
const owner = AccountKey.fromMnemonic(MNEMONIC, ACCOUNT_INDEX);
export const payee = AccountKey.random(seededRandom(utf8("payee")));

/** Returns the payee's address at a Fog service. */
export const payeeAt = (reportUrl: string): PublicAddress =>
  payee.withFog({ reportUrl, reportId: "", authoritySpki: utf8("authority") }).defaultSubaddress;

/**
 * Builds a reproducible transaction with one of the owner's inputs. Its rings have three members and no membership
 * proofs, which keeps the recordings small. From block version 3, it also accepts a swap offer.
 */
export function transaction(version: number, recipients: readonly PublicAddress[]): UnsignedTx {
  const random = seededRandom(utf8("transaction"));
  const output = (recipient: PublicAddress, value: bigint, tokenId = 1n) => {
    const options = { blockVersion: blockVersion(version), eFogHint: new Uint8Array(84), random };
    const { txOut, amount, txPrivateKey } = createTxOut({
      ...options,
      recipient,
      amount: { value, tokenId },
    });
    return { txOut, unmaskedAmount: amount, address: recipient, txPrivateKey };
  };
  const decoy = () => output(payee.defaultSubaddress, 1n).txOut;
  const real = output(owner.subaddress(5n), 1000n);
  const ring = [decoy(), real.txOut, decoy()];
  const { blinding, ...amount } = real.unmaskedAmount;
  const inputSecret = {
    onetimeKeyDeriveData: { kind: "subaddressIndex", index: 5n },
    amount,
    blinding,
  } as const;
  const inputs: TxIn[] = [{ ring, proofs: [], inputRules: undefined }];
  const rings: InputRing[] = [
    { kind: "signable", ring: { members: ring.map(reduceTxOut), realInputIndex: 1, inputSecret } },
  ];
  const paid = recipients.map((recipient) => output(recipient, 10n));
  const change = output(owner.subaddress(CHANGE_SUBADDRESS), 900n - 10n * BigInt(paid.length));
  const outputs: (UnsignedTx["txOutUnblindingData"][number] & Pick<typeof real, "txOut">)[] = [
    ...paid,
    change,
  ];
  if (version >= 3) {
    const required = output(payee.defaultSubaddress, 77n);
    const rules = { maxTombstoneBlock: 0n, minPartialFillValue: 0n, partialFillChange: undefined };
    const inputRules = { ...rules, requiredOutputs: [required.txOut], partialFillOutputs: [] };
    const mlsag = { cZero: new Uint8Array(32), responses: [], keyImage: new Uint8Array(32) };
    const pseudoOutputSecret = { amount: { value: 77n, tokenId: 1n }, blinding: Scalar.random(random) };
    inputs.push({ ring: [decoy()], proofs: [], inputRules });
    rings.push({ kind: "presigned", ring: { mlsag, pseudoOutputSecret } });
    outputs.push({ ...required, address: undefined, txPrivateKey: undefined });
  }
  const txOuts = outputs.map(({ txOut }) => txOut);
  const txPrefix = { inputs, outputs: txOuts, fee: 100n, feeTokenId: 1n, tombstoneBlock: 500n };
  return { txPrefix, rings, txOutUnblindingData: outputs, blockVersion: version };
}

const txOutPublicKey = payee.subaddress(1n).viewPublicKey;

/** The calls whose exchanges with the real firmware are stored in `recordings.json`. */
export const SCENARIOS = {
  keys: async (signer) => [
    await signer.subaddressKeys(9n),
    await signer.keyImages([{ subaddress: CHANGE_SUBADDRESS, txOutPublicKey }]),
  ],
  memo: (signer) =>
    signer.memoMac({
      ...{
        senderSubaddress: 4n,
        txOutPublicKey,
        recipientViewPublicKey: payee.defaultSubaddress.viewPublicKey,
      },
      ...{ memoType: Uint8Array.of(1, 0), memoData: new Uint8Array(48).fill(9) },
    }),
  blind: (signer) => signer.sign(transaction(2, [payee.defaultSubaddress])),
  summary: (signer) => signer.sign(transaction(4, [payeeAt(FOG_URLS[2]!), payeeAt("fog://fog.example")])),
  rejected: (signer) => signer.sign(transaction(2, [])).catch(String),
} satisfies Record<string, (signer: LedgerSigner) => Promise<unknown>>;

/** Runs a scenario with a signer that uses reproducible randomness, and returns its result. */
export async function runScenario(
  name: keyof typeof SCENARIOS,
  options: LedgerSignerOptions,
): Promise<unknown> {
  await using signer = ledgerSigner({
    ...options,
    accountIndex: ACCOUNT_INDEX,
    random: seededRandom(utf8("host")),
  });
  return await SCENARIOS[name](signer);
}
