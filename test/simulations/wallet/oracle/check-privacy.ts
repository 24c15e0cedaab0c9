import { shortAddressHash } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { decryptMemo, maskedAmountEquals, type TxOut, type TxPrefix } from "@mobilecoin-ts/transaction";
import { GIFT, isOwn, PAYEES } from "../world/parties.ts";
import type { History, Violation } from "./history.ts";
import { fulfills, type Intent, isCancellation, paysExactly } from "./intent.ts";
import { type LedgerFacts, openOutput } from "./read-ledger.ts";

const MAX_PAYEES = 15;
const PAYEE_HASHES = PAYEES.map(({ address }) => Buffer.from(shortAddressHash(address)));

/** Returns whether the SDK chose a transfer's key, either by default or in the format of `createIdempotencyKey`. */
const hasRandomKey = ({ key }: Intent) => /^(random_|keyless-|adopted-)/.test(key);

/** Checks that merges, and transfers with random keys, add only the usual outputs to the ledger. */
export function* checkOutputCounts(
  { requests, exposures }: History,
  { transactions }: LedgerFacts,
): Iterable<Violation> {
  for (const intent of new Set(requests.map((request) => request.intent))) {
    const { key, terms } = intent;
    const legs = terms.kind === "transfer" && hasRandomKey(intent) ? terms.legs : undefined;
    if (legs === undefined && terms.kind !== "merge") continue;
    const landed = transactions.find((one) => fulfills(one, terms));
    const count = landed?.tx.prefix.outputs.length;
    if (count === undefined || count === (legs?.length ?? 1) + 1) continue;
    // A gift needs a separate lock after another transaction has taken one of its output keys.
    const taken = new Set(transactions.flatMap((one) => (one === landed ? [] : listKeys(one.tx.prefix))));
    const isCollidedGift =
      legs?.[0]?.holder === GIFT &&
      exposures.some(
        ({ prefix }) => paysExactly(prefix, legs) && listKeys(prefix).some((one) => taken.has(one)),
      );
    if (!isCollidedGift) yield { property: "extraOutput", message: `"${key}" landed with ${count} outputs` };
  }
}

function listKeys({ outputs }: TxPrefix): string[] {
  return outputs.map(({ publicKey }) => bytesToHex(publicKey));
}

/**
 * Checks that no two exposed transactions reuse a mask or a memo keystream in a way that reveals payees or amounts.
 * Change that serves as the lock is exempt, as ADR 0009 states.
 */
export function* checkPrivacy(history: History): Iterable<Violation> {
  const seen = new Map<string, { readonly txOut: TxOut; readonly isPublic: boolean }[]>();
  for (const { prefix } of history.exposures) {
    for (const txOut of ownChoices(prefix)) {
      if (isChangeLock(txOut, prefix, history)) continue;
      const publicKey = bytesToHex(txOut.publicKey);
      const earlier = seen.get(publicKey) ?? [];
      const isPublic = hasPublicAmount(txOut, prefix);
      const subject = `two outputs with key ${publicKey.slice(0, 4)}`;
      if (
        earlier.some(
          (other) =>
            !(isPublic && other.isPublic) &&
            !maskedAmountEquals(other.txOut.maskedAmount, txOut.maskedAmount),
        )
      ) {
        yield { property: "maskReuse", message: `${subject} have different masked amounts` };
      }
      if (earlier.some((other) => leaksMemo(txOut, other.txOut))) {
        yield {
          property: "keystreamReuse",
          message: `${subject} have memos whose XOR reveals an address or an amount`,
        };
      }
      seen.set(publicKey, [...earlier, { txOut, isPublic }]);
    }
  }
}

/**
 * Returns whether an output's amount is effectively public, which is the case for a zero amount of the fee token. The
 * fee token is already public, so the output's mask hides nothing.
 */
function hasPublicAmount(txOut: TxOut, { feeTokenId }: TxPrefix): boolean {
  const opened = openOutput(txOut);
  return opened?.value === 0n && opened.tokenId === feeTokenId;
}

function isChangeLock(txOut: TxOut, prefix: TxPrefix, { requests }: History): boolean {
  if (!isOwn(openOutput(txOut)?.holder)) return false;
  const rest = { ...prefix, outputs: prefix.outputs.filter((other) => other !== txOut) };
  return requests.some(({ intent, intent: { terms } }) =>
    terms.kind === "cancellation"
      ? hasRandomKey({ key: terms.of, terms }) && isCancellation(rest)
      : terms.kind === "transfer" &&
        (hasRandomKey(intent) || terms.legs.length === MAX_PAYEES) &&
        paysExactly(rest, terms.legs),
  );
}

/** Returns the outputs whose keys the wallet chose. Outputs that an offer requires are excluded. */
function ownChoices({ inputs, outputs }: TxPrefix): TxOut[] {
  const dictated = inputs.flatMap(({ inputRules: rules }) => {
    if (rules === undefined) return [];
    const revealed = rules.partialFillOutputs.concat(rules.partialFillChange ?? []);
    return [...rules.requiredOutputs, ...revealed.map(({ txOut }) => txOut)];
  });
  return outputs.filter(
    ({ publicKey }) => !dictated.some((one) => Buffer.compare(one.publicKey, publicKey) === 0),
  );
}

function leaksMemo(a: TxOut, b: TxOut): boolean {
  const secret = openOutput(a)?.sharedSecret;
  if (secret === undefined) return false;
  const [first, second] = [decryptMemo(a.eMemo, secret), decryptMemo(b.eMemo, secret)];
  if (Buffer.compare(first, second) === 0) return false;
  // Every memo type except "unused" (0x0000) contains an address hash, an amount or a note.
  const hasContent = [first, second].some(([family, kind]) => family !== 0 || kind !== 0);
  const difference = Buffer.from(first.map((byte, i) => byte ^ second[i]!));
  return hasContent || PAYEE_HASHES.some((hash) => difference.includes(hash));
}
