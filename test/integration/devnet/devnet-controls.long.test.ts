import { execFile } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { promisify } from "node:util";
import {
  commandDevnet,
  Devnet,
  devnetAccount,
  devnetFogAccount,
  nodeLedgerFolder,
} from "@mobilecoin-ts/devnet";
import { verifyLedger } from "@mobilecoin-ts/ledger-store";
import { connectNetwork, localNetwork, openWallet } from "@mobilecoin-ts/sdk";
import { afterAll, expect, test } from "vitest";
import { splitWords } from "../../../apps/cli/src/commands/getting-started/devnet/split-words.ts";
import { mobilecoinHere } from "../../testkit/cli/mobilecoin.ts";
import { findCodeBlocks, readSection } from "../../testkit/docs/programs.ts";

const guide = readSection("docs/sdk/devnet.md", "Mining, snapshots and reverts");
const findExample = (language: string) => findCodeBlocks(guide, language)[0]!;

const root = mkdtempSync(join(tmpdir(), "devnet-controls-"));
afterAll(() => rmSync(root, { recursive: true }));

async function run(dataDir: string, line: string): Promise<string> {
  const { status, out, err } = await mobilecoinHere([...splitWords(line), "--data-dir", dataDir]);
  expect(status, `${line}: ${err}`).toBe(0);
  return out;
}

test("the guide's commands revert Fog, the explorer and the wallet service", async () => {
  const dataDir = join(root, "fog");
  await using devnet = await Devnet.start(dataDir, {
    topology: "single",
    fog: true,
    walletService: true,
    anyPorts: true,
  });
  const { app, walletService } = devnet.plan.services!;
  const callService = async (method: string, params: object) => {
    const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
    const headers = { "content-type": "application/json" };
    return (await fetch(`${walletService}/wallet/v2`, { method: "POST", headers, body })).text();
  };
  const explorerStatus = async (index: bigint) => (await fetch(`${app}/api/v1/blocks/${index}`)).status;
  const network = await localNetwork({ url: `${app}/network.json` });
  const account = devnetFogAccount(0, devnet.fog!.info);
  await using untouched = await openWallet({ network, account });
  await using overFog = await openWallet({ network, account });
  await using overLedger = await openWallet({ network: devnet.ledger, account: devnetAccount(0) });
  const elsewhere = [
    "account",
    "balance",
    "fog-0",
    "--network",
    `${app}/network.json`,
    "--data-dir",
    join(root, "other"),
  ];
  const before = await run(dataDir, "account balance fog-0");
  const blockCount = devnet.store.blockCount();

  let output = "";
  for (const line of findExample("sh").trim().split("\n")) {
    output = await run(dataDir, line.replace("mobilecoin ", ""));
    if (line.includes(" snapshot ")) await untouched.sync();
    if (!line.includes(" mine ")) continue;
    expect((await overFog.sync()).blockCount).toBe(blockCount + 101n);
    await overLedger.sync();
    expect(await run(dataDir, "account balance fog-0")).not.toBe(before);
    expect(await mobilecoinHere(elsewhere)).toMatchObject({ status: 0 });
    expect(await callService("create_account", { name: "later" })).toContain("later");
    await expect.poll(() => explorerStatus(blockCount + 100n)).toBe(200);
  }
  expect(output).toBe(before);
  expect(await explorerStatus(blockCount)).toBe(404);
  expect(await explorerStatus(blockCount - 1n)).toBe(200);
  const accounts = await callService("get_accounts", {});
  expect(accounts).toContain("devnet-2");
  expect(accounts).not.toContain("later");
  for (const wallet of [overFog, overLedger])
    await expect(wallet.sync()).rejects.toThrow(/reverted.*latest block is/);
  expect((await mobilecoinHere(elsewhere)).err).toMatch(/reverted.*delete .*wallets/s);

  const { total } = (await untouched.sync()).balance();
  await run(dataDir, "send --from devnet-0 --to fog-0 --amount 1 --yes");
  const startedAt = Math.floor(Date.now() / 1000);
  const lastMined = await devnet.mine(105);
  await using connection = connectNetwork(network);
  expect((await connection.readBlock(lastMined)).signedAt).toBeGreaterThanOrEqual(startedAt);
  expect((await untouched.sync()).balance().total).toBe(total + 10n ** 12n);
  // The rings are checked against the header of a mined block that replaced a reverted one.
  await (await untouched.pay({ to: overLedger.address, amount: 10n ** 12n })).confirmed();
  for (const wallet of [overFog, overLedger])
    await expect(wallet.sync()).rejects.toThrow(/reverted.*different block/);
});

test("node processes mine valid blocks, stop mining on request, and revert", async () => {
  const dataDir = join(root, "processes");
  {
    await using devnet = await Devnet.start(dataDir, { topology: "dense2", processes: true, anyPorts: true });
    expect(await devnet.mine(3)).toBe(3n);
    await devnet.snapshot();
    const stop = new AbortController();
    const options = { signal: stop.signal, onProgress: () => stop.abort(new Error("stopped")) };
    await expect(commandDevnet(dataDir, { command: "mine", count: 10_000 }, options)).rejects.toThrow(
      "stopped",
    );
    expect(await devnet.mine(1)).toBeLessThan(10_000n);
    expect(await devnet.revert()).toBe(3n);
    await run(dataDir, "send --from devnet-0 --to devnet-1 --amount 1 --yes");
    await verifyLedger(devnet.store);
    await expect(devnet.mine(0)).rejects.toMatchObject({ code: "InvalidBlockCount" });
    await expect(devnet.revert("other")).rejects.toMatchObject({ code: "NoSnapshot" });
    await devnet.close();
    // Leave the directory as a kill in the middle of a revert does.
    writeFileSync(join(dataDir, "reverting"), '"default"');
    rmSync(nodeLedgerFolder(devnet.plan.nodes[0]!), { recursive: true });
  }
  expect(await run(dataDir, "account balance devnet-1")).toBe("62 500 000 MOB\n");
});

test("the guide's test kit example prints what it says", async () => {
  const directory = fileURLToPath(new URL("../../../.state/devnet-controls", import.meta.url));
  mkdirSync(directory, { recursive: true });
  // A checkout has only the entry point's source.
  const source = findExample("ts").replace(/"mobilecoin-ts\/(.+)"/, '"../../entries/$1.ts"');
  writeFileSync(join(directory, "example.ts"), source);
  const { stdout } = await promisify(execFile)(process.execPath, [join(directory, "example.ts")]);
  expect(stdout.trim().split("\n")).toEqual(
    [...findExample("ts").matchAll(/\/\/ (.+)$/gm)].map((match) => match[1]),
  );
});
