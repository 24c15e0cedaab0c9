import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { PassThrough } from "node:stream";
import { formatMintTransaction } from "@mobilecoin-ts/consensus";
import { ed25519PublicKey } from "@mobilecoin-ts/crypto";
import { Command } from "commander";
import { expect, test } from "vitest";
import { addMintClientCommands } from "./command.ts";

test.for([
  ["sign", "--signature", "00".repeat(64)],
  ["submit-mint-config-tx", "--node", "insecure-mc://localhost/", "--chain-id", "local"],
])("%s rejects another tool's configuration that lists an entry twice", async (args) => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "mint-tool-"));
  const file = join(directory.path, "tx.json");
  const signerSet = {
    individualSigners: [ed25519PublicKey(new Uint8Array(32))],
    multiSigners: [],
    threshold: 1,
  };
  const entry = { tokenId: 1n, signerSet, mintLimit: 5n };
  const prefix = {
    tokenId: 1n,
    configs: [entry, entry],
    nonce: new Uint8Array(64),
    tombstoneBlock: 9n,
    totalMintLimit: 10n,
  };
  const text = formatMintTransaction({ kind: "mintConfigTx", tx: { prefix, signature: [] } });
  writeFileSync(file, text);

  const program = new Command("mobilecoin").exitOverride();
  const terminal = { out: new PassThrough(), err: new PassThrough(), input: new PassThrough() };
  addMintClientCommands(program, { terminal }, () => expect.unreachable("no node should be contacted"));
  await expect(
    program.parseAsync(["mint-client", ...args, "--tx-file", file], { from: "user" }),
  ).rejects.toThrow("configs[1] has the same minters and limit as configs[0]");
  expect(readFileSync(file, "utf8")).toBe(text);
});
