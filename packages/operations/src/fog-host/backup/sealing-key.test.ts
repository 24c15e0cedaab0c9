import { mkdtempDisposableSync, readFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { deriveSealKey } from "@mobilecoin-ts/enclave/internal";
import { seal } from "@mobilecoin-ts/enclave/trusted";
import { StateFile } from "@mobilecoin-ts/fog-ingest/internal";
import { expect, test } from "vitest";
import { listSiteFiles } from "../config/site-files.ts";
import type { Entry } from "./archive.ts";
import { requireSealingKey } from "./sealing-key.ts";

const fill = (byte: number) => new Uint8Array(32).fill(byte);
const ROOT = 1;
const OTHER_ROOT = 2;

interface Slot {
  readonly key: number;
  readonly root: number;
  /** The key's state in the file's records. A spare key has no record. */
  readonly use?: "active" | "retired" | "lost";
}

/** Checks a backup with the sealing key `ROOT`, in which each state file is from another enclave. */
async function check(...slots: Slot[]): Promise<void> {
  using directory = mkdtempDisposableSync(join(tmpdir(), "sealing-key-"));
  const entries = new Map<string, Entry>();
  const add = (name: string, contents?: Uint8Array | string) =>
    entries.set(name, {
      mode: 0o600,
      mtime: new Date(0),
      user: "",
      group: "",
      ...(contents && { bytes: Buffer.from(contents) }),
    });
  add("certificates/attestation");
  add("keys/seal/seal-root", fill(ROOT));

  for (const [slot, { key, root, use }] of slots.entries()) {
    const sealKey = (purpose: string) => deriveSealKey(fill(root), fill(slot), purpose);
    const sealedIngressKey = seal({ sealKey }, "ingress key", fill(key));
    const record = { ingressPublicKey: fill(key), startBlock: 0n, publicKeyExpiry: 9n };
    const records = use ? [{ ...record, retired: use === "retired", lost: use === "lost" }] : [];
    const file = new StateFile(join(directory.path, "state"));
    await file.write({ summary: { ingressPubkey: { data: fill(key) } }, sealedIngressKey }, records);
    add(`keys/server-${slot}`, readFileSync(file.path));
    add(`keys/server-${slot}.enclave`, `${Buffer.from(fill(slot)).toString("hex")}\n`);
  }
  await requireSealingKey(entries, listSiteFiles("/fog"), "host.tar");
}

test.for(["active", "retired", undefined] as const)(
  "another sealing key is rejected if the only key is %s",
  async (use) => {
    await check({ key: 5, root: ROOT, ...(use && { use }) });
    await expect(check({ key: 5, root: OTHER_ROOT, ...(use && { use }) })).rejects.toThrow(
      "does not open keys/server-0, so host.tar cannot",
    );
  },
);

test("a spare key that was sealed later does not hide the loss of the key in use", async () => {
  const slots: Slot[] = [
    { key: 5, root: OTHER_ROOT, use: "active" },
    { key: 6, root: ROOT },
  ];
  await expect(check(...slots)).rejects.toThrow("does not open keys/server-0,");
});

test.for<[string, Slot[]]>([
  ["has been copied again", [{ key: 5, root: OTHER_ROOT, use: "active" }]],
  ["was never published", [{ key: 4, root: OTHER_ROOT }]],
  ["is lost", [{ key: 4, root: OTHER_ROOT, use: "lost" }]],
  [
    "a later file shows as retired",
    [
      { key: 4, root: OTHER_ROOT, use: "active" },
      { key: 4, root: OTHER_ROOT, use: "retired" },
    ],
  ],
])("an earlier sealing key is not needed for a key that %s", async ([, earlier]) => {
  await expect(check(...earlier, { key: 5, root: ROOT, use: "active" })).resolves.toBeUndefined();
});
