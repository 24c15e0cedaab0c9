import { addressesEqual, type PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { type Amount, recoverSubaddressSpendKey, type TxOut } from "@mobilecoin-ts/transaction";
import { type AddressOwner, type AssignedAddresses, addressOf } from "../accounts/assigned-addresses.ts";
import type { BuiltOutput, Outflow } from "../engine.ts";
import { openWithViewKey } from "../logs/log-of-payment.ts";

/**
 * The account that spends a transaction's inputs. `otherSubaddresses` lists the subaddresses that the transaction uses
 * in addition to the assigned ones.
 */
export interface Spender extends AddressOwner {
  readonly assigned: Pick<AssignedAddresses, "indexOf">;
  readonly otherSubaddresses: readonly bigint[];
}

/** The parts of a transaction that determine which funds leave the account. */
export interface Movement {
  /** The account's inputs. */
  readonly inputs: readonly Amount[];
  readonly payees: readonly Pick<BuiltOutput, "txOut" | "recipient" | "amount">[];
  /** The amounts of the non-payee outputs that `openOwnOutput` has confirmed the account can spend. */
  readonly change: readonly Amount[];
  readonly fee: Amount;
}

/**
 * Decrypts an output if the account can spend it. Successful decryption alone does not prove ownership, because the
 * view key also decrypts outputs that belong to lookalike addresses.
 */
export function openOwnOutput(spender: Spender, txOut: TxOut): BuiltOutput | undefined {
  const opened = openWithViewKey(spender, txOut);
  if (opened === undefined) return undefined;
  const spendKey = recoverSubaddressSpendKey(opened.sharedSecret, Point.decode(txOut.targetKey)).encode();
  const index =
    spender.assigned.indexOf(spendKey) ??
    spender.otherSubaddresses.find((other) => equalBytes(addressOf(spender, other).spendPublicKey, spendKey));
  return index === undefined ? undefined : { ...opened, txOut, recipient: addressOf(spender, index) };
}

/**
 * Returns all funds that a transaction moves out of the account. Any value that the known outputs do not account for is
 * listed without an address.
 */
export function outflowOf(spender: Spender, { inputs, payees, change, fee }: Movement): Outflow {
  // Compare the whole address. If an address has the account's keys but different Fog settings, a service that uses Fog
  // would not find the outputs paid to that address.
  const isOwn = (txOut: TxOut, to: PublicAddress) => {
    const own = openOwnOutput(spender, txOut);
    return own !== undefined && addressesEqual(own.recipient, to);
  };
  const unexplained = new Map<bigint, bigint>();
  const add = ({ tokenId }: Amount, value: bigint) =>
    unexplained.set(tokenId, (unexplained.get(tokenId) ?? 0n) + value);
  for (const amount of inputs) add(amount, amount.value);
  for (const amount of [fee, ...change, ...payees.map((payee) => payee.amount)]) add(amount, -amount.value);
  return {
    fee,
    payees: [
      ...payees.flatMap(({ txOut, recipient: to, amount }) => (isOwn(txOut, to) ? [] : [{ to, amount }])),
      ...[...unexplained].flatMap(([tokenId, value]) =>
        value > 0n ? [{ to: undefined, amount: { tokenId, value } }] : [],
      ),
    ],
  };
}
