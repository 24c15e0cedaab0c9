import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { AccountKey } from "@mobilecoin-ts/account";
import { PROPOSE_TX_RESULTS } from "@mobilecoin-ts/consensus";
import { encodeArchiveBlock, sampleLedger } from "@mobilecoin-ts/ledger";
import { UserError } from "@mobilecoin-ts/operations";
import { afterEach, beforeEach, describe, expect, test, vi } from "vitest";
import { runDemo } from "./run-demo.ts";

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
  test("verifies archive files and reports separate ranges of the chain", async () => {
    const [first, second, , last] = archiveFiles();
    await runDemo({ archives: [first!, second!, last!], print });
    const text = lines.join("\n");
    expect(text).toContain("3 archive files, verified in");
    expect(text).toContain("blocks 0 to 1:");
    expect(text).toContain("block 3:");
    expect(text).toContain("The files contain 2 separate ranges of the chain");
  });

  // The previous test has bundled the enclaves, whose paths the process remembers after this directory is deleted.
  test("runs the whole demo without archive files, and leaves no files behind", async () => {
    // Use a dedicated temporary directory, because other demos may be running on this machine.
    const temporary = join(directory, "temporary");
    mkdirSync(temporary);
    vi.stubEnv("TMPDIR", temporary);
    await runDemo({ archives: [], print });
    expect(lines.join("\n")).toMatch(/^\s*1\. A local network/);
    expectFullDemo();
    // The enclave bundles remain, for reuse by the next network.
    expect(readdirSync(temporary).filter((name) => !name.startsWith("mobilecoin-enclaves-"))).toEqual([]);
  });

  test("fails on invalid or missing archive files", async () => {
    const [first] = archiveFiles();
    const bytes = readFileSync(first!);
    writeFileSync(first!, bytes.subarray(0, bytes.length - 9));
    for (const archives of [[first!], [join(directory, "missing.pb")]]) {
      await expect(runDemo({ archives, print })).rejects.toThrow(UserError);
    }
    expect(lines.join("\n")).not.toContain("A local network");
  });
});
