/** Scenarios that interrupt `mobilecoin fog-rotate-key`. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { findLeader, type IngestProcess, listUris } from "./ingest-process.ts";
import { type Interruption, interruptCommand, SERVER_FAULTS } from "./interrupt-command.ts";
import type { Scenario, Site } from "./site.ts";

const STEPS = {
  checked: /^Checked both clusters/m,
  "ledger-check": /^Checking the ledger/m,
  activated: /^Activated/m,
  "ledger-current": /^The ledger of .* is current/m,
  published: /^The new .* is published/m,
  retired: /^Retired the old/m,
  waiting: /^Waiting for the old key/m,
  finished: /^The old .* is finished/m,
};

export function formatRotation(old: readonly IngestProcess[], next: readonly IngestProcess[]): string {
  return `fog-rotate-key --old ${listUris(old)} --new ${listUris(next)}`;
}

async function runRotation(
  site: Site,
  line: RegExp,
  target: "old" | "new",
  fault: Interruption["fault"],
): Promise<undefined> {
  const old = await site.open("old1", "old2");
  const next = await site.startCluster("new1", "new2");
  await interruptCommand(site, formatRotation(old, next), {
    line,
    fault,
    cluster: target === "old" ? old : next,
  });
  // The command has reported that the old servers are no longer needed.
  await Promise.all(old.map((server) => server.fail("kill")));
  await site.checkUsers();
  const keys = await site.database.ingressKeyRecords({ includeLost: true });
  const { key } = await (await findLeader(next)).readStatus();
  site.expect(
    "keys that are not retired",
    keys.map(({ ingressPublicKey }) => bytesToHex(ingressPublicKey)).join(),
    key,
  );
  site.expect("the key of the latest payment", site.chain.payments.at(-1)?.ingressKey, key);
}

export const ROTATION_SCENARIOS: readonly Scenario[] = Object.entries(STEPS).flatMap(([step, line]) =>
  (["old", "new"] as const).flatMap((target) =>
    SERVER_FAULTS.map((fault) => ({
      name: `rotation/${step}/${fault}-${target}`,
      run: (site: Site) => runRotation(site, line, target, fault),
    })),
  ),
);
