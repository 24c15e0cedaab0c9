import { chownSync, mkdirSync, mkdtempSync, rmSync, statSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join, resolve } from "node:path";
import { Writable } from "node:stream";
import { Command } from "commander";
import { afterEach, beforeEach, expect, test, vi } from "vitest";
import { addConsensusToolCommands, resolveAdminUri, resolveWaiveOptions } from "./command.ts";
import { readEnvironmentFile } from "./environment-file.ts";
import { NodeSettings } from "./node-settings.ts";
import { runAsOwner } from "./run-as-owner.ts";

let directory: string;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "node-settings-"));
});
afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
  rmSync(directory, { recursive: true });
});

function save(text: string, name = "node1.env"): string {
  const path = join(directory, name);
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(path, text);
  return path;
}

/** Runs a subcommand. `check` and `waive-lost-votes` only print the settings that they would use. */
async function run(...args: string[]): Promise<string> {
  let output = "";
  const out = new Writable({
    write(chunk, _, done) {
      output += chunk;
      done();
    },
  });
  const program = new Command().exitOverride().configureOutput({ writeErr: () => {} });
  addConsensusToolCommands(program, { terminal: { out, err: out } });
  const find = (name: string) => program.commands[0]!.commands.find((command) => command.name() === name)!;
  find("check").action(async (uri, options, command) => {
    output = await resolveAdminUri(uri, options, command);
  });
  find("waive-lost-votes").action(async (flags, command) => {
    const options = await resolveWaiveOptions(flags, command);
    output = `${options.ledgerPath}\n${options.sealedBlockSigningKey}`;
  });
  await program.parseAsync(["consensus-tool", ...args], { from: "user" });
  return output.trim();
}

test.each([
  ["\uFEFFA=1\r\n", "1"],
  ["A=0\n  A = 1 2 \t\n# A='3\n ; A=4\nno assignment", "1 2"],
  ["A=it's #1&$B=2", "it's #1&$B=2"],
  [String.raw`A=' \" ' "\"\$\n"x`, String.raw` \" "$\nx`],
  ["A=1\\\r\n2\\ ", "12 "],
  ['A="1\nB=\\\n2"', "1\nB=2"],
  ["A=1\nA=\n", ""],
])("parses %j", (text, A) => {
  expect(Object.fromEntries(readEnvironmentFile(save(text)))).toEqual({ A });
});

test.each([
  ["MC_ADMIN_LISTEN_URI=", "is not set"],
  ["MC_ADMIN_LISTEN_URI=hunter2", "is not an admin URI"],
  ['\nMC_MSG_SIGNER_KEY="hunter2', "line 2: the value has no closing quote"],
  ['MC_ADMIN_LISTEN_URI="a\nB=hunter2\nC="c"', "includes another line"],
  ["MC_ADMIN_LISTEN_URI=a\\\nMC_MSG_SIGNER_KEY=hunter2", "includes another line"],
])("rejects %j without quoting it", (text, problem) => {
  const read = () => new NodeSettings(save(text)).adminUri;
  expect(read).toThrow(problem);
  expect(read).not.toThrow("hunter2");
});

test.skipIf(process.platform === "win32")("uses both files and the working directory of a unit", async () => {
  const files = [
    save("MC_LEDGER_PATH=old\nMC_SEALED_BLOCK_SIGNING_KEY=/sealed/key", "etc/mobilecoin/a.env"),
    save("MC_LEDGER_PATH=ledger", "etc/mobilecoin/a.consensus-node.env"),
  ];
  for (const file of files) {
    expect(await run("locate", "ledger", "--environment-file", file)).toBe(
      join(directory, "var/lib/mobilecoin/a/ledger"),
    );
    expect(await run("locate", "sealed-key", "--environment-file", file)).toBe("/sealed/key");
  }
  expect(() => new NodeSettings(join(directory, "missing.env"))).toThrow("does not exist");
});

test.each([
  ["0.0.0.0", "127.0.0.1"],
  ["[::]", "[::1]"],
  ["node1.example", "node1.example"],
])("reaches an admin port on %s at %s", async (listen, host) => {
  const file = save(`export MC_ADMIN_LISTEN_URI=insecure-mca://user:password@${listen}:1/`, "settings");
  expect(await run("locate", "admin-uri", "--environment-file", file)).toBe(`insecure-mca://${host}:1/`);
});

test("check prefers its argument to the file, and the file to the environment", async () => {
  const check = (...args: string[]) => run("check", ...args);
  await expect(check()).rejects.toThrow("--environment-file");

  vi.stubEnv("MC_ADMIN_LISTEN_URI", "mca://shell/");
  const file = ["--environment-file", save("MC_ADMIN_LISTEN_URI=mca://file/")];
  expect(await check()).toBe("mca://shell/");
  expect(await check(...file)).toBe("mca://file/");
  expect(await check(...file, "mca://argument/")).toBe("mca://argument/");
});

test("a waiver prefers flags to the file, and never mixes the file with the environment", async () => {
  const waive = async (...args: string[]) =>
    (await run("waive-lost-votes", "--block-id", "00", ...args)).split("\n");
  await expect(waive("--ledger-path", "flag")).rejects.toThrow("--sealed-block-signing-key");
  await expect(waive("--sealed-block-signing-key", "flag")).rejects.toThrow("--ledger-path");

  vi.stubEnv("MC_LEDGER_PATH", "shell");
  vi.stubEnv("MC_SEALED_BLOCK_SIGNING_KEY", "shell-key");
  const file = ["--environment-file", save("MC_LEDGER_PATH=ledger\nMC_SEALED_BLOCK_SIGNING_KEY=key")];
  expect(await waive()).toEqual(["shell", "shell-key"]);
  expect(await waive(...file, "--ledger-path", "flag")).toEqual(["flag", resolve("key")]);
  expect(await waive(...file, "--sealed-block-signing-key", "flag")).toEqual([resolve("ledger"), "flag"]);
  await expect(waive("--environment-file", save("MC_LEDGER_PATH=ledger"))).rejects.toThrow("is not set");
});

test.skipIf(process.platform === "win32")("root writes a waiver as the node's user", async () => {
  const events: string[] = [];
  // Worker threads cannot change their user.
  for (const name of ["seteuid", "setegid"] as const)
    vi.spyOn(process, name).mockImplementation((id) => void events.push(`${name} ${id}`));
  if (process.geteuid?.() === 0) chownSync(directory, 1001, 1002);
  else vi.spyOn(process, "geteuid").mockReturnValue(0);
  const { uid, gid } = statSync(directory);
  await runAsOwner(join(directory, "key"), async () => void events.push("waiver"));
  expect(events).toEqual([
    `setegid ${gid}`,
    `seteuid ${uid}`,
    "waiver",
    "seteuid 0",
    `setegid ${process.getegid?.()}`,
  ]);
});

test.each([
  "export MC_LEDGER_PATH=$HOME/ledger",
  "export MC_LEDGER_PATH=ledger # disk",
  "export MC_LEDGER_PATH=ledger RUST_LOG=info",
  "MC_LEDGER_PATH=old\nexport MC_LEDGER_PATH=new",
])("rejects the shell syntax in %j", (text) => {
  expect(() => new NodeSettings(save(text, "settings")).ledger).toThrow("different values");
});
