import type { Balance, EnclaveCheck, Network } from "@mobilecoin-ts/sdk";
import { mainnet } from "@mobilecoin-ts/sdk";
import { INTERNALS } from "@mobilecoin-ts/sdk/internal/values";
import type { PageSnapshot, PageWallet } from "@mobilecoin-ts/sdk/worker";
import { signal } from "@preact/signals";
import type { Rate } from "../../network/rates/rate.ts";
import type { Contact } from "../../vault/records/contact-records.ts";
import type { Vault, VaultAccount } from "../../vault/vault.ts";
import type {
  AccountView,
  Disclosure,
  HistoryEntry,
  OpenAccount,
  PagePayment,
  SendAttempt,
  Session,
  SettingValues,
} from "../session.ts";

declare global {
  /** Whether new sample sessions hide balances, so that a test can render every story that way. */
  var hidesSampleBalances: boolean | undefined;
}

const MOB = 10n ** 12n;
const DAY_S = 24n * 60n * 60n;

/** A fixed time that keeps screenshots reproducible. */
export const SAMPLE_NOW: Date = new Date("2026-12-20T15:04:00Z");

export const SAMPLE_CODE: string =
  "2eBv8R4Wq5mFn7yTzKxJd3HgUcLpQaS6VbNwEr9MtYk1XhGj2DfZuPs8CiRoBvAq7WmKe5TnLxHy4JdFg3VzQpUcSt6NbRw9EaMkY1XhGj2DfZuPs8CiRoBvAq7WmKe5TnLxHy4JdFg3VzQpUcSt6NbRw9Ea";

export const sampleContacts: readonly Contact[] = [
  { id: "p1", name: "Alice Moreau", addressHash: "1a".repeat(16), isVerified: true },
  { id: "p2", name: "Bakery on the corner", addressHash: "2b".repeat(16), isVerified: false },
  {
    id: "p3",
    name: "Wolfgang Amadeus Theophilus von Hohenlohe-Waldenburg-Schillingsfürst",
    addressHash: "3c".repeat(16),
    isVerified: false,
  },
].map((person) => ({ ...person, code: SAMPLE_CODE, note: "" }));

/** Returns a sample history entry. Larger values of `n` are further back in the ledger. */
export function sampleEntry(
  n: number,
  entry: Partial<HistoryEntry> & Pick<HistoryEntry, "kind" | "amount">,
): HistoryEntry {
  const seconds = BigInt(Math.floor(SAMPLE_NOW.getTime() / 1000));
  return {
    id: `sample.${n}`,
    blockIndex: 1_276_883n - BigInt(n) * 4_000n,
    time: seconds - (BigInt(n) * DAY_S) / 3n - 60n,
    tokenId: 0n,
    counterparty: undefined,
    category: entry.kind,
    fee: 0n,
    change: entry.kind === "sent" ? -entry.amount : entry.amount,
    person: undefined,
    name: entry.person?.name,
    noteKey: `sample.${n}`,
    note: undefined,
    positions: [`sample.${n}`],
    otherNoteKeys: [],
    proceeds: undefined,
    isPending: false,
    isTransfer: false,
    address: entry.person?.code,
    paymentId: entry.kind === "sent" ? `payment-${n}` : undefined,
    ...(entry.kind === "sent" ? { fee: 400_000_000n, recipients: 1 } : {}),
    ...entry,
  } as HistoryEntry;
}

export const sampleHistory: readonly HistoryEntry[] = [
  sampleEntry(0, { kind: "received", amount: 25n * MOB, person: sampleContacts[0], note: "Concert tickets" }),
  sampleEntry(1, { kind: "sent", amount: 3_400_000_000_000n, person: sampleContacts[1] }),
  sampleEntry(2, { kind: "sent", amount: 120n * MOB, person: sampleContacts[2], note: "Rent, half of it" }),
  sampleEntry(3, { kind: "received", amount: 1n }),
  sampleEntry(5, { kind: "sent", amount: 0n, category: "merged" }),
  sampleEntry(8, { kind: "received", amount: 19_990_000n, tokenId: 1n, person: sampleContacts[0] }),
];

export function sampleBalance(total: bigint, spendable = total): Balance {
  return { total, spendable, unverified: 0n };
}

/** Returns a sample payment, which is pending by default. */
export function samplePayment(payment: Partial<PagePayment> = {}): PagePayment {
  return {
    id: "payment-1",
    purpose: "pay",
    tokenId: 0n,
    amount: 12_500_000_000_000n,
    recipients: [],
    detail: "",
    changeSubaddress: undefined,
    status: { state: "underWay" },
    outcome: "unknown",
    isCancelled: false,
    isCancelRequested: false,
    fee: 400_000_000n,
    txHash: "ab".repeat(32),
    tombstoneBlock: 1_276_930n,
    createdAt: SAMPLE_NOW,
    receipts: async () => [],
    outputs: async () => [],
    signingRequest: async () => "{}",
    confirmed: async () => 1_276_884n,
    ...payment,
  } as PagePayment;
}

export const sampleView: AccountView = {
  syncStatus: { state: "current" },
  blockIndex: 1_276_883n,
  asOf: SAMPLE_NOW,
  balances: new Map([
    [0n, sampleBalance(1_234_567_800_000_000n)],
    [1n, sampleBalance(19_990_000n)],
  ]),
  history: sampleHistory,
  historyState: "complete",
  hasUnsavedRecords: false,
  payments: new Map(),
  outbox: [],
  madeElsewhere: [],
};

export const emptyView: AccountView = { ...sampleView, balances: new Map(), history: [] };

export const loadingView: AccountView = {
  ...emptyView,
  syncStatus: { state: "loading" },
  blockIndex: undefined,
  asOf: undefined,
};

export interface SampleSessionOptions {
  readonly view?: Partial<AccountView>;
  /** The view of each unselected account. */
  readonly otherView?: Partial<AccountView>;
  /** The wallet members that the story uses. Calling any other throws a descriptive error. */
  readonly wallet?: Partial<PageWallet>;
  readonly internals?: Partial<PageWallet[typeof INTERNALS]>;
  readonly attempts?: ReadonlyMap<string, SendAttempt>;
  readonly vault?: Partial<Vault>;
  readonly accounts?: readonly VaultAccount[];
  readonly people?: readonly Contact[];
  readonly settings?: Partial<SettingValues>;
  readonly disclosures?: readonly Disclosure[];
  readonly enclaves?: readonly EnclaveCheck[];
  readonly rate?: Rate;
  readonly network?: Network;
}

const findNoRepeats = async () => ({ repeats: [], period: { since: 0 } });

/** Creates a session for previewing screens. It shows the given data and holds changes in memory. */
export function sampleSession(options: SampleSessionOptions = {}): Session {
  const createdAt = SAMPLE_NOW.getTime() - 90 * 24 * 60 * 60 * 1000;
  const accounts = signal(
    options.accounts ?? [
      { id: "a1", name: "Everyday", createdAt, provenAt: createdAt + 60_000, wordCount: 24 },
      { id: "a2", name: "Savings", createdAt, wordCount: 24 },
    ],
  );
  const account = signal<OpenAccount>({
    ...accounts.value[0]!,
    wallet: only<PageWallet>("wallet", {
      minimumFee: async (tokenId) => (tokenId ? 2_560n : 400_000_000n),
      [INTERNALS]: only<PageWallet[typeof INTERNALS]>("internals", {
        findRepeats: findNoRepeats,
        acknowledge: async () => {},
        readRequestId: async () => undefined,
        ...options.internals,
      }),
      snapshot: only<PageSnapshot>("snapshot", {
        coverage: { kind: "allBlocks" },
        untrackedSubaddresses: [],
        unspent: Promise.resolve([]),
      }),
      ...options.wallet,
    }),
    code: SAMPLE_CODE,
    view: signal({ ...sampleView, ...options.view }),
    refresh: async () => {},
    isSuperseded: () => false,
    acceptElsewhere: async () => {},
    loadHistory: async () => {},
    pauseScan: () => {},
    payments: {
      attempts: signal(options.attempts ?? new Map()),
      read: async () => {},
      track: (_, send) => send(),
      send: (_, submit) => submit(),
      hold: async () => async () => {},
      discard: async () => {},
      stop: async () => {},
      cancel: async () => {},
      dismiss: async () => {},
    },
    offers: { list: async () => [], listSynced: async () => [] },
  });
  // The story's repeats belong to the selected account alone.
  const otherWallet = only<PageWallet>("wallet", {
    ...account.value.wallet,
    [INTERNALS]: only<PageWallet[typeof INTERNALS]>("internals", {
      ...options.internals,
      findRepeats: findNoRepeats,
    }),
  });
  const people = signal(options.people ?? sampleContacts);
  const notes = signal<ReadonlyMap<string, string>>(new Map());
  const settings = signal<SettingValues>({
    lockAfterMinutes: 10,
    passwordThreshold: undefined,
    hidesBalances: globalThis.hidesSampleBalances ?? false,
    rates: undefined,
    ...options.settings,
  });
  const disclosures = signal(options.disclosures ?? []);
  return {
    vault: only<Vault>("vault", {
      addressOf: async () => SAMPLE_CODE,
      read: async () => undefined,
      readStoreId: async () => "sample",
      passkey: async () => undefined,
      isStorageCleared: false,
      watch: () => () => {},
      ...options.vault,
    }),
    network: options.network ?? mainnet,
    accounts,
    refreshAccounts: async () => {},
    account,
    openAccounts: signal(
      new Map(
        accounts.value.map((listed, i) => [
          listed.id,
          i === 0
            ? account.value
            : {
                ...account.value,
                ...listed,
                wallet: otherWallet,
                view: signal({ ...sampleView, ...options.otherView }),
              },
        ]),
      ),
    ),
    openAll: async () => [account.value],
    resync: async () => {},
    chooseAccount: async (id) => {
      const chosen = accounts.value.find((known) => known.id === id);
      account.value = { ...account.value, ...chosen };
    },
    people: {
      all: people,
      add: async ({ name, code }) => {
        const person = { id: name, name, code, addressHash: "4d".repeat(16), isVerified: false, note: "" };
        people.value = [...people.value, person];
        return person;
      },
      change: async (id, change) => {
        people.value = people.value.map((person) => (person.id === id ? { ...person, ...change } : person));
      },
      remove: async (id) => {
        people.value = people.value.filter((person) => person.id !== id);
      },
      byAddressHash: (hash) => people.value.find(({ addressHash }) => addressHash === hash),
    },
    notes: {
      all: notes,
      set: async (id, note) => {
        notes.value = new Map([...notes.value, [id, note]]);
      },
    },
    settings: {
      values: settings,
      change: async (change) => {
        settings.value = { ...settings.value, ...change };
      },
    },
    disclosures: {
      all: disclosures,
      note: () => {},
      clear: async () => {
        disclosures.value = [];
      },
    },
    enclaves: signal(options.enclaves ?? []),
    rate: signal(options.rate),
    lock: async () => {},
  };
}

/** Wraps a partial stub so that calling a missing method throws. */
function only<T extends object>(what: string, parts: Partial<T>): T {
  return new Proxy(parts as T, {
    get: (target, name) => {
      if (name in target) return Reflect.get(target, name);
      return async () => {
        throw new Error(`this story's ${what} does not implement ${String(name)}`);
      };
    },
  });
}
