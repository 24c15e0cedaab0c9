import { f, message } from "@mobilecoin-ts/wire";
import type { WalletRecords } from "../store/wallet-records.ts";
import type { ChatIdentity, Draft, DraftState } from "./model.ts";

/** The record kind. The record's id is the result of `nameDraft`. */
const DRAFT = "chat draft";

export type DraftRecord = Pick<DraftState, "draft" | "revision">;

/** The strings that an app supplies are stored as JSON, which preserves lone surrogates. */
const codec = message<{
  readonly identity: string;
  readonly key: string;
  readonly conversation: string;
  readonly to: string;
  readonly toAddress: string;
  readonly value: bigint;
  readonly tokenId: bigint;
  readonly note: string;
  readonly requestCode: string;
  readonly requestName: string;
  readonly isSilent: boolean;
  readonly time: bigint;
  readonly revision: string;
}>("ChatDraft", {
  identity: f.string(1),
  key: f.string(2),
  conversation: f.string(3),
  to: f.string(4),
  toAddress: f.string(5),
  value: f.uint64(6),
  tokenId: f.uint64(7),
  note: f.string(8),
  requestCode: f.string(9),
  requestName: f.string(10),
  isSilent: f.bool(11),
  time: f.uint64(12),
  revision: f.string(13),
});

function nameIdentity({ domain, user }: ChatIdentity): string {
  return JSON.stringify([domain, user]);
}

export function nameDraft(identity: ChatIdentity, key: string): string {
  return `${nameIdentity(identity)} ${key}`;
}

function encode(identity: ChatIdentity, { draft, revision }: DraftRecord): Uint8Array {
  const { key, conversation, to, toAddress, amount, note, request, isSilent, time } = draft;
  return codec.encode({
    identity: nameIdentity(identity),
    key,
    conversation: JSON.stringify(conversation),
    to: JSON.stringify(to),
    toAddress,
    value: amount.value,
    tokenId: amount.tokenId,
    note: JSON.stringify(note),
    requestCode: request?.code ?? "",
    requestName: request?.name ?? "",
    isSilent,
    time: BigInt(time),
    revision,
  });
}

function decode(bytes: Uint8Array): DraftRecord {
  const { key, conversation, to, toAddress, value, tokenId, note, isSilent, ...rest } = codec.decode(bytes);
  const draft: Draft = {
    key,
    conversation: String(JSON.parse(conversation)),
    to: String(JSON.parse(to)),
    toAddress,
    amount: { value, tokenId },
    note: String(JSON.parse(note)),
    request: rest.requestCode === "" ? undefined : { code: rest.requestCode, name: rest.requestName },
    isSilent,
    time: Number(rest.time),
  };
  return { draft, revision: rest.revision };
}

export async function findDraft(
  records: WalletRecords,
  identity: ChatIdentity,
  key: string,
): Promise<DraftRecord | undefined> {
  const bytes = await records.get(DRAFT, nameDraft(identity, key));
  return bytes && decode(bytes);
}

/** Changes or removes a draft atomically. */
export async function updateDraft(
  records: WalletRecords,
  identity: ChatIdentity,
  key: string,
  change: (known: DraftRecord | undefined) => DraftRecord | undefined,
): Promise<void> {
  await records.update(DRAFT, nameDraft(identity, key), (bytes) => {
    const next = change(bytes && decode(bytes));
    return next && encode(identity, next);
  });
}

/** Returns the idempotency keys of a user's drafts. */
export async function listDraftKeys(
  records: WalletRecords,
  identity: ChatIdentity,
): Promise<readonly string[]> {
  const keys: string[] = [];
  for await (const bytes of records.each(DRAFT)) {
    const stored = codec.decode(bytes);
    if (stored.identity === nameIdentity(identity)) keys.push(stored.key);
  }
  return keys;
}

/** Returns whether any identity has a draft with an idempotency key. */
export async function hasDraft(records: WalletRecords, key: string): Promise<boolean> {
  for await (const bytes of records.each(DRAFT)) if (codec.decode(bytes).key === key) return true;
  return false;
}
