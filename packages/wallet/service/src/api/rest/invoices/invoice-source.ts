/**
 * The feed of invoice events is not stored. It merges two stored sequences: the deposit feed, and the invoices in order
 * of expiry. Its cursor is a position in each, so it survives a restore as a deposit cursor does.
 *
 * A scanning account's expiries can stay undecided for hours. A reader passes them, and its cursor keeps a separate position for
 * that account until it has received them.
 */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { LruMap, pause } from "@mobilecoin-ts/runtime";
import type { z } from "zod";
import {
  deriveStatus,
  type InvoiceState,
  type InvoiceStatus,
  type Times,
} from "../../../engine/invoices/invoice-state.ts";
import type { Invoices } from "../../../engine/invoices/invoices.ts";
import type { ExpiryPosition } from "../../../model/engine.ts";
import { WalletServiceError } from "../../../model/error.ts";
import type { FeedItem, FeedSource } from "../feeds/feed-source.ts";
import { formatInvoice, type invoiceEventJson } from "./invoice-json.ts";

/** The number of deposits or invoices that are examined together. */
const PAGE = 100;

/** The interval at which a waiting reader checks for events. */
const POLL_MS = 500;

/** The maximum number of waiting readers whose progress is cached. */
const MAX_CACHED_POSITIONS = 256;

/** The maximum number of scanning accounts that a cursor passes. It limits the cursor's length. */
const MAX_PASSED_ACCOUNTS = 32;

/** The cursor that precedes all events. */
const START = "0.0.0_";

const EXPIRY = /\d{1,16}\.\d{1,10}\.\d{1,10}/.source;
const CURSOR = new RegExp(`^(${EXPIRY})((?:-[0-9a-f]{8}\\.${EXPIRY}){0,${MAX_PASSED_ACCOUNTS}})_(.+)?$`);

const UNDECIDED: ReadonlySet<InvoiceState> = new Set(["open", "partly_paid", "unknown"]);

type Cause = z.output<typeof invoiceEventJson>["cause"];

interface Position {
  expiry: ExpiryPosition;
  /** The positions of the accounts whose expiries the reader has passed, by `tagOwner` value. */
  readonly passed: Map<string, ExpiryPosition>;
  deposit: string | undefined;
}

/** Returns the feed that reports each deposit to an invoice, and each invoice that expires without being paid in full. */
export function invoiceSource(invoices: Invoices): FeedSource {
  const { engine, clock } = invoices;
  /** Maps a cursor to a later position with no event in between, so that polls do not reread other deposits. */
  const skipped = new LruMap<string>(MAX_CACHED_POSITIONS);

  /** Yields the unpaid invoices that expire after a position, starting with a batch of `size`. */
  async function* listExpiries(start: ExpiryPosition, times: Times, size: number) {
    for (let after = start, wanted = Math.min(size, PAGE); ; wanted = PAGE) {
      const page = await engine.invoices.listByExpiry(after, invoices.now, wanted, "short");
      for (const { position, owner, invoice } of page) {
        after = position;
        yield { position, tag: tagOwner(owner), status: deriveStatus(invoice, times) };
      }
      if (page.length < wanted) return;
    }
  }

  /** Yields the invoices whose expiries are decided, and advances the reader past each one first. */
  async function* takeExpiries(reader: Position, times: Times, size: number): AsyncGenerator<InvoiceStatus> {
    const { passed } = reader;
    for (const [account, start] of passed) {
      for await (const { position, tag, status } of listExpiries(start, times, 1)) {
        if (position.seq > reader.expiry.seq) {
          passed.delete(account);
          break;
        }
        if (tag === account && isUndecided(status)) break;
        passed.set(account, position);
        if (tag === account) yield status;
      }
    }

    for await (const { position, tag, status } of listExpiries(reader.expiry, times, size)) {
      if (!passed.has(tag) && isUndecided(status)) {
        const isScanning = engine.syncStatus.scanningAccountIds?.includes(status.accountId);
        if (!isScanning || passed.size >= MAX_PASSED_ACCOUNTS) return;
        passed.set(tag, { ...position, seq: position.seq - 1 });
      }
      reader.expiry = position;
      if (!passed.has(tag)) yield status;
    }
  }

  async function read(after = START, limit: number): Promise<readonly FeedItem[]> {
    const reader = parseCursor(skipped.get(after) ?? after);
    const times = invoices.readTimes();
    // Check the position among the expiries first, so that whether a cursor is valid does not depend on the limit.
    await engine.invoices.listByExpiry(reader.expiry, invoices.now, 0);
    const items: FeedItem[] = [];
    const add = (id: string, cause: Cause, invoice: InvoiceStatus) => {
      const cursor = formatCursor(reader);
      const event = { id, cursor, cause, invoice: formatInvoice(invoice, invoices.checkoutUrl) };
      items.push({ id, cursor, json: JSON.stringify(event satisfies z.output<typeof invoiceEventJson>) });
    };
    for (let isAtEnd = false; !isAtEnd && items.length < limit;) {
      const page = await engine.reads.deposits(reader.deposit, PAGE);
      for (const one of page) {
        if (items.length === limit) break;
        reader.deposit = one.cursor;
        const invoice = await engine.invoices.findByDeposit(one);
        if (invoice !== undefined)
          add(`invoice_deposit_${bytesToHex(one.publicKey)}`, "deposit", deriveStatus(invoice, times));
      }
      isAtEnd = page.length < PAGE;
    }
    for await (const status of items.length < limit
      ? takeExpiries(reader, times, limit - items.length)
      : []) {
      if (status.state === "expired" || status.state === "unknown")
        add(`invoice_expiry_${status.id}`, "expiry", status);
      if (items.length === limit) break;
    }
    skipped.set(items.at(-1)?.cursor ?? after, formatCursor(reader));
    return items;
  }

  return {
    name: "invoice_event",
    read,
    last: () =>
      formatCursor({
        expiry: engine.invoices.findExpiryEnd(invoices.now),
        passed: new Map(),
        deposit: engine.lastDepositCursor,
      }),
    async next(after, signal) {
      do {
        await pause(clock, POLL_MS, signal);
        signal.throwIfAborted();
      } while ((await read(after, 1)).length === 0);
    },
  };
}

/** Returns whether the service has yet to find all payments that precede an invoice's expiry. */
function isUndecided({ state, coverage }: InvoiceStatus): boolean {
  return UNDECIDED.has(state) && coverage !== "untracked";
}

/** Returns a short name for an account. If two accounts have the same name, their expiries only wait for each other. */
function tagOwner(owner = ""): string {
  return Buffer.from(owner, "base64url").toString("hex", 0, 4).padEnd(8, "0");
}

function formatCursor({ expiry, passed, deposit = "" }: Position): string {
  const accounts = Array.from(passed, ([tag, position]) => `-${tag}.${formatExpiry(position)}`);
  return `${formatExpiry(expiry)}${accounts.join("")}_${deposit}`;
}

function formatExpiry({ seq, offset, branch }: ExpiryPosition): string {
  return `${seq}.${offset}.${branch}`;
}

function parseExpiry(text: string): ExpiryPosition {
  const [seq, offset, branch] = text.split(".");
  return { seq: Number(seq), offset: Number(offset), branch: Number(branch) };
}

function parseCursor(cursor: string): Position {
  const [, expiry, accounts = "", deposit] = CURSOR.exec(cursor) ?? [];
  if (expiry !== undefined) {
    const entries = accounts.split("-").slice(1);
    const passed = new Map(entries.map((entry) => [entry.slice(0, 8), parseExpiry(entry.slice(9))]));
    return { expiry: parseExpiry(expiry), passed, deposit };
  }
  throw new WalletServiceError(
    "UnknownCursor",
    "invalid invoice cursor: pass the `cursor` of an invoice event unchanged, or omit it to start at the first event",
  );
}
