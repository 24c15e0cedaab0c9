import { TaskQueue } from "@mobilecoin-ts/runtime";
import { SdkError, type Store } from "@mobilecoin-ts/sdk";
import { requireStoreName } from "@mobilecoin-ts/sdk/files";
import { z } from "zod";
import type { Lease } from "./lease.ts";
import { bytea } from "./wallet-database.ts";

const GET = "(SELECT bytes FROM wallet_service_records WHERE name = $3)";
// Character 127 sorts after every character that is allowed in a name.
const NAMES =
  "ARRAY(SELECT name FROM wallet_service_records WHERE name >= $3 AND name < $3 || chr(127) ORDER BY name)";
const PUT = `INSERT INTO wallet_service_records SELECT $3, $4 FROM fence
  ON CONFLICT (name) DO UPDATE SET bytes = excluded.bytes`;
const REMOVE = "DELETE FROM wallet_service_records USING fence WHERE name = $3";

const Content = bytea.nullable();
const Names = z.array(z.string());

/** The store of the service that holds a database's lease. Closing it leaves the lease held. */
export class LeasedStore implements Store {
  readonly #lease: Lease;
  readonly #beforeFailure: () => Promise<void>;
  /** Makes updates atomic. No other process can write while this one holds the lease. */
  readonly #updates = new TaskQueue();

  /** @param beforeFailure Runs to completion before any method throws because the lease has ended. */
  constructor(lease: Lease, beforeFailure: () => Promise<void>) {
    this.#lease = lease;
    this.#beforeFailure = beforeFailure;
  }

  async get(name: string): Promise<Uint8Array | undefined> {
    requireStoreName(name);
    return Content.parse(await this.#orFail(this.#lease.read(GET, name))) ?? undefined;
  }

  update(
    name: string,
    change: (current: Uint8Array | undefined) => Uint8Array | undefined,
  ): Promise<Uint8Array | undefined> {
    return this.#updates.run(async () => {
      const next = change(await this.get(name));
      await this.#orFail(
        next === undefined ? this.#lease.write(REMOVE, name) : this.#lease.write(PUT, name, next),
      );
      return next;
    });
  }

  async names(prefix: string): Promise<readonly string[]> {
    return Names.parse(await this.#orFail(this.#lease.read(NAMES, prefix)));
  }

  close(): Promise<void> {
    return this.#updates.run(async () => {});
  }

  async #orFail<T>(statement: Promise<T>): Promise<T> {
    try {
      return await statement;
    } catch (cause) {
      await this.#beforeFailure();
      throw new SdkError(
        "StoreUnavailable",
        "this service no longer holds the lease on its database, and the request may or may not have taken effect: repeat it on the active service, with the same idempotency key",
        { cause },
      );
    }
  }
}
