import { addressesEqual, type PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { type Amount, recoverSubaddressSpendKey, type TxOut } from "@mobilecoin-ts/transaction";
import { type AddressOwner, type AssignedAddresses, addressOf } from "../accounts/assigned-addresses.ts";
import type { BuiltOutput, Outflow } from "../engine.ts";
import { openWithViewKey } from "../logs/log-of-payment.ts";

/** An account, with the subaddresses that a transaction uses besides the assigned ones. */
export interface Spender extends AddressOwner {
  readonly assigned: Pick<AssignedAddresses, "indexOf">;
  readonly otherSubaddresses: readonly bigint[];
}

/** The parts of a transaction that determine what leaves the account. */
export interface Movement {
  /** The account's inputs. */
  readonly inputs: readonly Amount[];
  readonly payees: readonly Pick<BuiltOutput, "txOut" | "recipient" | "amount">[];
  /** The other outputs that `openOwnOutput` has accepted. */
  readonly change: readonly Amount[];
  readonly fee: Amount;
}

/** Opens an output if the account can spend it. The view key alone also opens outputs that belong to lookalike addresses. */
export function openOwnOutput(spender: Spender, txOut: TxOut): BuiltOutput | undefined {
  const opened = openWithViewKey(spender, txOut);
  if (opened === undefined) return undefined;
  const spendKey = recoverSubaddressSpendKey(opened.sharedSecret, Point.decode(txOut.targetKey)).encode();
  const index =
    spender.assigned.indexOf(spendKey) ??
    spender.otherSubaddresses.find((other) => equalBytes(addressOf(spender, other).spendPublicKey, spendKey));
  return index === undefined ? undefined : { ...opened, txOut, recipient: addressOf(spender, index) };
}

/** Returns everything that a transaction takes out of the account. Value that no output explains has no address. */
export function outflowOf(spender: Spender, { inputs, payees, change, fee }: Movement): Outflow {
  // An address with the account's keys but without its Fog would hide the output from a service that uses Fog.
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
