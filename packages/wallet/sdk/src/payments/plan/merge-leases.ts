/**
 * A merged output belongs to the payment whose approval paid for it. If another payment spent it, the first one would need
 * a merge that the user has not approved. A call therefore holds a lease on its merges, which every process on the store
 * can read. A lease only guides coin selection, so a lost or expired one can fail a call, but never pays twice.
 */
import { f, message } from "@mobilecoin-ts/wire";
import type { WalletTxOut } from "../../account/outputs/wallet-tx-out.ts";
import type { WalletRecords } from "../../store/wallet-records.ts";
import { isCurrent, readTime } from "../model/lease-time.ts";

/** The record kind. The store has one record, with all leases. */
const LEASES = "merge leases";

interface MergeLease {
  /** The id of the payment that the merges prepare for. */
  readonly id: string;
  /** The id in the memos of the merged outputs. */
  readonly defragId: bigint;
  /** Milliseconds since the Unix epoch. */
  readonly renewedAt: bigint;
}

const leasesCodec = message<{ readonly leases: readonly MergeLease[] }>("MergeLeases", {
  leases: f.repeated(
    1,
    message<MergeLease>("MergeLease", { id: f.string(1), defragId: f.uint64(2), renewedAt: f.uint64(3) }),
  ),
});

function decodeCurrent(bytes: Uint8Array | undefined): readonly MergeLease[] {
  return bytes === undefined ? [] : leasesCodec.decode(bytes).leases.filter(isCurrent);
}

/** Returns the id of the merges that created an output, or undefined if it is not a merged output. */
export function readDefragId({ memo, amount }: WalletTxOut): bigint | undefined {
  return memo?.kind === "defragmentation" && amount.value > 0n ? memo.defragId : undefined;
}

/** The stored leases of the calls that are merging outputs for a payment. */
export class MergeLeases {
  readonly #records: WalletRecords;

  constructor(records: WalletRecords) {
    this.#records = records;
  }

  /** Takes or renews a payment's lease, and returns its `defragId`. A current lease keeps its own, so a retry resumes it. */
  async renew(id: string, defragId: bigint): Promise<bigint> {
    let kept = defragId;
    await this.#replace(id, (lease) => {
      kept = lease?.defragId ?? defragId;
      return [{ id, defragId: kept, renewedAt: readTime() }];
    });
    return kept;
  }

  release(id: string): Promise<void> {
    return this.#replace(id, () => []);
  }

  /** Returns the outputs that were merged for a payment other than `id`. It reads the store only if one is merged. */
  async filterLeased(outputs: readonly WalletTxOut[], id: string | undefined): Promise<WalletTxOut[]> {
    const merged = outputs.filter((output) => readDefragId(output) !== undefined);
    if (merged.length === 0) return [];
    const others = decodeCurrent(await this.#records.get(LEASES, "")).filter((lease) => lease.id !== id);
    return merged.filter((output) => others.some(({ defragId }) => defragId === readDefragId(output)));
  }

  async #replace(id: string, change: (lease: MergeLease | undefined) => MergeLease[]): Promise<void> {
    await this.#records.update(LEASES, "", (bytes) => {
      const leases = decodeCurrent(bytes);
      const others = leases.filter((lease) => lease.id !== id);
      return leasesCodec.encode({ leases: [...others, ...change(leases.find((lease) => lease.id === id))] });
    });
  }
}
