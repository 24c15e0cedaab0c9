import type { Shape } from "@mobilecoin-ts/documents";
import { computed } from "@preact/signals";
import type { Disclosure } from "../session/session.ts";
import { type VaultData, VaultRecord } from "../vault/records/vault-record.ts";

type Entries = readonly Disclosure[];

/**
 * Opens the privacy log's record, whose value includes the entries for offers that release 0.11 stores separately. Those
 * stay where they are until `clear` deletes them.
 */
export async function openDisclosureRecord(vault: VaultData, shape: Shape<Entries>) {
  const [main, offers] = await Promise.all([
    VaultRecord.open(vault, "disclosures", shape, []),
    VaultRecord.open(vault, "offer-disclosures", shape, []),
  ]);
  return {
    value: computed(() =>
      [...main.value.value, ...offers.value.value].sort((a, b) => b.at.getTime() - a.at.getTime()),
    ),
    change: (change: (current: Entries) => Entries) => main.change(change),
    async clear(): Promise<void> {
      await Promise.all([main.change(() => []), offers.change(() => [])]);
    },
    async refresh(changedKind?: string): Promise<void> {
      await Promise.all([main.refresh(changedKind), offers.refresh(changedKind)]);
    },
  };
}
