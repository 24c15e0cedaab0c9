/** Scenarios that restore an outdated dump, and interrupt `mobilecoin fog-restore`. */
import type { BlockRange } from "@mobilecoin-ts/recovery";
import { startNode } from "./chain-node.ts";
import { NO_LOSS } from "./check-claim.ts";
import { EXPIRY_WINDOW, listUris } from "./ingest-process.ts";
import { completeCommand, type Interruption, interruptCommand, SERVER_FAULTS } from "./interrupt-command.ts";
import { formatRotation } from "./rotation.ts";
import type { Scenario, Site } from "./site.ts";

interface Disaster {
  /** Whether the key is rotated after the dump, so that the dump lacks the new key and shows the old one as in use. */
  readonly isRotated: boolean;
  /** Whether the state files survive. */
  readonly keysSurvive: boolean;
}

const DISASTERS: Readonly<Record<string, Disaster>> = {
  "surviving-key": { isRotated: false, keysSurvive: true },
  "surviving-retired-key": { isRotated: true, keysSurvive: true },
  "lost-key": { isRotated: false, keysSurvive: false },
  "lost-unknown-key": { isRotated: true, keysSurvive: false },
};

const CHECKED = /^Checked the servers/m;
const SURVIVAL_STEPS = {
  checked: CHECKED,
  rescanning: /^Rescanning with/m,
  rescanned: /^The rescan with/m,
};
const LOSS_STEPS = {
  checked: CHECKED,
  announced: /will be marked as missed:/,
  "ledger-check": /^Checking the ledger/m,
  "ledger-current": /^The ledger of .* is current/m,
  stored: /^Stored the lost keys/m,
  published: /^Stored the lost keys[\s\S]*^Activated/m,
};

/** Checks that the ranges are adjacent, start at the dump's first unscanned block and end one expiry window after the command ran. */
function checkRanges(
  site: Site,
  ranges: readonly BlockRange[],
  firstUnscanned: bigint,
  earliestEnd: bigint,
): void {
  let end = firstUnscanned;
  for (const { startBlock, endBlock } of ranges.toSorted((a, b) => Number(a.startBlock - b.startBlock))) {
    site.expect("the start of a missed range", startBlock, end);
    end = endBlock;
  }
  site.expect(`the missed blocks end at ${end}, not before ${earliestEnd}`, end >= earliestEnd, true);
  site.expect(
    `the missed blocks end at ${end}, within one expiry window`,
    end <= site.chain.blockCount + EXPIRY_WINDOW,
    true,
  );
}

async function runRestore(
  site: Site,
  { isRotated, keysSurvive }: Disaster,
  line: RegExp,
  fault: Interruption["fault"],
): Promise<undefined> {
  const { chain, database, users } = site;
  const old = await site.open("old");
  await site.dumpDatabase();
  const next = isRotated ? await site.startCluster("next") : [];
  if (isRotated) await completeCommand(site, formatRotation(old, next));
  // The dump's expiry must be outdated.
  await site.waitForPayments(isRotated ? 3 : Number(EXPIRY_WINDOW) + 2);
  await site.waitForClients();

  const servers = [...old, ...next];
  await Promise.all(servers.map((server) => server.fail("kill")));
  const { blockCount } = chain;
  const keys = keysSurvive ? [] : [...new Set(chain.payments.map(({ ingressKey }) => ingressKey))];
  await users.disconnect();
  users.check(NO_LOSS);
  await site.restoreDatabase();
  const firstUnscanned = ((await database.highestKnownBlock()) ?? -1n) + 1n;

  if (keysSurvive) await Promise.all(servers.map((server) => server.recover()));
  const cluster = keysSurvive ? servers : await site.startCluster("fresh");
  await site.connectUsers();
  await using node = await startNode(chain);
  const words = `fog-restore --yes --consensus ${node.uri.href} ${keysSurvive ? "--surviving" : "--new"} ${listUris(cluster)}`;
  const earliestEnd = chain.blockCount + EXPIRY_WINDOW;
  await interruptCommand(site, words, { line, fault, cluster });
  if (keysSurvive) return void (await site.checkUsers());

  const ranges = await database.missedBlockRanges();
  checkRanges(site, ranges, firstUnscanned, earliestEnd);
  // Phones that start after the last missed block have exactly one correct balance.
  await site.waitFor("the chain to pass the missed blocks", () =>
    ranges.every(({ endBlock }) => endBlock <= chain.blockCount),
  );
  await site.checkUsers({ keys, ranges, blockCount });
}

export const RESTORE_SCENARIOS: readonly Scenario[] = Object.entries(DISASTERS).flatMap(([name, disaster]) =>
  Object.entries(disaster.keysSurvive ? SURVIVAL_STEPS : LOSS_STEPS).flatMap(([step, line]) =>
    SERVER_FAULTS.map((fault) => ({
      name: `restore/${name}/${step}/${fault}`,
      run: (site: Site) => runRestore(site, disaster, line, fault),
    })),
  ),
);
