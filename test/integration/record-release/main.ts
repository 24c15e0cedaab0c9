/** Records the fixtures of a release. See ../releases/README.md. */
import { execFileSync } from "node:child_process";
import { globSync, mkdirSync, mkdtempDisposableSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { zstdCompressSync } from "node:zlib";
import { measureBundles, SIZES_FILE } from "../../testkit/package/bundle-sizes.ts";
import { buildPackages } from "../../testkit/package/installed-package.ts";
import { CHAT_DRAFTS_FILE, recordChatDrafts } from "./chat-drafts.ts";
import { FOG_BACKUP_FILE, recordFogHost } from "./fog-host.ts";
import { recordFogManifests } from "./fog-manifests.ts";
import { FOUND_OUTPUTS_FILE, recordFoundOutputs } from "./found-outputs.ts";
import { GIFTS_FILE, recordGifts } from "./gifts.ts";
import { recordInterfaces } from "./interfaces.ts";
import { KEYLESS_CALLS_FILE, recordKeylessCalls } from "./keyless-calls.ts";
import { recordVectors, VECTORS_FILE } from "./ledger-vectors.ts";
import { recordNetworkData } from "./network-data.ts";
import { PROGRAMS_FILE, recordPrograms } from "./programs.ts";
import { recordSignerSecrets } from "./signer-secrets.ts";
import { recordSpendChecks, SPEND_CHECKS_FILE } from "./spend-checks.ts";
import {
  recordUnreportedPayments,
  UNREPORTED_ARCHIVE,
  UNREPORTED_EXPECTED,
  UNREPORTED_SERVICE,
} from "./unreported-payments.ts";
import { recordWalletData } from "./wallet-data.ts";

const [release, ...selected] = process.argv.slice(2);
const PARTS = {
  vectors: writeVectors,
  network: writeNetworkData,
  wallets: writeWalletData,
  checks: writeSpendChecks,
  fog: writeFogHost,
  manifests: recordFogManifests,
  found: writeFoundOutputs,
  unreported: writeUnreportedPayments,
  drafts: writeChatDrafts,
  keyless: writeKeylessCalls,
  gifts: writeGifts,
  signer: recordSignerSecrets,
  sizes: writeSizes,
  programs: writePrograms,
  interfaces: writeInterfaces,
};
if (release === undefined || !selected.every((name) => name in PARTS)) {
  console.error(`usage: main.ts DIRECTORY [${Object.keys(PARTS).join("] [")}]`);
  process.exit(2);
}

using scratch = mkdtempDisposableSync(join(tmpdir(), "release-"));
mkdirSync(release, { recursive: true });
for (const [name, write] of Object.entries(PARTS)) {
  if (selected.length > 0 && !selected.includes(name)) continue;
  await write(release);
  console.log(`recorded ${name}`);
}

async function writeVectors(target: string): Promise<void> {
  writeFileSync(join(target, VECTORS_FILE), `${JSON.stringify(await recordVectors(), null, 1)}\n`);
}

async function writeNetworkData(target: string): Promise<void> {
  await recordNetworkData(scratch.path);
  writeArchive(join(target, "devnet-data.tar.zst"), ["data"]);
  writeArchive(join(target, "reader-data.tar.zst"), ["ledger", "watcher-db"]);
}

async function writeWalletData(target: string): Promise<void> {
  await recordWalletData(scratch.path, target);
  const service = ["service", "service.backup", "service.sql", "verified"];
  const names = [
    "expected.json",
    "net",
    "fileStore",
    "lmdbStore",
    "journal",
    "stopped",
    "saved",
    "ordered",
    "cancelling",
    "verifiedWallet",
    "payout",
    ...service,
  ];
  writeArchive(join(target, "wallet-data.tar.zst"), names);
}

async function writeSpendChecks(target: string): Promise<void> {
  writeCompressedJson(join(target, SPEND_CHECKS_FILE), await recordSpendChecks());
}

async function writeFoundOutputs(target: string): Promise<void> {
  writeCompressedJson(join(target, FOUND_OUTPUTS_FILE), await recordFoundOutputs());
}

async function writeUnreportedPayments(target: string): Promise<void> {
  await recordUnreportedPayments(scratch.path);
  writeArchive(join(target, `${UNREPORTED_ARCHIVE}.zst`), [UNREPORTED_SERVICE, UNREPORTED_EXPECTED]);
}

async function writeChatDrafts(target: string): Promise<void> {
  writeCompressedJson(join(target, CHAT_DRAFTS_FILE), await recordChatDrafts());
}

async function writeKeylessCalls(target: string): Promise<void> {
  writeCompressedJson(join(target, KEYLESS_CALLS_FILE), await recordKeylessCalls());
}

async function writeGifts(target: string): Promise<void> {
  writeCompressedJson(join(target, GIFTS_FILE), await recordGifts());
}

async function writePrograms(target: string): Promise<void> {
  writeCompressedJson(join(target, PROGRAMS_FILE), recordPrograms());
}

async function writeInterfaces(target: string): Promise<void> {
  for (const [name, content] of Object.entries(await recordInterfaces()))
    writeFileSync(join(target, name), `${content}\n`);
}

async function writeFogHost(target: string): Promise<void> {
  await recordFogHost(scratch.path);
  writeArchive(join(target, "fog-host.tar.zst"), [
    "chain",
    "fog",
    FOG_BACKUP_FILE,
    "fog.sql",
    "fog-expected.json",
  ]);
}

async function writeSizes(target: string): Promise<void> {
  const sizes = await measureBundles(await buildPackages());
  writeFileSync(join(target, SIZES_FILE), `${JSON.stringify(sizes, null, 1)}\n`);
}

function writeCompressedJson(file: string, value: object): void {
  writeFileSync(file, zstdCompressSync(JSON.stringify(value)));
}

function writeArchive(file: string, names: readonly string[]): void {
  // A devnet rewrites these files at each start.
  for (const path of globSync(join(scratch.path, "*/nodes/*/network.toml")))
    writeFileSync(path, readFileSync(path, "utf8").replaceAll(scratch.path, ""));

  const anonymous = ["--owner=0", "--group=0", "--numeric-owner"];
  const input = execFileSync("tar", ["-cf", "-", ...anonymous, ...names], {
    cwd: scratch.path,
    maxBuffer: 2 ** 30,
  });
  for (const path of [scratch.path, join(import.meta.dirname, "../../..")]) {
    if (input.includes(path))
      throw new Error(
        `${file} would contain the local path ${path}; record a URL or a relative path instead`,
      );
  }

  // The long window deduplicates PostgreSQL's template databases.
  execFileSync("zstd", ["-19", "--long=26", "--quiet", "--force", "-o", file], { input });
}
