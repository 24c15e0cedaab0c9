/** Records and reopens the offline signer's encrypted secrets file. */
import { mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { runCommand } from "./clients.ts";

export const SIGNER_SECRETS_FILE = "signer-secrets.json";
export const SIGNER_ACCOUNT_FILE = "signer-account.json";

const PASSPHRASE = "released signer passphrase";

/** Runs a signer command with the recorded passphrase, and returns the file that it writes. */
async function runSigner(words: readonly string[]): Promise<string> {
  using scratch = mkdtempDisposableSync(join(tmpdir(), "signer-"));
  const passphraseFile = join(scratch.path, "passphrase");
  const output = join(scratch.path, "output.json");
  writeFileSync(passphraseFile, PASSPHRASE);
  await runCommand(["signer", ...words, "--passphrase-file", passphraseFile, "--output", output]);
  return readFileSync(output, "utf8");
}

/** Returns the file that `signer get-account` exports from a release's secrets file. */
export function exportSignerAccount(release: string): Promise<string> {
  return runSigner(["get-account", "-s", join(release, SIGNER_SECRETS_FILE)]);
}

/** Writes a new secrets file and its account's public file into a release's directory. */
export async function recordSignerSecrets(release: string): Promise<void> {
  writeFileSync(join(release, SIGNER_SECRETS_FILE), await runSigner(["create"]));
  writeFileSync(join(release, SIGNER_ACCOUNT_FILE), await exportSignerAccount(release));
}
