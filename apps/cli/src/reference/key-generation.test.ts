import { X509Certificate } from "node:crypto";
import { mkdtempDisposableSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { encodePem } from "@mobilecoin-ts/crypto";
import { createDevelopmentReportSigner } from "@mobilecoin-ts/fog";
import { expect, test } from "vitest";
import { fogOf } from "./key-generation.ts";

test("--fog-authority-root uses the root of a chain, and rejects a chain without one", async () => {
  using directory = mkdtempDisposableSync(join(tmpdir(), "key-generation-"));
  const fogAuthorityRoot = join(directory.path, "chain.pem");
  const read = (chain: readonly Uint8Array[]) => {
    writeFileSync(fogAuthorityRoot, chain.map((der) => encodePem("CERTIFICATE", der)).join(""));
    const options = { fogReportUrl: "fog://fog.example", fogReportId: "", seed: new Uint8Array(32) };
    return fogOf({ ...options, fogAuthorityRoot })?.authoritySpki;
  };
  const { chain } = await createDevelopmentReportSigner(new Date());
  const root = new X509Certificate(chain.at(-1)!).publicKey.export({ type: "spki", format: "der" });

  expect(read(chain)).toEqual(new Uint8Array(root));
  expect(() => read(chain.slice(0, 1))).toThrow(/self-signed root/);
});
