import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  exportSignerAccount,
  SIGNER_ACCOUNT_FILE,
  SIGNER_SECRETS_FILE,
} from "../record-release/signer-secrets.ts";
import { describeReleases } from "./released.ts";

describeReleases(
  "signer secrets",
  (released) => {
    test("open with their passphrase, and hold the same account", async () => {
      const recorded = JSON.parse(readFileSync(join(released, SIGNER_ACCOUNT_FILE), "utf8"));
      expect(JSON.parse(await exportSignerAccount(released))).toEqual(recorded);
    });
  },
  SIGNER_SECRETS_FILE,
);
