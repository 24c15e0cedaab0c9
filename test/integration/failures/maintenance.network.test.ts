import { readFileSync, rmSync, writeFileSync } from "node:fs";
import { mkdtempDisposable } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import {
  Devnet,
  devnetAccount,
  type NodePlan,
  nodeLedgerFolder,
  peerResponderId,
} from "@mobilecoin-ts/devnet";
import { createIdempotencyKey, openWallet } from "@mobilecoin-ts/sdk";
import { expect, test } from "vitest";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";

const POLL = { interval: 250, timeout: 90_000 };

const findAdmin = ({ adminPort }: NodePlan) => `insecure-mca://127.0.0.1:${adminPort}/`;
const findKey = ({ folder }: NodePlan) => join(folder, "sealed-block-signing-key");
const diagnose = async (node: NodePlan) => (await mobilecoinHere(["doctor", findAdmin(node)])).out;
const check = (node: NodePlan, ...flags: string[]) =>
  mobilecoinHere(["consensus-tool", "check", findAdmin(node), ...flags]);

function waive(node: NodePlan, blockId: Uint8Array, key = findKey(node)) {
  const paths = ["--ledger-path", nodeLedgerFolder(node), "--sealed-block-signing-key", key];
  return mobilecoinHere(["consensus-tool", "waive-lost-votes", "--block-id", bytesToHex(blockId), ...paths]);
}

test("the operator's commands follow a validator through lost votes, a waiver and a rejection", {
  timeout: 300_000,
}, async () => {
  await using directory = await mkdtempDisposable(join(tmpdir(), "maintenance-"));
  await using devnet = await Devnet.start(directory.path, { topology: "dense3", fog: false, anyPorts: true });
  const [first, second, restored] = devnet.plan.nodes as [NodePlan, NodePlan, NodePlan];
  await using wallet = await openWallet({ network: devnet.ledger, account: devnetAccount(1) });
  const pay = async () =>
    (
      await wallet.pay(
        { to: devnetAccount(0).defaultSubaddress, amount: 5n },
        { idempotencyKey: createIdempotencyKey() },
      )
    ).confirmed();
  const loseVotes = async () => {
    await devnet.stopNode(restored.name);
    rmSync(`${findKey(restored)}.votes`, { recursive: true });
    await devnet.startNode(restored.name);
  };
  expect(await check(first, "--wait", "90")).toMatchObject({ status: 0 });
  await devnet.ledger.heldByAll(await pay(), AbortSignal.timeout(POLL.timeout));

  await loseVotes();
  await expect.poll(() => diagnose(restored), POLL).toContain("until its peers have decided block 2");
  const unsafe = await check(first, "--json");
  expect(unsafe.status).toBe(3);
  expect(JSON.parse(unsafe.out).safeToStop.reason).toBe(
    `${peerResponderId(second)}, ${peerResponderId(restored)} would have no quorum`,
  );
  await pay();
  expect(await check(restored, "--wait", "90")).toMatchObject({ status: 0 });

  await devnet.stopNode(second.name);
  expect(await check(second)).toMatchObject({ status: 4 });
  await loseVotes();
  expect((await waive(restored, devnet.store.block(1n).id)).err).toContain("expected the ledger to end at");
  expect((await waive(restored, devnet.store.block(2n).id, `${findKey(restored)}2`)).err).toContain(
    "no node has used",
  );
  expect(await check(restored, "--for", "voting")).toMatchObject({ status: 3 });
  expect(await waive(restored, devnet.store.block(2n).id)).toMatchObject({
    status: 0,
    out: expect.stringContaining("applied the waiver"),
  });
  expect(await pay()).toBe(3n);

  const file = join(second.folder, "network.toml");
  writeFileSync(
    file,
    readFileSync(file, "utf8").replaceAll(`:${restored.peerPort}`, `:${restored.adminPort}`),
  );
  await devnet.startNode(second.name);
  await expect
    .poll(() => diagnose(restored), POLL)
    .toContain(`${peerResponderId(second)} rejects this node's`);
});
