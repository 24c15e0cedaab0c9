import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { aesGcm } from "@mobilecoin-ts/crypto";
import { RandomnessAudit } from "@mobilecoin-ts/curve/internal";
import { onTestFinished, test, vi } from "vitest";
import { loadOrCreateSealRoot } from "../host/seal-root.ts";
import { seal } from "./seal.ts";

test("a new seal root and the nonce of every sealed blob are fresh", () => {
  const directory = mkdtempSync(join(tmpdir(), "seal-root-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  using audit = new RandomnessAudit();
  using encrypt = vi.spyOn(aesGcm, "encrypt");
  const root = audit.claim("the seal root", 32, loadOrCreateSealRoot(directory));
  for (let i = 0; i < 2; i++) {
    seal({ sealKey: () => root }, "key", new Uint8Array(32));
    audit.claim("the nonce", 12, encrypt.mock.lastCall![1]);
  }
});
