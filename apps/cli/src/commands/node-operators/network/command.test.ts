import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Writable } from "node:stream";
import { AccountKey } from "@mobilecoin-ts/account";
import { bytesToHex, ed25519PublicKey, encodeEd25519PrivateDer, encodePem } from "@mobilecoin-ts/crypto";
import { LedgerStore } from "@mobilecoin-ts/ledger-store";
import { mainnet, parseNetwork, updatedNetwork } from "@mobilecoin-ts/sdk";
import { Command } from "commander";
import { afterAll, beforeAll, expect, it } from "vitest";
import { addNetworkCommands } from "./command.ts";

const KEY = new Uint8Array(32).fill(5);

let directory: string;
beforeAll(() => {
  directory = mkdtempSync(join(tmpdir(), "network-command-"));
});
afterAll(() => rmSync(directory, { recursive: true }));

async function run(...args: string[]): Promise<{ readonly out: string; readonly err: string }> {
  const written = { out: "", err: "" };
  const sink = (name: "out" | "err") =>
    new Writable({
      write(chunk, _, done) {
        written[name] += `${chunk}`;
        done();
      },
    });
  const program = new Command("mobilecoin").exitOverride().configureOutput({ writeErr: () => {} });
  addNetworkCommands(program, { terminal: { out: sink("out"), err: sink("err") } });
  await program.parseAsync(["network", ...args], { from: "user" });
  return written;
}

it("replaces an app's network with one that was shown, edited and signed", async () => {
  const [input, key, output] = ["network.json", "key.pem", "signed.json"].map((name) =>
    join(directory, name),
  );
  const { out } = await run("show", "main");
  writeFileSync(input!, out.replace(mainnet.asOf, "2099-01-02"));
  writeFileSync(key!, encodePem("PRIVATE KEY", encodeEd25519PrivateDer(KEY)));
  const sign = ["sign", "--input", input!, "--signing-key", key!, "--output", output!];
  await run(...sign, "--expires", "2099-12-31");

  const time = new Date("2099-06-01");
  const updated = updatedNetwork(mainnet, readFileSync(output!, "utf8"), [ed25519PublicKey(KEY)], { time });
  expect(updated).toEqual({ ...mainnet, asOf: "2099-01-02" });

  const shown = await run("show", output!);
  expect(parseNetwork(shown.out)).toEqual(updated);
  expect(shown.err).toMatch(/^Signed by [0-9a-f]{64}; apps accept it until 2099-12-31\.$/m);

  writeFileSync(input!, out.replace('"fog_view"', '"fog_veiw"'));
  await expect(run(...sign, "--expires", "2099-12-31")).rejects.toThrow("is fog_veiw a misspelling of it?");
});

it("describes a network with its archives and its quorum", async () => {
  const trusted = join(directory, "trusted.json");
  const enclaves = ["consensus", "fog-ingest", "fog-view", "fog-ledger"];
  const release = Object.fromEntries(enclaves.map((name) => [name, { MRENCLAVE: "ab".repeat(32) }]));
  writeFileSync(trusted, JSON.stringify({ release }));
  const nodes = ["a", "b", "c"].map((name) => `mc://${name}.example/`);
  const required = ["--name", "Example", "--chain-id", "example", "--trusted-identities", trusted];
  const describe = async (...flags: string[]) =>
    parseNetwork((await run("describe", ...required, "--node", ...nodes, ...flags)).out);
  const archives = ["https://a.example/blocks/", "https://b.example/blocks/"];
  const others = ["mc://d.example/", "mc://e.example/"];

  expect(await describe()).not.toHaveProperty("quorum");
  expect(await describe("--archives", ...archives, "--quorum-threshold", "2")).toMatchObject({
    archives,
    quorum: { threshold: 2, nodes },
  });
  expect(await describe("--quorum-nodes", ...others, "--quorum-threshold", "2")).toMatchObject({
    consensus: nodes,
    quorum: { threshold: 2, nodes: others },
  });
  await expect(describe("--quorum-nodes", ...others)).rejects.toThrow("requires --quorum-threshold");
  await expect(describe("--quorum-threshold", "1")).rejects.toThrow("threshold");
});

function describeNode(name: string, seed: number, address = `${name}.example:1`): string {
  const key = bytesToHex(ed25519PublicKey(new Uint8Array(32).fill(seed)));
  return `[[nodes]]\nname = "${name}"\npeer_uri = "mcp://${address}/"\npublic_key = "${key}"\narchive = "${name}"\n`;
}

function configure(output: string, ...parts: string[]) {
  const file = join(directory, "description.toml");
  writeFileSync(file, parts.join(""));
  return run("configure", file, "--output", join(directory, output));
}

it.for([
  [1, "", /^The network has a single node/],
  [3, "", /^A quorum is 2 of the 3 .*\n1 node may stop .*\nNo node may be dishonest/],
  [7, "", /^A quorum is 5 of the 7 .*\n2 nodes may stop .*\n2 nodes may be dishonest/],
  [4, "threshold = 1\n", /^warning: .* \{a, b\} and \{c, d\} .*\n.* at least 2;/],
  [3, "threshold = 0\n", /^warning: .* \{a\} and \{b\} /],
] as const)("states the fault tolerance of %i nodes with %j", async ([count, threshold, expected]) => {
  const nodes = [..."abcdefg"].slice(0, count).map((name, i) => describeNode(name, i));
  expect((await configure("tolerance", threshold, ...nodes)).err).toMatch(expected);
});

it.for([
  ["name", describeNode("A", 2, "other:1")],
  ["public_key", describeNode("b", 1)],
  ["peer_uri address", describeNode("b", 2, "A.example:1")],
] as const)("rejects a repeated %s before it writes a file", async ([field, second]) => {
  await expect(configure("repeated", describeNode("a", 1), second)).rejects.toThrow(`have the same ${field}`);
  expect(existsSync(join(directory, "repeated"))).toBe(false);
});

it("keeps the governors' signature from a tokens file that was saved as UTF-16", async () => {
  const governor = bytesToHex(ed25519PublicKey(KEY));
  const token = `[[tokens]]\ntoken_id = 1\nminimum_fee = 1024\ngovernors = ["${governor}"]\n`;
  const file = join(directory, "signed", "tokens.json");
  const signature = { governors_signature: "01".repeat(64) };
  await configure("signed", describeNode("a", 1), token);
  const signed = { ...JSON.parse(readFileSync(file, "utf8")), ...signature };
  writeFileSync(file, `\uFEFF${JSON.stringify(signed)}`, "utf16le");

  await configure("signed", describeNode("a", 1), token);
  expect(JSON.parse(readFileSync(file, "utf8"))).toMatchObject(signature);
});

it("warns about a misspelled key", async () => {
  const input = join(directory, "misspelled.json");
  writeFileSync(input, (await run("show", "main")).out.replace('"archives"', '"archive"'));
  expect((await run("show", input)).err).toMatch(/^warning: .*archive is not a known key.*archives/);
});

it.each([
  { accounts: 1, flags: [], total: 200n },
  { accounts: 3, flags: [], total: 201n },
  { accounts: 14, flags: [], total: 224n },
  { accounts: 2, flags: ["--outputs", "8"], total: 16n },
])(
  "creates an origin of $total outputs for $accounts accounts with flags $flags",
  async ({ accounts, flags, total }) => {
    const ledger = join(directory, `origin-${accounts}`);
    const addresses = Array.from({ length: accounts }, () => String(AccountKey.random().defaultSubaddress));
    await run("new-origin", ledger, ...flags, "--pay", ...addresses);
    await using store = LedgerStore.open(ledger, { readOnly: true });
    expect(store.txOutCount()).toBe(total);
  },
);
