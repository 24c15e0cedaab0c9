/** Records which member an idempotency key was confirmed for. The journal has only the address, and a draft is removed. */
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../store/wallet-records.ts";
import { nameDraft } from "./draft-records.ts";
import type { ChatIdentity, Draft } from "./model.ts";

/** The record kind. The record's id is the result of `nameDraft`. */
const PAYEES = "chat payees";

type Payee = Pick<Draft, "to" | "toAddress">;

/** A user id is stored as JSON, which preserves lone surrogates. */
const codec = message<{ readonly payees: readonly Payee[] }>("ChatPayees", {
  payees: f.repeated(1, message<Payee>("ChatPayee", { to: f.string(1), toAddress: f.string(2) })),
});

/** Returns each member and address for which a key was confirmed. */
export async function listPayees(
  records: WalletRecords,
  identity: ChatIdentity,
  key: string,
): Promise<readonly Payee[]> {
  const bytes = await records.get(PAYEES, nameDraft(identity, key));
  const payees = bytes === undefined ? [] : codec.decode(bytes).payees;
  return payees.map(({ to, toAddress }) => ({ to: String(JSON.parse(to)), toAddress }));
}

/** Adds a member and an address to a key's record, unless it has them. */
export async function addPayee(
  records: WalletRecords,
  identity: ChatIdentity,
  { key, to, toAddress }: Payee & Pick<Draft, "key">,
): Promise<void> {
  const added = { to: JSON.stringify(to), toAddress };
  await records.update(PAYEES, nameDraft(identity, key), (bytes) => {
    const payees = bytes === undefined ? [] : codec.decode(bytes).payees;
    const isKnown = payees.some((payee) => payee.to === added.to && payee.toAddress === toAddress);
    return isKnown ? bytes : codec.encode({ payees: [...payees, added] });
  });
}
