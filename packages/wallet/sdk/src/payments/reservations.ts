import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { BlockCount } from "@mobilecoin-ts/transaction";
import type { OwnedOutputs } from "../sync/owned-outputs.ts";
import { spentKeyImages } from "./attempt.ts";
import type { PaymentInput } from "./inputs.ts";
import type { Journal } from "./journal.ts";
import { liveAttempts, type PaymentRecord } from "./state.ts";

interface Holders {
  readonly blockCount: BlockCount;
  /** By key image in hex. */
  readonly records: ReadonlyMap<string, PaymentRecord>;
  /** The first bytes of those key images, so that few outputs of a large account have to be converted to hex. */
  readonly prefixes: ReadonlySet<number>;
}

/** Derives from the journal which outputs are reserved. Pending payments and those of offline signers reserve their inputs. */
export class Reservations {
  readonly #journal: Journal;
  readonly #outputs: OwnedOutputs;
  #holders: Holders | undefined;

  constructor(journal: Journal, outputs: OwnedOutputs) {
    this.#journal = journal;
    this.#outputs = outputs;
    journal.subscribe(() => {
      this.#holders = undefined;
    });
  }

  /** Returns the payment that has reserved an output. */
  holderOf({ keyImage }: Pick<PaymentInput, "keyImage">): PaymentRecord | undefined {
    if (this.#holders?.blockCount !== this.#outputs.blockCount) this.#holders = this.#collect();
    const { records, prefixes } = this.#holders;
    return prefixes.has(prefixOf(keyImage)) ? records.get(bytesToHex(keyImage)) : undefined;
  }

  #collect(): Holders {
    const { blockCount } = this.#outputs;
    const records = new Map<string, PaymentRecord>();
    const prefixes = new Set<number>();
    for (const record of this.#journal.open.values()) {
      const { kind } = record.state;
      const isSigned = kind === "prepared" && record.attempts.at(-1)?.isSignedOffline === true;
      if (kind !== "pending" && kind !== "unsigned" && !isSigned) continue;
      const unexpired = liveAttempts(record).filter(({ built }) => built.tombstoneBlock > blockCount);
      for (const keyImage of unexpired.flatMap(({ built }) => spentKeyImages(built, this.#outputs))) {
        records.set(bytesToHex(keyImage), record);
        prefixes.add(prefixOf(keyImage));
      }
    }
    return { blockCount, records, prefixes };
  }
}

function prefixOf(keyImage: Uint8Array): number {
  return keyImage[0]! | (keyImage[1]! << 8) | (keyImage[2]! << 16);
}
