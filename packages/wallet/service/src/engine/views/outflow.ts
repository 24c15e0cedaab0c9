import { addressesEqual } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { type Amount, decryptMemo, recoverSubaddressSpendKey, type TxOut } from "@mobilecoin-ts/transaction";
import { sumValues } from "../../model/amounts.ts";
import type { BuiltOutput, Outflow } from "../../model/engine.ts";
import type { OwnTxo } from "../../model/records/own-txo.ts";
import type { Read } from "../../storage/database/program.ts";
import { type AddressOwner, type AssignedAddresses, addressOf } from "../indexing/assigned-addresses.ts";
import { BlockClassifier, type ClassifiedOutput, createKeyFacts } from "../indexing/block-classifier.ts";
import { openWithViewKey } from "../indexing/payment-view.ts";

/** The account that spends a transaction's inputs. */
export interface Spender extends AddressOwner {
  readonly assigned: Pick<AssignedAddresses, "indexOf">;
}

/** The subaddresses that a transaction uses, which need not be assigned. */
type UsedSubaddresses = readonly (bigint | undefined)[];

/**
 * Stands for an index that is unknown, such as that of a stored transaction's change on a monitored subaddress. The
 * deposit rules treat it like any customer's, and no account can assign it.
 */
const UNKNOWN_SUBADDRESS = 1n << 61n;

type Output = Pick<BuiltOutput, "txOut" | "recipient" | "amount">;

/** The parts of a transaction that determine whom it pays. */
export interface Movement {
  /** The account's inputs. */
  readonly inputs: readonly Pick<OwnTxo, "amount" | "subaddressIndex">[];
  readonly payees: readonly Output[];
  /** The non-payee outputs that `findOwnOutputs` has confirmed the account can spend. */
  readonly change: readonly Output[];
  readonly fee: Amount;
}

interface OwnOutput extends BuiltOutput {
  readonly subaddressIndex: bigint;
}

/**
 * Decrypts the outputs that the account can spend. Successful decryption alone does not prove ownership, because the
 * view key also decrypts outputs that belong to lookalike addresses.
 */
export function* findOwnOutputs(
  spender: Spender,
  used: UsedSubaddresses,
  txOuts: readonly TxOut[],
): Read<OwnOutput[]> {
  const own: OwnOutput[] = [];
  for (const txOut of txOuts) {
    const opened = openWithViewKey(spender, txOut);
    if (opened === undefined) continue;
    const spendKey = recoverSubaddressSpendKey(opened.sharedSecret, Point.decode(txOut.targetKey)).encode();
    const index =
      (yield* spender.assigned.indexOf(spendKey)) ??
      used.find(
        (other) => other !== undefined && equalBytes(addressOf(spender, other).spendPublicKey, spendKey),
      );
    if (index !== undefined)
      own.push({ ...opened, txOut, recipient: addressOf(spender, index), subaddressIndex: index });
  }
  return own;
}

/**
 * Returns all funds that a transaction moves out of the account, or credits to one of its addresses as a deposit. Any
 * value that the known outputs do not account for is listed without an address.
 */
export function* readOutflow(
  spender: Spender,
  used: UsedSubaddresses,
  { inputs, payees, change, fee }: Movement,
): Read<Outflow> {
  const own = yield* findOwnOutputs(
    spender,
    used,
    [...payees, ...change].map(({ txOut }) => txOut),
  );
  // Compare the whole address. If an address has the account's keys but different Fog settings, a service that uses Fog
  // would not find the outputs paid to that address.
  const external = payees.filter(
    ({ txOut, recipient }) =>
      !own.some((one) => one.txOut === txOut && addressesEqual(one.recipient, recipient)),
  );
  const kept = [...payees, ...change].filter((output) => !external.includes(output));
  const deposits = findDeposits(spender, inputs, kept, own);

  const unexplained = new Map<bigint, bigint>();
  const add = ({ tokenId }: Amount, value: bigint) =>
    unexplained.set(tokenId, (unexplained.get(tokenId) ?? 0n) + value);
  for (const { amount } of inputs) add(amount, amount.value);
  for (const amount of [fee, ...[...payees, ...change].map((output) => output.amount)])
    add(amount, -amount.value);
  return {
    fee,
    payees: [
      ...[...external, ...deposits].map(({ recipient: to, amount }) => ({ to, amount })),
      ...[...unexplained].flatMap(([tokenId, value]) =>
        value > 0n ? [{ to: undefined, amount: { tokenId, value } }] : [],
      ),
    ],
  };
}

/**
 * Returns those of the account's outputs that the deposit feed would list. The feed classifies a block with or without
 * the key images of its inputs, so this function applies its rules to the transaction in both ways. An output that is
 * only uncertain is never listed.
 */
function findDeposits(
  spender: Spender,
  spent: Movement["inputs"],
  kept: readonly Output[],
  own: readonly OwnOutput[],
): readonly Output[] {
  const classified = new Map<Output, ClassifiedOutput>();
  for (const output of kept) {
    const { txOut, amount } = output;
    const placed = own.find((one) => one.txOut === txOut);
    const sharedSecret = (placed ?? openWithViewKey(spender, txOut))?.sharedSecret;
    // The feed cannot list an output that the view key does not decrypt.
    if (sharedSecret === undefined) continue;
    const subaddressIndex = placed?.subaddressIndex ?? UNKNOWN_SUBADDRESS;
    const memoPayload = decryptMemo(txOut.eMemo, sharedSecret);
    classified.set(output, { txOut, amount, subaddressIndex, memoPayload });
  }

  const facts = { ...createKeyFacts(spender), orphaned: 0n, hasUnscannedPast: false };
  const isDeposit = (output: ClassifiedOutput) => {
    const hasToken = ({ amount }: { readonly amount: Amount }) => amount.tokenId === output.amount.tokenId;
    const outputs = [...classified.values()].filter(hasToken);
    const inputs = spent
      .filter(hasToken)
      .flatMap(({ amount, subaddressIndex }) =>
        subaddressIndex === undefined ? [] : { amount, subaddressIndex },
      );
    const sumInputs = (index?: bigint) =>
      sumValues(inputs.filter(({ subaddressIndex }) => index === undefined || subaddressIndex === index));
    return [
      new BlockClassifier({ ...facts, inputs, outputs, unverified: () => 0n }),
      new BlockClassifier({ ...facts, inputs: [], outputs: [], unverified: sumInputs }),
    ].some((classifier) => classifier.classify(output) === "deposit");
  };
  return [...classified].flatMap(([output, parts]) => (isDeposit(parts) ? output : []));
}
