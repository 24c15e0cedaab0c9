/**
 * Remembers what users have written in any conversation, so that a review can refuse or warn after a restart, in another
 * conversation, or after a message was deleted. No bubble depends on it. Each user has one record of a bounded size, which
 * only that user's authenticated messages change.
 */
import { equalBytes } from "@mobilecoin-ts/crypto";
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../store/wallet-records.ts";
import { isUndated } from "./limits.ts";
import type { AddressMessage, ChatIdentity, MemberFacts, ReadMessage } from "./model.ts";

/** The record kind. The record's id is the result of `nameMember`. */
const MEMBER = "chat member";

const MAX_FORMER_ADDRESSES = 8;
const MAX_WITHDRAWALS = 256;

/** An address's code or a request's name, with the latest time at which a message has stated it. */
interface Dated {
  readonly name: string;
  readonly time: bigint;
}

interface MemberRecord {
  readonly address: Dated | undefined;
  readonly formerAddresses: readonly Dated[];
  readonly withdrawals: readonly Dated[];
  /** Whether this is the chat's own user, who has written from another account. */
  readonly hasOtherWallet: boolean;
}

const dated = message<Dated>("ChatDated", { name: f.string(1), time: f.uint64(2) });
const codec = message<MemberRecord>("ChatMember", {
  address: f.message(1, dated, { optional: true }),
  formerAddresses: f.repeated(2, dated),
  withdrawals: f.repeated(3, dated),
  hasOtherWallet: f.bool(4),
});

type Change = (record: MemberRecord) => MemberRecord;

export class MemberRecords {
  readonly #records: WalletRecords;
  /** The changes that the store does not have yet, by record id. */
  readonly #unsaved = new Map<string, readonly Change[]>();

  constructor(records: WalletRecords) {
    this.#records = records;
  }

  /** Records the facts in messages, and writes only the records that change. It never throws. */
  async add(identity: ChatIdentity, messages: readonly ReadMessage[]): Promise<void> {
    for (const read of messages) {
      const change = toChange(identity, read);
      if (change === undefined) continue;
      const id = nameMember(identity, read.author);
      this.#unsaved.set(id, [...(this.#unsaved.get(id) ?? []), change]);
    }
    await this.#save();
  }

  /** Returns what this device has read from a user. Throws the store's errors. */
  async find(identity: ChatIdentity, member: string): Promise<MemberFacts> {
    await this.#save();
    const id = nameMember(identity, member);
    const changes = this.#unsaved.get(id) ?? [];
    const record = apply(await this.#records.get(MEMBER, id), changes);
    const { address, formerAddresses, withdrawals, hasOtherWallet } = record;
    const former = formerAddresses.find(({ name }) => name !== address?.name);
    return {
      address: address && { code: address.name, time: Number(address.time) },
      formerAddressTime: former && Number(former.time),
      formerAddresses: formerAddresses.map(({ name }) => name),
      withdrawn: withdrawals.map(({ name }) => name),
      hasOtherWallet,
    };
  }

  async #save(): Promise<void> {
    try {
      for (const [id, changes] of [...this.#unsaved]) {
        const change = (bytes: Uint8Array | undefined) => codec.encode(apply(bytes, changes));
        const stored = await this.#records.get(MEMBER, id);
        if (stored === undefined || !equalBytes(stored, change(stored)))
          await this.#records.update(MEMBER, id, change);
        if (this.#unsaved.get(id) === changes) this.#unsaved.delete(id);
      }
    } catch {
      // A full store must not hide a conversation. `find` applies the unsaved changes, and the next call saves them.
    }
  }
}

function nameMember({ domain, user }: ChatIdentity, member: string): string {
  return JSON.stringify([domain, user, member]);
}

function apply(stored: Uint8Array | undefined, changes: readonly Change[]): MemberRecord {
  return changes.reduce((record, change) => change(record), codec.decode(stored ?? new Uint8Array()));
}

/** Returns the effect of a message on its author's record, if it has one. */
function toChange({ user }: ChatIdentity, read: ReadMessage): Change | undefined {
  if (read.kind === "unreadable") return undefined;
  if (read.author === user)
    return read.from.isOwnAccount ? undefined : (record) => ({ ...record, hasOtherWallet: true });
  // An undated profile is passed to every conversation, and would outrank every later message if it were stored.
  if (read.kind === "address" && !isUndated(read)) return (record) => addAddress(record, read);
  if (read.kind !== "withdraw") return undefined;
  const withdrawal = { name: read.name, time: BigInt(read.time) };
  return (record) => ({
    ...record,
    withdrawals: keepLatest(record.withdrawals, withdrawal, MAX_WITHDRAWALS),
  });
}

/** Orders addresses as a conversation does, so that neither this device's clock nor the order of reading decides the latest one. */
function addAddress(record: MemberRecord, read: AddressMessage): MemberRecord {
  const { address: current, formerAddresses } = record;
  const next = { name: read.from.code, time: BigInt(read.time) };
  const replaced = { ...record, address: next };
  if (current === undefined) return replaced;
  if (current.name === next.name) return next.time > current.time ? replaced : record;

  const isDatedLater = next.time === current.time ? next.name > current.name : next.time > current.time;
  const former = keepLatest(formerAddresses, isDatedLater ? current : next, MAX_FORMER_ADDRESSES);
  return { ...(isDatedLater ? replaced : record), formerAddresses: former };
}

function hasItem(items: readonly Dated[], item: Dated): boolean {
  return items.some(({ name, time }) => name === item.name && time >= item.time);
}

/** Adds an item to a list that has each name once, newest first, and drops the oldest items beyond the limit. */
function keepLatest(items: readonly Dated[], added: Dated, limit: number): readonly Dated[] {
  if (hasItem(items, added)) return items;
  return [...items.filter(({ name }) => name !== added.name), added]
    .sort((a, b) => Number(b.time - a.time))
    .slice(0, limit);
}
