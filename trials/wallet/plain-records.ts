import { concat } from "@mobilecoin-ts/crypto";
import type { WalletRecords } from "../../packages/wallet/sdk/src/store/wallet-records.ts";
import type { MortalProcess } from "./mortal-process.ts";

/** Records of a device, which outlive its programs; not encrypted, as that is tried elsewhere. */
export class PlainRecords {
  readonly #records = new Map<string, Uint8Array>();

  peek(kind: string, id: string): Uint8Array | undefined {
    return this.#records.get(`${kind} ${id}`);
  }

  usedBy(program: MortalProcess): WalletRecords {
    const records = this.#records;
    return {
      get: (kind, id) => program.step(async () => this.peek(kind, id)),
      update: (kind, id, change) =>
        program.step(async () => {
          const next = change(this.peek(kind, id));
          if (next === undefined) this.#records.delete(`${kind} ${id}`);
          else this.#records.set(`${kind} ${id}`, next);
          return next;
        }),
      replace: (kind, id, pieces) =>
        program.step(async () => {
          this.#records.set(`${kind} ${id}`, concat(...pieces.map((piece) => piece.encode())));
        }),
      async *each(kind) {
        yield* await program.step(async () =>
          [...records].filter(([name]) => name.startsWith(`${kind} `)).map(([, record]) => record),
        );
      },
    };
  }
}
