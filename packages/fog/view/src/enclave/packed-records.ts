import type { PackedRecords } from "../enclave-api/index.ts";
import { RecordError } from "./error.ts";
import { MAX_PAYLOAD_LENGTH, SLOT_LENGTH } from "./findings.ts";

export const KEY_LENGTH = 16;

/** A record from the recovery database. The host can safely see it, because it is encrypted to its owner. */
export interface NewRecord {
  readonly searchKey: Uint8Array;
  readonly payload: Uint8Array;
}

/** Returns records in the layout of the map. @throws RecordError `KeyWrongSize`, `ValueTooLarge` */
export function packRecords(records: readonly NewRecord[]): PackedRecords {
  const searchKeys = new Uint8Array(records.length * KEY_LENGTH);
  const slots = new Uint8Array(records.length * SLOT_LENGTH);
  for (const [i, { searchKey, payload }] of records.entries()) {
    if (searchKey.length !== KEY_LENGTH) {
      throw new RecordError(
        "KeyWrongSize",
        `expected a search key of ${KEY_LENGTH} bytes, got ${searchKey.length}`,
      );
    }
    if (payload.length > MAX_PAYLOAD_LENGTH) {
      throw new RecordError(
        "ValueTooLarge",
        `expected a record of at most ${MAX_PAYLOAD_LENGTH} bytes, got ${payload.length}`,
      );
    }
    searchKeys.set(searchKey, i * KEY_LENGTH);
    slots[i * SLOT_LENGTH] = MAX_PAYLOAD_LENGTH - payload.length;
    slots.set(payload, i * SLOT_LENGTH + 1);
  }
  return { searchKeys, slots };
}

export function countRecords({ searchKeys }: Pick<PackedRecords, "searchKeys">): number {
  return searchKeys.length / KEY_LENGTH;
}

/** Returns views of the records from `start` up to `end`. */
export function sliceRecords(
  { searchKeys, slots }: PackedRecords,
  start: number,
  end: number,
): PackedRecords {
  return {
    searchKeys: searchKeys.subarray(start * KEY_LENGTH, end * KEY_LENGTH),
    slots: slots.subarray(start * SLOT_LENGTH, end * SLOT_LENGTH),
  };
}

/**
 * Checks records that the host has packed. The map checks the lengths of the two arrays.
 *
 * @throws RecordError `KeyRejected`, `ValueTooLarge`
 */
export function checkPackedRecords({ searchKeys, slots }: PackedRecords): void {
  for (let i = 0; i < countRecords({ searchKeys }); i++) {
    let bits = 0;
    for (let at = i * KEY_LENGTH; at < (i + 1) * KEY_LENGTH; at++) bits |= searchKeys[at]!;
    if (bits === 0) throw new RecordError("KeyRejected", "the all-zero search key is reserved");
    if (slots[i * SLOT_LENGTH]! > MAX_PAYLOAD_LENGTH) {
      throw new RecordError("ValueTooLarge", `a slot declares more than ${MAX_PAYLOAD_LENGTH} unused bytes`);
    }
  }
}
