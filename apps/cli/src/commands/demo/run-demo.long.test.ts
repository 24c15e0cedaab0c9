import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { PROPOSE_TX_RESULTS } from "@mobilecoin-ts/consensus";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { encodeArchiveBlock, sampleLedger, signBlock } from "@mobilecoin-ts/ledger";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { CliError } from "../../core/cli-error.ts";
import { runDemo } from "./run-demo.ts";
import type { PublishedBlockRow } from "./vector-blocks.ts";

let directory: string;
let lines: string[];
const print = (line: string): void => void lines.push(line);

beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), "demo-test-"));
  lines = [];
});

afterEach(() => {
  vi.unstubAllEnvs();
  rmSync(directory, { recursive: true, force: true });
});

function archiveFiles(): string[] {
  const recipients = [AccountKey.random().defaultSubaddress];
  return [...sampleLedger({ recipients, outputsPerRecipient: 4, blockCount: 4 })].map((data) => {
    const path = join(directory, `${data.block.index}.pb`);
    writeFileSync(path, encodeArchiveBlock(data));
    return path;
  });
}

/** Returns the rows of two generated blocks with three signatures each. The second block's outputs have memos. */
function createBlockRows(): PublishedBlockRow[] {
  const recipients = [AccountKey.random().defaultSubaddress];
  return [0, 1].map((maxTokenId) => {
    const [, child] = sampleLedger({ recipients, outputsPerRecipient: 8, blockCount: 2, maxTokenId });
    const { block, contents } = child!;
    return {
      network: "mainnet",
      id: bytesToHex(block.id),
      version: block.version,
      parent_id: bytesToHex(block.parentId),
      index: `${block.index}`,
      cumulative_txo_count: `${block.cumulativeTxOutCount}`,
      root_from: `${block.rootElement.range.from}`,
      root_to: `${block.rootElement.range.to}`,
      root_hash: bytesToHex(block.rootElement.hash),
      contents_hash: bytesToHex(block.contentsHash),
      key_images: contents.keyImages.map(bytesToHex),
      outputs: contents.outputs.map(({ maskedAmount, targetKey, publicKey, eFogHint, eMemo }) => ({
        masked_amount_version: maskedAmount!.version,
        commitment: bytesToHex(maskedAmount!.commitment),
        masked_value: `${maskedAmount!.maskedValue}`,
        masked_token_id: bytesToHex(maskedAmount!.maskedTokenId),
        target_key: bytesToHex(targetKey),
        public_key: bytesToHex(publicKey),
        e_fog_hint: bytesToHex(eFogHint),
        e_memo: eMemo === undefined ? "" : bytesToHex(eMemo),
      })),
      signatures: [1, 2, 3].map((seed) => {
        const { signer, signature } = signBlock(block, new Uint8Array(32).fill(seed), 0n);
        return { signer: bytesToHex(signer), signature: bytesToHex(signature) };
      }),
    };
  });
}

function writeBlockRows(rows: readonly PublishedBlockRow[]): void {
  mkdirSync(join(directory, "blocks"), { recursive: true });
  writeFileSync(
    join(directory, "blocks", "blocks.jsonl"),
    rows.map((row) => `${JSON.stringify(row)}\n`).join(""),
  );
}

function expectFullDemo(): void {
  const text = lines.join("\n");
  const codes = [...text.matchAll(/rejected: (\w+) \((\d+)\)/g)].map(([, name, code]) => [
    name,
    Number(code),
  ]);
  expect(codes).toEqual(
    (
      [
        "ContainsSpentKeyImage",
        "InvalidTransactionSignature",
        "InvalidTransactionSignature",
        "InvalidTxOutMembershipProof",
        "InvalidTxOutMembershipProof",
      ] as const
    ).map((name) => [name, PROPOSE_TX_RESULTS[name]]),
  );
  expect(text).toContain("the builder refuses to sign: ValueNotConserved");
  expect(text).toMatch(/built and signed: 1 input in a ring of 11, 2 outputs, \d+ bytes/);
  expect(text).toMatch(/spends one of these 11 outputs, by global index: (\d+, ){10}\d+/);
  expect(text).toMatch(/received 1 250\.25 MOB in output \d+/);
  expect(text).toMatch(/change 3 904 999\.7496 MOB in output \d+, with a destination memo/);
  expect(text).toMatch(
    /Fog report: .*Fog ledger: .*Validators: .*Block \d+: .*Fog ingest: .*Fog view: Bob finds 12\.5 MOB/s,
  );
  const measurements = [...text.matchAll(/attested the .+ enclave: measurement ([0-9a-f]{16})/g)];
  expect(new Set(measurements.map(([, measurement]) => measurement)).size).toBe(4);
  expect(text).toContain("These enclaves are simulated");
  expect(text).toMatch(/fog-1 +1 000 012\.5 MOB/);
  // The two payments that fund the Fog accounts can share a block.
  expect(text).toMatch(/ [67] blocks verified from the origin/);
  expect(text).toContain("Total: 250 000 000 MOB, including 0.0024 MOB in fees");
  expect(lines.at(-1)).toMatch(/^All checks passed in \d+ ms\.$/);
}

describe("demo", () => {
  test("runs the whole demo, starting with the main network blocks in MOBILECOIN_VECTORS", async () => {
    const rows = createBlockRows();
    writeBlockRows([...rows, { ...rows[0]!, network: "testnet" }]);
    vi.stubEnv("MOBILECOIN_VECTORS", directory);
    await runDemo({ archives: [], print });
    const text = lines.join("\n");
    expect(text).toContain("2 blocks of the MobileCoin main network");
    for (const { id } of rows) expect(text).toContain(`id ${id.slice(0, 8)}`);
    expect(text).toMatch(/\b6 signatures in .* ms; with one bit of each id flipped, 0 of them are valid/);
    expectFullDemo();
  });

  test("starts with the local network if no real blocks are available, and leaves no files behind", async () => {
    // Use a dedicated temporary directory, because other demos may be running on this machine.
    const temporary = join(directory, "temporary");
    mkdirSync(temporary);
    vi.stubEnv("TMPDIR", temporary);
    await runDemo({ archives: [], vectors: directory, print });
    expect(lines.join("\n")).toMatch(/^\s*1\. A local network/);
    expectFullDemo();
    // The enclave bundles remain, for reuse by the next network.
    expect(readdirSync(temporary).filter((name) => !name.startsWith("mobilecoin-enclaves-"))).toEqual([]);
  });

  test("verifies archive files and reports separate ranges of the chain", async () => {
    const [first, second, , last] = archiveFiles();
    await runDemo({ archives: [first!, second!, last!], vectors: directory, print });
    const text = lines.join("\n");
    expect(text).toContain("3 archive files, verified in");
    expect(text).toContain("blocks 0 to 1:");
    expect(text).toContain("block 3:");
    expect(text).toContain("The files contain 2 separate ranges of the chain");
  });

  test("fails if MOBILECOIN_VECTORS is not a directory", async () => {
    for (const path of [join(directory, "missing"), import.meta.filename]) {
      vi.stubEnv("MOBILECOIN_VECTORS", path);
      await expect(runDemo({ archives: [], print })).rejects.toThrow(`${path}, which is not a directory`);
    }
  });

  test("fails on invalid or missing archive files", async () => {
    const [first] = archiveFiles();
    const bytes = readFileSync(first!);
    writeFileSync(first!, bytes.subarray(0, bytes.length - 9));
    for (const archives of [[first!], [join(directory, "missing.pb")]]) {
      await expect(runDemo({ archives, vectors: directory, print })).rejects.toThrow(CliError);
    }
    expect(lines.join("\n")).not.toContain("A local network");
  });

  test("fails if any published part of a block is corrupted", async () => {
    const block = createBlockRows()[0]!;
    const tamper = (hex: string) => `${hex.startsWith("0") ? "1" : "0"}${hex.slice(1)}`;
    const signature = block.signatures[0]!;
    for (const [tampered, message] of [
      [{ ...block, key_images: block.key_images.map(tamper) }, "matches its contents hash"],
      [{ ...block, parent_id: tamper(block.parent_id) }, "an id that matches its header"],
      [{ ...block, signatures: [] }, "has a signature"],
      [
        { ...block, signatures: [{ ...signature, signature: tamper(signature.signature) }] },
        "signature of main",
      ],
    ] as const) {
      writeBlockRows([tampered]);
      const failure = await runDemo({ archives: [], vectors: directory, print }).catch(
        (error: unknown) => error,
      );
      expect(failure).toBeInstanceOf(CliError);
      expect(failure).toMatchObject({ message: expect.stringContaining(message), exitCode: 1 });
    }
    writeFileSync(join(directory, "blocks", "blocks.jsonl"), "{");
    await expect(runDemo({ archives: [], vectors: directory, print })).rejects.toThrow(
      "cannot read the blocks",
    );
  });
});
