import { cpSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { setImmediate } from "node:timers/promises";
import { exportArchive, LedgerStore } from "@mobilecoin-ts/ledger-store";
import { expect, test } from "vitest";
import { killProcessTree } from "../../testkit/runs/process-tree.ts";
import { waitUntil } from "../../testkit/time/wait-until.ts";
import { temporaryDirectory } from "./cleanup.ts";
import { createFundedLedger, DEFAULT_LEDGER_OUTPUTS, OUTPUTS } from "./fixture.ts";
import { NodeClient } from "./node-client.ts";
import { OUR_PROGRAM } from "./node-programs.ts";
import { type RunningNode, startNetwork } from "./start-network.ts";

/** The most payments that a node proposes for one block. */
const FULL_BLOCK = 1_000;
/** A node that is behind holds one full block of broadcast transactions. With many more, it would need an archive. */
const BURST = FULL_BLOCK + 50;
/** The slot that is open during the burst takes any number of its payments. Only this failure of the setup is retried. */
const NO_FULL_BLOCK = "The burst did not fill a block";

function openLedger({ ledgerFile }: RunningNode): LedgerStore {
  return LedgerStore.open(dirname(ledgerFile), { readOnly: true });
}

async function submit({ address }: RunningNode, payments: Uint8Array[]): Promise<void> {
  const submitNext = async (): Promise<void> => {
    using client = new NodeClient(address);
    for (let next = payments.shift(); next !== undefined; next = payments.shift()) await client.propose(next);
  };
  await Promise.all(payments.slice(0, 16).map(submitNext));
}

function countPayments(store: LedgerStore): number[] {
  return Array.from({ length: Number(store.blockCount()) - 1 }, (_, i) => {
    const outputs =
      store.block(BigInt(i + 1)).cumulativeTxOutCount - store.block(BigInt(i)).cumulativeTxOutCount;
    return (Number(outputs) - 1) / OUTPUTS;
  });
}

test.skipIf(process.platform !== "linux")(
  "a returning node replays a full block that no archive or peer has, and then casts a deciding vote",
  { timeout: 900_000, retry: { count: 2, condition: new RegExp(NO_FULL_BLOCK) } },
  async () => {
    using home = temporaryDirectory(join(tmpdir(), "rejoin-"));
    const ledger = join(home.path, "ledger");
    const archive = join(home.path, "archive");
    const pay = await createFundedLedger(ledger, DEFAULT_LEDGER_OUTPUTS, BURST + 20);
    using network = await startNetwork({ programs: Array(3).fill(OUR_PROGRAM), ledger, archive, rttMs: 0 });
    const first = network.nodes[0]!;
    const second = network.nodes[1]!;
    await using store = openLedger(first);
    let built = 0;
    const waitForPayments = (reader: LedgerStore) =>
      waitUntil("the payments", () => countPayments(reader).reduce((a, b) => a + b, 0) === built, {
        intervalMs: 100,
        timeoutMs: 300_000,
      });
    const appendBlocks = async (count: number, node = first): Promise<void> => {
      for (let i = 0; i < count; i++) {
        await submit(node, [pay(store, built++)]);
        await waitForPayments(store);
      }
    };

    killProcessTree(network.nodes[2]!.pid);
    await appendBlocks(4);
    // The proofs refer to the missed blocks, so the returning node cannot validate these payments when they arrive.
    const burst: Uint8Array[] = [];
    while (burst.length < BURST) burst.push(await setImmediate(pay(store, built++)));
    await exportArchive(store, join(home.path, "unpublished"));
    await network.restart(2);
    await using returned = openLedger(network.nodes[2]!);

    // Without a quorum, the payments accumulate.
    process.kill(second.pid, "SIGSTOP");
    await submit(first, burst);
    process.kill(second.pid, "SIGCONT");
    await waitForPayments(store);
    await appendBlocks(4);
    expect(Math.max(...countPayments(store)), NO_FULL_BLOCK).toBeGreaterThanOrEqual(FULL_BLOCK);
    expect(returned.blockCount()).toBe(1n);

    cpSync(join(home.path, "unpublished"), archive, { recursive: true });
    await appendBlocks(4);
    await waitForPayments(returned);
    killProcessTree(second.pid);
    await appendBlocks(1, network.nodes[2]);
    await waitForPayments(returned);
    expect(returned.latestBlock()).toEqual(store.latestBlock());
  },
);
