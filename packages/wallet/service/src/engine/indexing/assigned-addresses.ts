import { setImmediate } from "node:timers/promises";
import { AccountKey, CHANGE_SUBADDRESS, type PublicAddress } from "@mobilecoin-ts/account";
import { equalBytes } from "@mobilecoin-ts/crypto";
import { Point } from "@mobilecoin-ts/curve";
import { TaskQueue } from "@mobilecoin-ts/runtime";
import type { AssignedAddress, Page } from "../../model/engine.ts";
import { WalletServiceError } from "../../model/error.ts";
import type { AccountKeys } from "../../model/records/account-record.ts";
import { type Connection, type Listing, type Read, read, stream } from "../../storage/database/program.ts";
import { BATCH_SIZE, mapEntries, Window } from "../../storage/database/table.ts";
import { type AddressRecord, type Tables, toAddressEntry } from "../../storage/tables.ts";

/** The comments that full-service puts on the addresses that it assigns automatically. */
const FIRST_COMMENTS = ["Main", "Legacy Change"];
const CHANGE_COMMENT = "Change";

/** The lowest index that a caller can name. */
export const FIRST_NAMED_INDEX = 2n;

/** The account that owns a set of addresses. */
export interface AddressOwner {
  readonly id: string;
  readonly keys: AccountKeys;
  readonly mainAddress: PublicAddress;
}

/** An account's assigned subaddresses, which are consecutive or named by the caller. A row's sequence number is its index. */
export class AssignedAddresses {
  readonly #owner: AddressOwner;
  readonly #connection: Connection;
  readonly #tables: Tables;
  readonly #account: string;
  readonly #writes = new TaskQueue();
  readonly #changeKey: Uint8Array;
  #next = 0n;
  readonly #named = new Set<bigint>();
  #namedEnd = FIRST_NAMED_INDEX;

  private constructor(connection: Connection, tables: Tables, owner: AddressOwner) {
    this.#owner = owner;
    this.#connection = connection;
    this.#tables = tables;
    this.#account = tables.hash("account", owner.id);
    // A lookup compares an address with every account, so deriving this key on first use would block the service.
    this.#changeKey = this.#spendPublicKeys(CHANGE_SUBADDRESS, 1)[0]!;
  }

  /** @param hasNamed Whether the caller names the indices from `FIRST_NAMED_INDEX` on. */
  static async open(
    connection: Connection,
    tables: Tables,
    owner: AddressOwner,
    hasNamed = false,
  ): Promise<AssignedAddresses> {
    const addresses = new AssignedAddresses(connection, tables, owner);
    const account = addresses.#account;
    const before = hasNamed ? Number(FIRST_NAMED_INDEX) : undefined;
    addresses.#next = BigInt(await read(connection, tables.addresses.findEnd({ account, before })));
    if (before !== undefined) {
      const indices = tables.addresses.list(
        { account, after: before - 1 },
        mapEntries(({ seq }) => BigInt(seq)),
      );
      for await (const index of stream(connection, indices)) addresses.#addNamed(index);
    }
    return addresses;
  }

  /** The indices that the caller has named. */
  get named(): ReadonlySet<bigint> {
    return this.#named;
  }

  /** The index that follows the highest named one. */
  get namedEnd(): bigint {
    return this.#namedEnd;
  }

  has(index: bigint): boolean {
    return index < this.#next || this.#named.has(index);
  }

  /**
   * Assigns the address at an index unless it is assigned already, and returns it once it is stored.
   *
   * @throws WalletServiceError `InvalidArgument` if the address has another comment.
   */
  assignAt(index: bigint, comment: string | undefined): Promise<AssignedAddress> {
    return this.#writes.run(async () => {
      if (!this.has(index)) {
        await this.#store(index, [comment ?? ""]);
        this.#addNamed(index);
      }
      const assigned = await read(this.#connection, this.at(index));
      if (comment === undefined || comment === assigned.comment) return assigned;
      throw new WalletServiceError(
        "InvalidArgument",
        `subaddress ${index} is already assigned with different metadata: repeat the original metadata, omit it, or use another index`,
      );
    });
  }

  /** The index of the next address to assign. */
  get next(): bigint {
    return this.#next;
  }

  /** The 32-byte spend public key of the next address to assign. */
  get nextSpendPublicKey(): Uint8Array {
    return this.#spendPublicKeys(this.#next, 1)[0]!;
  }

  /** Assigns the next address, and returns it once it is stored. */
  assign(comment: string): Promise<AssignedAddress> {
    return this.#writes.run(async () => {
      if (this.#named.size > 0) throw indexRequired();
      await this.#append([comment]);
      return this.#describe(this.#next - 1n, comment);
    });
  }

  /** Assigns every unassigned address whose index is below `end`. Named indices below it become sequential ones. */
  assignBefore(end: bigint): Promise<void> {
    return this.#writes.run(async () => {
      while (this.#next < end) {
        const length = Math.min(Number(end - this.#next), BATCH_SIZE);
        await this.#append(Array.from({ length }, (_, i) => FIRST_COMMENTS[Number(this.#next) + i] ?? ""));
        await setImmediate();
      }
    });
  }

  /** Assigns all addresses up to the highest index in `comments`, and comments those that have no comment yet. */
  async takeOver(comments: ReadonlyMap<bigint, string>): Promise<void> {
    const indices = [...comments.keys()];
    const end = indices.reduce((end, index) => (index < end ? end : index + 1n), 0n);
    if (end > this.#next && this.#named.size > 0) throw indexRequired();
    await this.assignBefore(end);
    const { addresses } = this.#tables;
    const account = this.#account;
    while (indices.length > 0) {
      const seq = indices.splice(0, BATCH_SIZE).map(Number);
      await this.#connection.transact(function* () {
        const blank = (yield* addresses.find({ account, seq })).filter(({ value }) => value.comment === "");
        yield* addresses.put(
          blank.map((one) => ({
            ...one,
            value: { ...one.value, comment: comments.get(BigInt(one.seq)) ?? "" },
          })),
        );
      });
    }
  }

  /** Returns the assigned address at an index. @throws WalletServiceError `AddressNotFound` */
  *at(index: bigint): Read<AssignedAddress> {
    const comment =
      index === CHANGE_SUBADDRESS ? CHANGE_COMMENT : (yield* this.readComments([index])).get(index);
    if (comment !== undefined) return this.#describe(index, comment);
    throw new WalletServiceError("AddressNotFound", `the account has not assigned subaddress ${index}`, {
      data: { index },
    });
  }

  /** Returns the comments of those subaddresses that are assigned, by index. */
  *readComments(indices: readonly bigint[]): Read<ReadonlyMap<bigint, string>> {
    const seq = [...new Set(indices)].filter((index) => this.has(index)).map(Number);
    const found = yield* this.#tables.addresses.find({ account: this.#account, seq });
    return new Map(found.map(({ seq, value }) => [BigInt(seq), value.comment]));
  }

  /** Lists the addresses in index order, with the change address last. */
  *list(page?: Page): Listing<AssignedAddress> {
    const window = new Window(page);
    const describe = mapEntries<AddressRecord, AssignedAddress>(({ seq, value }) =>
      this.#describe(BigInt(seq), value.comment),
    );
    yield* this.#tables.addresses.list({ account: this.#account }, describe, window);
    yield { page: window.take([this.#describe(CHANGE_SUBADDRESS, CHANGE_COMMENT)]) };
  }

  /** Returns the index of the address with this 32-byte spend public key. */
  *indexOf(spendPublicKey: Uint8Array): Read<bigint | undefined> {
    if (this.isChange(spendPublicKey)) return CHANGE_SUBADDRESS;
    const found = yield* findAddressRows(this.#tables, spendPublicKey);
    const own = found.find(({ account }) => account === this.#account);
    return own && BigInt(own.seq);
  }

  isChange(spendPublicKey: Uint8Array): boolean {
    return equalBytes(this.#changeKey, spendPublicKey);
  }

  #addNamed(index: bigint): void {
    this.#named.add(index);
    if (index >= this.#namedEnd) this.#namedEnd = index + 1n;
  }

  async #append(comments: readonly string[]): Promise<void> {
    await this.#store(this.#next, comments);
    for (const _ of comments) this.#named.delete(this.#next++);
  }

  async #store(first: bigint, comments: readonly string[]): Promise<void> {
    const entries = this.#spendPublicKeys(first, comments.length).map((spendPublicKey, i) =>
      toAddressEntry(this.#tables, this.#account, Number(first) + i, {
        comment: comments[i] ?? "",
        spendPublicKey,
      }),
    );
    const missing = entries.filter((_, i) => !this.#named.has(first + BigInt(i)));
    await this.#connection.transact(() => this.#tables.addresses.put(missing));
  }

  #describe(subaddressIndex: bigint, comment: string): AssignedAddress {
    const owner = this.#owner;
    return {
      accountId: owner.id,
      subaddressIndex,
      comment,
      // Derived lazily, because an account may have a very large number of addresses.
      get address() {
        return addressOf(owner, subaddressIndex);
      },
    };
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

/** Finds an assigned address in all accounts by its 32-byte spend public key. */
export function findAddressRows(tables: Tables, spendPublicKey: Uint8Array) {
  return tables.addresses.find({ key: tables.hash("address", spendPublicKey) });
}

export function indexRequired(): WalletServiceError {
  return new WalletServiceError(
    "InvalidArgument",
    "this account uses caller-named subaddress indices, so it has no next address: call assign_address_for_account with subaddress_index",
  );
}
