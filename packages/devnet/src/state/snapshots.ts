/**
 * A snapshot is a copy of a stopped network's state files. It exists once its manifest does, and the manifest is written
 * last. A revert records its snapshot before it changes anything, and can be repeated, so the next start completes an
 * interrupted one. If only the calling command is interrupted, the network still finishes the snapshot or the revert. A
 * snapshot's name appears only inside its manifest, never in a path.
 */
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync } from "node:fs";
import { copyFile, stat } from "node:fs/promises";
import { join } from "node:path";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { systemRandom } from "@mobilecoin-ts/curve";
import { pathExists, writeFileAtomicallySync } from "@mobilecoin-ts/runtime/files";
import { blockVersion } from "@mobilecoin-ts/transaction";
import { DevnetError } from "../error.ts";
import { readNetworkPlan, storeNetworkPlan } from "../plan/network-file.ts";
import type { NetworkPlan } from "../plan/plan-types.ts";
import {
  isStatePath,
  listSnapshotFolders,
  removeSnapshots,
  removeState,
  STATE_DIRECTORIES,
  snapshotManifestFile,
  snapshotsFolder,
} from "./remove-network.ts";
import { isReverting, revertIdFile, revertJournalFile } from "./revert-record.ts";

const TOKENS = "tokens.json";
const MAX_NAME_LENGTH = 200;

/** The files that describe running processes instead of state. */
const LOCK_FILE = /(?:^lock\.mdb|\.lock)$/;

interface Snapshot {
  readonly directory: string;
  readonly name: string;
  /** A number that increases with every snapshot. If two snapshots have the same name, the newer one counts. */
  readonly sequence: number;
  readonly blockVersion: number;
}

/** Returns the form of a name that is stored and compared. @throws DevnetError `InvalidSnapshotName` */
export function parseSnapshotName(name: string): string {
  const isValid =
    name.trim() !== "" && name.length <= MAX_NAME_LENGTH && !/[\p{Cc}\p{Bidi_Control}]/u.test(name);
  if (isValid) return name.normalize("NFC");
  throw new DevnetError(
    "InvalidSnapshotName",
    `invalid snapshot name: expected 1 to ${MAX_NAME_LENGTH} characters, not only spaces, and no control characters`,
  );
}

/** Returns the snapshot with this name. @throws DevnetError `InvalidSnapshotName` or `NoSnapshot` */
export function findSnapshot(dataDir: string, text: string): Snapshot {
  const name = parseSnapshotName(text);
  const snapshots = listSnapshots(dataDir);
  const found = snapshots.findLast((snapshot) => snapshot.name === name);
  if (found !== undefined) return found;
  const names = [...new Set(snapshots.map((snapshot) => JSON.stringify(snapshot.name)))];
  const advice =
    names.length === 0
      ? "create one with: mobilecoin devnet snapshot"
      : `expected one of: ${names.join(", ")}`;
  throw new DevnetError("NoSnapshot", `there is no snapshot named ${JSON.stringify(name)}; ${advice}`);
}

/** Saves the state of a stopped network, and then deletes any earlier snapshot with the same name. */
export async function saveSnapshot({ dataDir, blockVersion }: NetworkPlan, name: string): Promise<void> {
  const earlier = listSnapshots(dataDir);
  const directory = join(snapshotsFolder(dataDir), `snapshot-${createId()}`);
  let kept = earlier;
  try {
    mkdirSync(directory, { recursive: true, mode: 0o700 });
    await copyState(dataDir, directory);
    const manifest = { name, sequence: (earlier.at(-1)?.sequence ?? 0) + 1, blockVersion };
    writeFileAtomicallySync(snapshotManifestFile(directory), JSON.stringify(manifest));
    kept = [...earlier.filter((snapshot) => snapshot.name !== name), { ...manifest, directory }];
  } finally {
    // This also deletes the incomplete copies that failures and kills have left behind.
    removeSnapshots(
      dataDir,
      kept.map((snapshot) => snapshot.directory),
    );
  }
}

/** Commits a stopped network to a revert. `restoreSnapshot` performs it. */
export function beginRevert(dataDir: string, { name }: Snapshot): void {
  writeFileAtomicallySync(revertJournalFile(dataDir), JSON.stringify(name));
}

/** Restores the snapshot of a revert that has begun, if there is one. Call `finishRevert` afterwards. */
export async function restoreSnapshot(dataDir: string): Promise<void> {
  if (!isReverting(dataDir)) return;
  const snapshot = findSnapshot(
    dataDir,
    String(JSON.parse(readFileSync(revertJournalFile(dataDir), "utf8"))),
  );
  removeState(dataDir);
  await copyState(snapshot.directory, dataDir);
  const plan = readNetworkPlan(dataDir);
  storeNetworkPlan({ ...plan, blockVersion: blockVersion(snapshot.blockVersion) }, plan.nodes);
  writeFileAtomicallySync(revertIdFile(dataDir), createId());
}

/** Marks the restored state as complete, which lets wallets open the ledgers. */
export function finishRevert(dataDir: string): void {
  rmSync(revertJournalFile(dataDir), { force: true });
}

async function copyState(from: string, to: string): Promise<void> {
  for (const name of STATE_DIRECTORIES) await copyDirectory(from, to, name);
  writeFileAtomicallySync(join(to, TOKENS), readFileSync(join(from, TOKENS)));
}

/** Copies the state files under a relative path. Empty directories are copied too, because Fog's database needs them. */
async function copyDirectory(from: string, to: string, directory: string): Promise<void> {
  if (!pathExists(join(from, directory))) return;
  const { mode } = await stat(join(from, directory));
  mkdirSync(join(to, directory), { recursive: true, mode });
  for (const name of readdirSync(join(from, directory))) {
    const path = `${directory}/${name}`;
    const entry = LOCK_FILE.test(name) ? undefined : statSync(join(from, path), { throwIfNoEntry: false });
    if (entry === undefined) continue;
    if (entry.isDirectory()) await copyDirectory(from, to, path);
    else if (isStatePath(path)) await copyFile(join(from, path), join(to, path));
  }
}

/** Returns the complete snapshots, oldest first. */
function listSnapshots(dataDir: string): Snapshot[] {
  return listSnapshotFolders(dataDir)
    .filter((directory) => pathExists(snapshotManifestFile(directory)))
    .map(readManifest)
    .sort((a, b) => a.sequence - b.sequence);
}

function readManifest(directory: string): Snapshot {
  let cause: unknown;
  try {
    const { name, sequence, blockVersion } = JSON.parse(
      readFileSync(snapshotManifestFile(directory), "utf8"),
    );
    if (typeof name === "string" && Number.isInteger(sequence) && Number.isInteger(blockVersion))
      return { directory, name, sequence, blockVersion };
  } catch (error) {
    cause = error;
  }
  throw new DevnetError(
    "FolderUnusable",
    `the snapshot in ${directory} is damaged; delete that directory`,
    cause,
  );
}

function createId(): string {
  return bytesToHex(systemRandom(16));
}
