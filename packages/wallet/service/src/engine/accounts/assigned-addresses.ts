import { setImmediate } from "node:timers/promises";
import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { type Codec, f, message } from "@mobilecoin-ts/wire";
import type { AssignedAddress, Page } from "../engine.ts";
import { WalletServiceError } from "../error.ts";
import type { AccountKeys } from "../store/account-record.ts";
import { type EngineRecords, PagedTable } from "../store/paged-table.ts";

/** The comments that full-service puts on the addresses that it assigns automatically. */
const FIRST_COMMENTS = ["Main", "Legacy Change"];
const CHANGE_COMMENT = "Change";

/** The number of keys that are derived in one batch. */
const BATCH_SIZE = 1024;

/** The stored record of an assigned subaddress. The row number is the subaddress index. */
interface AddressRow {
  readonly comment: string;
  /** The subaddress's 32-byte spend public key. */
  readonly spendPublicKey: Uint8Array;
}

const addressRowCodec: Codec<AddressRow> = message("Address", {
  comment: f.string(1),
  spendPublicKey: f.bytes(2),
});

/** The account that owns a set of addresses. */
export interface AddressOwner {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
}

/** An account's assigned subaddresses, which are consecutive from index 0. */
export class AssignedAddresses {
  readonly #owner: AddressOwner;
  readonly #table: PagedTable<AddressRow>;
  /** Subaddress indices, by spend public key in hex. */
  readonly #indices = new Map<string, bigint>();

  private constructor(owner: AddressOwner, table: PagedTable<AddressRow>) {
    this.#owner = owner;
    this.#table = table;
    for (const [index, row] of table.rows.entries()) this.#index(row, index);
    this.#indices.set(bytesToHex(owner.keys.subaddress(CHANGE_SUBADDRESS).spendPublicKey), CHANGE_SUBADDRESS);
  }

  static async open(records: EngineRecords, owner: AddressOwner): Promise<AssignedAddresses> {
    const table = await PagedTable.open(records, `addresses of ${owner.id}`, addressRowCodec);
    return new AssignedAddresses(owner, table);
  }

  /** The index of the next address to assign. */
  get next(): bigint {
    return BigInt(this.#table.length);
  }

  /** Assigns the next address, and returns it once it is stored. */
  async assign(comment: string): Promise<AssignedAddress> {
    const index = this.#add(comment, this.#spendPublicKeys(this.next, 1)[0]!);
    await this.#table.flush();
    return this.at(index);
  }

  /** Assigns every unassigned address whose index is below `end`. */
  async assignBefore(end: bigint): Promise<void> {
    while (this.next < end) {
      const count = Math.min(Number(end - this.next), BATCH_SIZE);
      for (const key of this.#spendPublicKeys(this.next, count)) {
        this.#add(FIRST_COMMENTS[this.#table.length] ?? "", key);
      }
      await setImmediate();
    }
    await this.#table.flush();
  }

  /**
   * Assigns all addresses up to the highest index in `comments`. The comments are applied only to addresses that do not
   * have a comment yet.
   */
  async takeOver(comments: ReadonlyMap<bigint, string>): Promise<void> {
    let end = 0n;
    for (const index of comments.keys()) if (index >= end) end = index + 1n;
    await this.assignBefore(end);
    for (const [index, comment] of comments) {
      const row = this.#table.rows[Number(index)];
      if (row?.comment === "" && comment !== "") this.#table.set(Number(index), { ...row, comment });
    }
    await this.#table.flush();
  }

  /** Returns the assigned address at an index. @throws WalletServiceError `AddressNotFound` */
  at(index: bigint): AssignedAddress {
    const row = index < this.next ? this.#table.rows[Number(index)] : undefined;
    if (index !== CHANGE_SUBADDRESS && row === undefined) {
      throw new WalletServiceError("AddressNotFound", `the account has not assigned subaddress ${index}`, {
        data: { index },
      });
    }
    const owner = this.#owner;
    return {
      accountId: owner.id,
      subaddressIndex: index,
      comment: row?.comment ?? CHANGE_COMMENT,
      // Derived lazily, because an account may have a very large number of addresses.
      get address() {
        return addressOf(owner, index);
      },
    };
  }

  commentOf(index: bigint): string {
    return (index < this.next && this.#table.rows[Number(index)]?.comment) || "";
  }

  list({ offset = 0, limit = Number.POSITIVE_INFINITY }: Page = {}): readonly AssignedAddress[] {
    const end = Math.min(offset + limit, this.#table.length + 1);
    return Array.from({ length: Math.max(end - offset, 0) }, (_, i) =>
      this.at(offset + i < this.#table.length ? BigInt(offset + i) : CHANGE_SUBADDRESS),
    );
  }

  /** Returns the index of the address with this 32-byte spend public key. */
  indexOf(spendPublicKey: Uint8Array): bigint | undefined {
    return this.#indices.get(bytesToHex(spendPublicKey));
  }

  clear(): Promise<void> {
    return this.#table.clear();
  }

  #add(comment: string, spendPublicKey: Uint8Array): bigint {
    const row = { comment, spendPublicKey };
    const position = this.#table.add(row);
    this.#index(row, position);
    return BigInt(position);
  }

  #index(row: AddressRow | undefined, position: number): void {
    if (row !== undefined) this.#indices.set(bytesToHex(row.spendPublicKey), BigInt(position));
  }

  #spendPublicKeys(from: bigint, count: number): readonly Uint8Array[] {
    const { keys } = this.#owner;
    const view = keys instanceof AccountKey ? keys.viewAccountKey() : keys;
    return Point.encodeBatch(
      Array.from({ length: count }, (_, i) => view.subaddressSpendPublicKey(from + BigInt(i))),
    );
  }
}

/** Returns an account's subaddress at an index, whether or not that subaddress is assigned. */
export function addressOf({ keys, mainAddress }: AddressOwner, index: bigint): PublicAddress {
  return index === 0n ? mainAddress : keys.subaddress(index);
}
