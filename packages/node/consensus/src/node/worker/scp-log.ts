import { appendFileSync, mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { join } from "node:path";
import {
  type ConsensusMessage,
  decodeConsensusMessage,
  encodeConsensusMessage,
} from "../../messages/index.ts";
import type { NodeLog } from "../node-log.ts";

/** The number of most recent slots whose files are retained. */
const RETAINED_SLOTS = 500;
/** The maximum size of a slot's file. Events beyond it are dropped. */
const MAX_SLOT_BYTES = 2 * 1024 * 1024;

const FILE = /^(\d{20})\.jsonl$/;

/** An input to or output from a node's SCP state machine. Values are represented by their `consensusValueKey`. */
export type ScpEvent =
  | { readonly kind: "received" | "issued"; readonly message: ConsensusMessage }
  | { readonly kind: "proposed" | "externalized"; readonly values: readonly string[] }
  | { readonly kind: "timeout"; readonly timers: readonly string[] };

export interface LoggedScpEvent {
  readonly slotIndex: bigint;
  readonly time: Date;
  readonly event: ScpEvent;
}

/**
 * A debug log of everything that a node sends and receives in consensus (`--scp-debug-dump`, 04 section 2.15). It
 * writes one file per slot and one JSON line per event. Messages are stored as base64 of their CBOR wire encoding. It
 * retains at most 500 slots of 2 MiB each.
 */
export class ScpLog {
  readonly #directory: string;
  readonly #log: NodeLog;
  /** The current size of each slot's file. */
  readonly #lengths = new Map<bigint, number>();
  #failed = false;

  /** Creates the directory if necessary. File system errors propagate. */
  constructor(directory: string, log: NodeLog) {
    mkdirSync(directory, { recursive: true });
    this.#directory = directory;
    this.#log = log;
  }

  write(slotIndex: bigint, event: ScpEvent): void {
    if (this.#failed) return;
    const line = `${JSON.stringify({ time: new Date().toISOString(), ...stored(event) })}\n`;
    try {
      const length = (this.#lengths.get(slotIndex) ?? this.#startLog(slotIndex)) + line.length;
      if (length > MAX_SLOT_BYTES) return;
      this.#lengths.set(slotIndex, length);
      appendFileSync(fileOf(this.#directory, slotIndex), line);
    } catch (error) {
      // A full disk must not stop the node or flood its log.
      this.#failed = true;
      this.#log.warn(
        { err: error },
        "failed to write the SCP debug log, so it is now disabled; free space for --scp-debug-dump, and restart the node",
      );
    }
  }

  /**
   * Deletes old files to make room for a new slot. Returns the size of the slot's file if an earlier run created it,
   * and 0 otherwise.
   */
  #startLog(slotIndex: bigint): number {
    for (const old of slotsIn(this.#directory).slice(0, 1 - RETAINED_SLOTS)) {
      rmSync(fileOf(this.#directory, old));
      this.#lengths.delete(old);
    }
    return statSync(fileOf(this.#directory, slotIndex), { throwIfNoEntry: false })?.size ?? 0;
  }
}

function stored(event: ScpEvent): object {
  if (!("message" in event)) return event;
  return { kind: event.kind, message: Buffer.from(encodeConsensusMessage(event.message)).toString("base64") };
}

function fileOf(directory: string, slotIndex: bigint): string {
  return join(directory, `${slotIndex.toString().padStart(20, "0")}.jsonl`);
}

/** Returns the logged slots in ascending order. Throws a file system error if the directory does not exist. */
function slotsIn(directory: string): bigint[] {
  return readdirSync(directory)
    .flatMap((name) => FILE.exec(name)?.[1] ?? [])
    .sort()
    .map(BigInt);
}

/**
 * Yields the events that `ScpLog` wrote, in order. Lines truncated by a crash are skipped.
 *
 * @param slotIndex The slot to read. Defaults to all slots.
 */
export function* readScpLog(directory: string, slotIndex?: bigint): Generator<LoggedScpEvent> {
  for (const slot of slotIndex === undefined ? slotsIn(directory) : [slotIndex]) {
    for (const line of readFileSync(fileOf(directory, slot), "utf8").split("\n")) {
      const event = parsed(line);
      if (event !== undefined) yield { slotIndex: slot, ...event };
    }
  }
}

function parsed(line: string): Omit<LoggedScpEvent, "slotIndex"> | undefined {
  try {
    const value: unknown = JSON.parse(line);
    if (typeof value !== "object" || value === null) return undefined;
    const fields: Readonly<Record<string, unknown>> = Object.fromEntries(Object.entries(value));
    const event = eventOf(fields);
    return event && { time: new Date(String(fields.time)), event };
  } catch {
    return undefined;
  }
}

function eventOf({ kind, message, values, timers }: Readonly<Record<string, unknown>>): ScpEvent | undefined {
  switch (kind) {
    case "received":
    case "issued":
      return {
        kind,
        message: decodeConsensusMessage(new Uint8Array(Buffer.from(String(message), "base64"))),
      };
    case "proposed":
    case "externalized":
      return Array.isArray(values) ? { kind, values: values.map(String) } : undefined;
    case "timeout":
      return Array.isArray(timers) ? { kind, timers: timers.map(String) } : undefined;
    default:
      return undefined;
  }
}
