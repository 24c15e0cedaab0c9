import { concat } from "@mobilecoin-ts/crypto";
import type { WalletRecords } from "../../../../packages/wallet/sdk/src/store/wallet-records.ts";

/** Wraps one atomic store operation, to add delays and crashes. */
export type StoreAccess = <T>(operation: () => T) => Promise<T>;

/** An unencrypted store in memory. It outlives the processes that use it. */
export class PlainRecords {
  readonly name: string;
  readonly #records = new Map<string, Uint8Array>();

  constructor(name: string) {
    this.name = name;
  }

  open(access: StoreAccess = async (operation) => operation()): WalletRecords {
    const records = this.#records;
    const written = new WeakSet<Uint8Array>();
    return {
      get: (kind, id) => access(() => records.get(`${kind}\n${id}`)),
      update: (kind, id, change) =>
        access(() => {
          const next = change(records.get(`${kind}\n${id}`));
          if (next === undefined) records.delete(`${kind}\n${id}`);
          else records.set(`${kind}\n${id}`, next);
          return next;
        }),
      replace: (kind, id, pieces, keeps) =>
        access(() => {
          const current = records.get(`${kind}\n${id}`);
          if (current !== undefined && !written.has(current) && keeps?.(current)) return;
          const next = concat(...pieces.map((piece) => piece.encode()));
          written.add(next);
          records.set(`${kind}\n${id}`, next);
        }),
      async *each(kind) {
        yield* await access(() =>
          [...records].filter(([name]) => name.startsWith(`${kind}\n`)).map(([, record]) => record),
        );
      },
    };
  }
}
