import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";

const program = new URL("./program.ts", import.meta.url).href;

/** Runs command lines in a separate process, and returns the output and the workspace packages that were loaded. */
function run(...lines: readonly string[]) {
  const script = `
    import { registerHooks } from "node:module";
    const loaded = new Set();
    registerHooks({
      resolve(specifier, context, next) {
        if (specifier.startsWith("@mobilecoin-ts/")) loaded.add(specifier);
        return next(specifier, context);
      },
    });
    const { runWords } = await import(${JSON.stringify(program)});
    for (const line of ${JSON.stringify(lines)}) {
      await runWords(line.split(" "), { terminal: { out: process.stdout, err: process.stdout } });
    }
    process.stderr.write([...loaded].join());`;
  const options = { encoding: "utf8" } as const;
  const { stdout, stderr } = spawnSync(process.execPath, ["--input-type=module", "--eval", script], options);
  return { said: stdout, loaded: stderr };
}

test("prints help without loading the command implementations", () => {
  const names = ["account", "send", "activity", "signer", "mint-client", "consensus-tool", "attest", "demo"];
  const { said, loaded } = run("--help", ...names.map((name) => `${name} --help`));
  // The version entry point is a single constant, which `--version` needs.
  expect(loaded).toBe("@mobilecoin-ts/runtime/version");
  for (const name of names) {
    expect(said).toMatch(new RegExp(`^  ${name} +\\S`, "m"));
    expect(said).toContain(`Usage: mobilecoin ${name}`);
  }
});

test("the help says where the manual is", () => {
  expect(run("--help").said).toContain(join(import.meta.dirname, "../../../docs/operators/README.md"));
});

test("groups the commands by audience", () => {
  const sections = run("--help").said.split("\n\n");
  const groups = sections
    .filter((section) => /^\S.*:\n {2}[a-z]/.test(section))
    .map((section) => [section.split("\n")[0], section.match(/(?<=^ {2})[a-z][\w-]*/gm)]);
  expect(groups).toEqual([
    ["Getting started:", ["devnet", "demo"]],
    ["Wallets:", ["account", "send", "payout", "cancel", "activity", "signer", "wallet-service", "gateway"]],
    ["Node operators:", expect.arrayContaining(["consensus-node", "network", "doctor"])],
    ["Fog operators:", expect.arrayContaining(["fog-ingest-server", "fog-view", "key-image-store"])],
    ["Ledger and verification tools:", expect.arrayContaining(["ledger", "light-client", "attest"])],
    ["Compatibility with the reference (Rust) programs:", ["install-names", "remote-wallet"]],
    ["Help:", ["help"]],
  ]);
});

test("every command has a help page", () => {
  const pages = [
    "devnet",
    "account new",
    "account import",
    "send",
    "payout",
    "cancel",
    "activity",
    "ledger verify",
    "ledger import",
    "signer sign-tx",
    "mint-client generate-and-submit-mint-tx",
    "consensus-tool wait-for-quiet",
    "demo",
  ];
  const { said } = run(...pages.map((page) => `${page} --help`));
  for (const page of pages) expect(said).toContain(`Usage: mobilecoin ${page}`);
});

test("suggests the closest command for a typo", () => {
  expect(run("acount").said).toMatch(/unknown command 'acount'\n\(Did you mean account\?\)/);
});
