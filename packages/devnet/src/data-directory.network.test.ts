import { spawnSync } from "node:child_process";
import {
  chmodSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { loadOrCreateDevelopmentAuthority } from "@mobilecoin-ts/attestation/files";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { afterEach, beforeEach, describe, expect, test } from "vitest";
import { authorityFolder, claimDirectory, requireDevnetFolder } from "./data-directory.ts";
import { Devnet } from "./devnet.ts";
import { writeOriginBlocks } from "./ledger/devnet-ledger.ts";
import { readNetworkPlan } from "./plan/network-file.ts";
import { makeNetworkPlan, settleNetworkPlan } from "./plan/network-plan.ts";
import { removeNetwork } from "./state/remove-network.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "data-folder-"));
});
afterEach(() => rmSync(directory, { recursive: true, force: true }));

const at = (name: string) => join(directory, name);
function put(name: string, content = "mine"): void {
  mkdirSync(dirname(at(name)), { recursive: true });
  writeFileSync(at(name), content);
}
const filesIn = (path: string) =>
  readdirSync(path, { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile())
    .map((entry) => join(entry.parentPath, entry.name).slice(path.length + 1))
    .sort();

/** Creates all the files that a network has before its nodes start. */
async function makeNetwork(): Promise<void> {
  claimDirectory(directory);
  const plan = await settleNetworkPlan(makeNetworkPlan(directory, "single", blockVersion(4)), true);
  await loadOrCreateDevelopmentAuthority(authorityFolder(directory));
  await writeOriginBlocks(plan);
}

describe("a data directory", () => {
  test.each<[string, Record<string, string>]>([
    ["is empty", {}],
    ["contains only operating system files", { ".DS_Store": "", "desktop.ini": "[.ShellClassInfo]" }],
    ["contains accounts created before the network", { "accounts/alice.json": "{}" }],
    ["contains the record of a removed account", { "wallets/removed-local-00.json": "{}" }],
    [
      "contains the node file of a network killed at startup",
      { "node.json": '{"pid":1,"port":1,"token":"00"}' },
    ],
    ["contains a file truncated by a power failure", { "node.json": "" }],
  ])("is accepted if it %s", (_, files) => {
    for (const [name, content] of Object.entries(files)) put(name, content);
    requireDevnetFolder(directory);
  });

  test.each<[string, Record<string, string>]>([
    ["notes", { "notes.txt": "mine" }],
    ["a network of another program", { "network.json": '{"quorum_set":{"threshold":1,"members":[]}}' }],
    ["another program's node", { "node.json": '{"name":"mine"}', "tokens.json": "[]" }],
    [
      "a manually configured node",
      { "attestation/development-root-with-key.pem": "mine", "tokens.json": "mine" },
    ],
    ["accounts of another kind", { "accounts/2026.xlsx": "mine" }],
    [
      "a project that uses the same directory names",
      { "nodes/a.ts": "mine", "governors/token-1.pem": "mine" },
    ],
  ])("with %s is rejected and left unchanged, even with --fresh", async (_, files) => {
    for (const [name, content] of Object.entries(files)) put(name, content);
    for (const attempt of [Devnet.start(directory), removeNetwork(directory)]) {
      await expect(attempt).rejects.toMatchObject({
        code: "ForeignFolder",
        message: expect.not.stringContaining("--fresh"),
      });
    }
    expect(
      Object.fromEntries(filesIn(directory).map((name) => [name, readFileSync(at(name), "utf8")])),
    ).toEqual(files);
  });

  test("loses only the network's files when the network is removed", async () => {
    await makeNetwork();
    const userFiles = ["accounts/alice.json", "nodes/node0/archive/list.txt", "nodes/notes.txt", "notes.txt"];
    for (const name of userFiles) put(name);
    expect(await removeNetwork(directory)).toEqual([
      at("nodes/node0/archive/list.txt"),
      at("nodes/notes.txt"),
    ]);
    const remaining = filesIn(directory).filter((name) => !name.startsWith("attestation/"));
    expect(remaining).toEqual([".mobilecoin-devnet", ...userFiles]);
    // It is still recognized as a devnet directory.
    requireDevnetFolder(directory);
    rmSync(at("nodes"), { recursive: true });
    await makeNetwork();
    expect(await removeNetwork(directory)).toEqual([]);
    expect(existsSync(at("nodes"))).toBe(false);
  });

  test("opens a network file in any text encoding, and explains other problems", async () => {
    await makeNetwork();
    const plan = readNetworkPlan(directory);
    const text = readFileSync(at("network.json"), "utf8");
    for (const saved of [
      `\uFEFF${text}`,
      Buffer.from(`\uFEFF${text}`, "utf16le"),
      text.replaceAll("\n", "\r\n"),
    ]) {
      writeFileSync(at("network.json"), saved);
      requireDevnetFolder(directory);
      expect(readNetworkPlan(directory)).toEqual(plan);
    }
    writeFileSync(at("network.json"), text.replace('"format_version": 1', '"format_version": 2'));
    expect(() => readNetworkPlan(directory)).toThrow("later version of this program");
    writeFileSync(at("network.json"), text.slice(0, 99));
    expect(() => readNetworkPlan(directory)).toThrow("start over with: mobilecoin devnet --fresh");
    // The file is damaged, but the devnet created this directory.
    await removeNetwork(directory);
    expect(existsSync(at("network.json"))).toBe(false);
  });

  test.skipIf(process.platform === "win32")(
    "without write permission makes the process exit with the reason",
    () => {
      mkdirSync(at("net"));
      chmodSync(at("net"), 0o555);
      chmodSync(directory, 0o755);
      // Root can write anywhere, so switch to another user.
      const program = `
      import { Devnet } from ${JSON.stringify(new URL("./devnet.ts", import.meta.url).href)};
      if (process.getuid() === 0) process.seteuid(65534);
      Devnet.start(${JSON.stringify(at("net"))}).catch(({ code, message }) => console.log(code, message));`;
      const args = ["--input-type=module", "--eval", program];
      const { stdout, status } = spawnSync(process.execPath, args, { encoding: "utf8" });
      expect(stdout).toMatch(/^FolderUnusable .*you do not have permission to access it/);
      expect(stdout).not.toContain("--fresh");
      expect(status).toBe(0);
    },
  );

  test("whose path is a file is rejected with the reason", async () => {
    put("file");
    const below = at("file/net");
    await expect(Devnet.start(below)).rejects.toMatchObject({
      code: "FolderUnusable",
      message: expect.stringContaining("expected a directory but found a file"),
    });
    await expect(Devnet.start(at("file"))).rejects.toMatchObject({ code: "FolderUnusable" });
  });
});
