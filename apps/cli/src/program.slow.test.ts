import { spawnSync } from "node:child_process";
import { join } from "node:path";
import { expect, test } from "vitest";
import { REFERENCE_COMMANDS } from "./commands/compatibility/reference-commands.ts";

const program = new URL("./program.ts", import.meta.url).href;

/** Runs command lines in a separate process, and returns the output and the workspace packages that the CLI and `operations` imported. */
function run(...lines: readonly string[]) {
  const script = `
    import { registerHooks } from "node:module";
    const loaded = new Set();
    registerHooks({
      resolve(specifier, context, next) {
        const isFromCli = ["/apps/cli/src/", "/packages/operations/src/"].some((path) => context.parentURL?.includes(path));
        if (isFromCli && specifier.startsWith("@mobilecoin-ts/")) loaded.add(specifier);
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
  // These have the error class and the path parser, and the constant that `--version` needs.
  expect(loaded.split(",").sort()).toEqual(["@mobilecoin-ts/operations", "@mobilecoin-ts/runtime/version"]);
  for (const name of names) {
    expect(said).toMatch(new RegExp(`^  ${name} +\\S`, "m"));
    expect(said).toContain(`Usage: mobilecoin ${name}`);
  }
});

test("no command's help imports a server or a database", () => {
  const listed = run("--help").said.match(/(?<=^ {2})[a-z][\w-]*(?= {2})/gm) ?? [];
  const names = [...listed, ...REFERENCE_COMMANDS.map(({ name }) => name)];
  const { said, loaded } = run(...names.map((name) => `${name} --help`));
  expect(names).toContain("fog-view");
  for (const name of names) expect(said).toContain(`Usage: mobilecoin ${name}`);

  const implementation =
    /-ts\/(consensus\/node|devnet|enclave|explorer-api|fog-(?!shards)\w+|ledger-\w+|operations\/(doctor|fog-host\/\w+|gateway)|recovery|wallet-service)(\/internal)?$/;
  expect(loaded.split(",").filter((name) => implementation.test(name))).toEqual([]);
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
    ["Fog operators:", ["fog"]],
    ["Node operators:", expect.arrayContaining(["consensus-node", "network", "doctor"])],
    ["Ledger and verification tools:", expect.arrayContaining(["ledger", "light-client", "attest"])],
    [
      "Separate Fog servers and their tools:",
      expect.arrayContaining(["fog-ingest-server", "fog-view", "key-image-store"]),
    ],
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

test("suggests the closest command for a typo at every level", () => {
  const typos = {
    acount: "account",
    "help acount": "account",
    "acount --help": "account",
    "account improt": "import",
    "devnet stauts --json": "status",
    "devnet --data-dir x stauts": "status",
    "fog help stauts": "status",
    "wallet-service bakcup": "backup",
  };
  const { said } = run(...Object.keys(typos));
  expect(said.match(/(?<=unknown command '\w+'\n\(Did you mean )\w+/g)).toEqual(Object.values(typos));
});
