import { list, mapped, refuseValue, type Shape, struct, text, u32 } from "@mobilecoin-ts/documents";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import { batch, computed, signal } from "@preact/signals";
import { openDisclosureRecord } from "../migrations/disclosures.ts";
import { moment, type VaultData } from "../vault/records/vault-record.ts";
import type { Disclosure, Disclosures } from "./session.ts";

const ACTIONS: readonly Disclosure["action"][] = [
  "sync",
  "pay",
  "createGift",
  "inspectGift",
  "claimGift",
  "cancelGift",
  "createOffer",
  "takeOffer",
  "cancelOffer",
  "merge",
  "rates",
];

/** The maximum number of log entries. Older ones are dropped. */
const MAX_ENTRIES = 500;

const DAY_MS = 24 * 60 * 60 * 1000;

/** The delay before a new entry is stored, so that entries that arrive together share one write. */
const ENTRY_DELAY_MS = 1_000;
/** The delay before a higher count is stored. Every sync raises one, and an idle wallet should rarely write. */
const COUNT_DELAY_MS = 15 * 60_000;

export const disclosuresShape: Shape<readonly Disclosure[]> = list(
  struct<Disclosure>({
    at: ["at", moment],
    action: [
      "action",
      mapped(
        text,
        (name) => {
          const action = ACTIONS.find((known) => known === name);
          if (action === undefined) throw refuseValue("is not a known action");
          return action;
        },
        (action) => action,
      ),
    ],
    who: ["who", text],
    times: ["times", u32],
  }),
);

export interface OpenDisclosures extends Disclosures {
  /** Persists the entries recorded since the last call. */
  readonly store: () => Promise<void>;
  /** Starts `store` as soon as no payment needs the vault. */
  readonly storeWhenIdle: () => void;
  /** Stops writing in the background. */
  readonly close: () => void;
  /** Reloads changes made by other tabs. */
  readonly refresh: (changedKind?: string) => Promise<void>;
}

/** Opens the disclosure log. It shows entries immediately, and postpones background writes while `isBusy` returns true. */
export async function openDisclosures(
  vault: VaultData,
  isBusy: () => Promise<boolean>,
): Promise<OpenDisclosures> {
  const record = await openDisclosureRecord(vault, disclosuresShape);
  const unsaved = signal<readonly Disclosure[]>([]);
  /** The log as the current write will leave it. */
  const saving = signal<readonly Disclosure[] | undefined>(undefined);
  const all = computed(() => unsaved.value.reduceRight(withDisclosure, saving.value ?? record.value.value));
  const writes = new TaskQueue();
  let scheduled: { readonly timer: ReturnType<typeof setTimeout>; readonly delay: number } | undefined;
  let isClosed = false;

  const store = () =>
    writes.run(async () => {
      const added = unsaved.value;
      if (added.length === 0) return;
      batch(() => {
        saving.value = all.value;
        unsaved.value = [];
      });
      try {
        await record.change((current) => added.reduceRight(withDisclosure, current));
      } catch (error) {
        unsaved.value = unsaved.value.reduceRight(withDisclosure, added);
        throw error;
      } finally {
        saving.value = undefined;
      }
    });
  const storeWhenIdle = () => {
    clearTimeout(scheduled?.timer);
    scheduled = undefined;
    isBusy()
      .then((mustWait) => (mustWait ? schedule(ENTRY_DELAY_MS) : store()))
      // The entries stay in memory, and the next write includes them.
      .catch(() => schedule(COUNT_DELAY_MS));
  };
  const schedule = (delay: number): void => {
    if (isClosed || (scheduled !== undefined && scheduled.delay <= delay)) return;
    clearTimeout(scheduled?.timer);
    scheduled = { timer: setTimeout(storeWhenIdle, delay), delay };
  };
  return {
    all,
    note: (action, who) => {
      const entry = { at: new Date(), action, who, times: 1 };
      const isNew = withDisclosure(all.peek(), entry)[0] === entry;
      unsaved.value = withDisclosure(unsaved.peek(), entry);
      schedule(isNew ? ENTRY_DELAY_MS : COUNT_DELAY_MS);
    },
    clear: () =>
      writes.run(() => {
        unsaved.value = [];
        return record.clear();
      }),
    store,
    storeWhenIdle,
    close: () => {
      isClosed = true;
      clearTimeout(scheduled?.timer);
    },
    refresh: (changedKind) => record.refresh(changedKind),
  };
}

/**
 * Adds a disclosure to a newest-first list. Repeated syncs and rate requests within a day increment a counter. Other
 * actions are listed individually.
 */
export function withDisclosure(all: readonly Disclosure[], added: Disclosure): readonly Disclosure[] {
  const isRepeated = added.action === "sync" || added.action === "rates";
  const index = isRepeated
    ? all.findIndex(
        ({ action, who, at }) =>
          action === added.action && who === added.who && added.at.getTime() - at.getTime() < DAY_MS,
      )
    : -1;
  const known = all[index];
  if (known === undefined) return [added, ...all].slice(0, MAX_ENTRIES);
  return all.with(index, { ...known, times: known.times + added.times });
}
