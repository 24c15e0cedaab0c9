import { list, mapped, refuseValue, type Shape, struct, text, u32 } from "@mobilecoin-ts/documents";
import type { Vault } from "../vault/vault.ts";
import type { Disclosure, Disclosures } from "./session.ts";
import { moment, VaultRecord } from "./vault-record.ts";

const ACTIONS: readonly Disclosure["action"][] = [
  "sync",
  "pay",
  "createGift",
  "inspectGift",
  "claimGift",
  "cancelGift",
  "takeOffer",
  "cancelOffer",
  "merge",
  "rates",
];

/** The maximum number of log entries. Older ones are dropped. */
const MAX_ENTRIES = 500;

const DAY_MS = 24 * 60 * 60 * 1000;

const disclosuresShape: Shape<readonly Disclosure[]> = list(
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
  /** Reloads changes made by other tabs. */
  readonly refresh: () => Promise<void>;
}

/** Opens the disclosure log. `now` returns the time in Unix milliseconds. */
export async function openDisclosures(vault: Vault, now: () => number = Date.now): Promise<OpenDisclosures> {
  const record = await VaultRecord.open(vault, "disclosures", disclosuresShape, []);
  let unsaved: readonly Disclosure[] = [];
  let isScheduled = false;
  const store = async (): Promise<void> => {
    isScheduled = false;
    if (unsaved.length === 0) return;
    const added = unsaved;
    unsaved = [];
    try {
      await record.change((current) => added.reduceRight(withDisclosure, current));
    } catch (error) {
      unsaved = [...unsaved, ...added];
      throw error;
    }
  };
  return {
    all: record.value,
    note: (action, who) => {
      unsaved = withDisclosure(unsaved, { at: new Date(now()), action, who, times: 1 });
      // Batch entries that arrive close together into one write. If it fails, the next write includes them.
      if (!isScheduled) setTimeout(() => void store().catch(() => {}), 1000);
      isScheduled = true;
    },
    clear: () => {
      unsaved = [];
      return record.change(() => []);
    },
    store,
    refresh: () => record.refresh(),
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
