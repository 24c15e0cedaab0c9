/** Runs ingest's rotation and restore with the servers that a host knows of. */
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { isOutstanding } from "@mobilecoin-ts/fog-ingest";
import {
  isInUse,
  type Procedure,
  pollUntil,
  replaceKey,
  restoreFog,
  WRITE_BACK_MS,
} from "@mobilecoin-ts/fog-ingest/internal";
import type { IngressKeyRecord } from "@mobilecoin-ts/recovery";
import { firstUnscannedBlock } from "@mobilecoin-ts/recovery/internal";
import { sleep } from "@mobilecoin-ts/runtime";
import { SiteError } from "../error.ts";
import type { KeyKeeper } from "./key-keeper.ts";

/** The time in which another host must start an enclave and copy a key. An enclave may take this long to start. */
const COPY_TIMEOUT_MS = 300_000;

const nameKey = ({ ingressPublicKey }: IngressKeyRecord) => bytesToHex(ingressPublicKey);

/** Returns the number of blocks that a retired key must still scan. */
export function countRemainingBlocks(key: IngressKeyRecord): number {
  return Number(key.publicKeyExpiry + 1n - firstUnscannedBlock(key));
}

/**
 * Publishes a new key and retires the old one, which the keeper then finishes. With `ifOutdated`, it replaces only a key of
 * an earlier release's enclave.
 *
 * @throws SiteError; ProcedureError
 */
export async function rotateSite(
  keeper: KeyKeeper,
  procedure: Procedure,
  { ifOutdated = false }: { readonly ifOutdated?: boolean | undefined },
): Promise<void> {
  const { print } = procedure;
  await keeper.reconcile();
  const findRetiring = () => keeper.records.find((key) => key.retired && isOutstanding(key));
  const findSlot = (key: IngressKeyRecord) => keeper.findSlot(nameKey(key)) ?? 0;
  const [old, interrupted] = keeper.records
    .filter(isInUse)
    .sort((a, b) => Number(a.startBlock - b.startBlock) || findSlot(a) - findSlot(b))
    .map(nameKey);
  if (old === undefined || !keeper.isReady) {
    throw new SiteError(
      "Procedure",
      "this host does not hold the ingress key",
      "see what to do with: mobilecoin fog status",
    );
  }

  const isDue = interrupted !== undefined || keeper.isOutdated(old);
  if (!isDue && ifOutdated) {
    print("The published key belongs to this release's enclave, so no key was created.");
    return;
  }
  if (!isDue && findRetiring() !== undefined) {
    print("A rotation is already in progress, so no further key was created.");
  } else {
    const next = interrupted ?? (await offerKey(keeper, procedure, requireSecondHost));
    await replaceKey(procedure, { oldUris: keeper.listHolders(old), newUris: keeper.listHolders(next) });
    await keeper.reconcile();
  }
  const retiring = findRetiring();
  if (retiring !== undefined) {
    print(
      `Fog keeps scanning with the old key for ${countRemainingBlocks(retiring)} more blocks, and fog status shows the progress.`,
    );
  }
  print(`Back up ${keeper.options.directory} on each host now, because it has the new key.`);
}

/** Resumes on a restored database, with a new key only if no host has the one in use. @throws SiteError; ProcedureError */
export async function restoreSite(
  keeper: KeyKeeper,
  procedure: Procedure,
  options: { readonly unknownKeySince: bigint | undefined; readonly confirm: () => Promise<boolean> },
): Promise<void> {
  const { print, signal } = procedure;
  // The servers write back their key records, and the other hosts announce themselves to the restored database.
  await keeper.reconcile();
  await sleep(2 * WRITE_BACK_MS, signal);
  await keeper.reconcile();

  const outstanding = keeper.records.filter(isOutstanding);
  const held = outstanding.filter((key) => keeper.listHolders(nameKey(key)).length > 0);
  const needsKey = !held.some(isInUse);
  if (needsKey || held.length < outstanding.length) {
    for (const { message } of keeper.problems) print(`Warning: ${message}.`);
    for (const { address } of keeper.hosts.filter(({ isRunning }) => !isRunning)) {
      print(
        `Warning: the host ${address} is not running. If its directory still exists, start it before you continue.`,
      );
    }
  }
  await restoreFog(procedure, {
    ...options,
    survivingUris: held.flatMap((key) => keeper.listHolders(nameKey(key))),
    newUris: needsKey ? keeper.listHolders(await offerKey(keeper, procedure)) : [],
    readNetworkBlockCount: () => keeper.options.readNetworkBlockCount(signal),
  });
  print(
    "Check that every host uses the restored database. Then back up the database and each host's directory.",
  );
}

/** Checks that a new key would get a second copy, unless this is the only host. @throws SiteError */
function requireSecondHost({ hosts }: KeyKeeper): void {
  if (hosts.length === 0 || hosts.some(({ isRunning }) => isRunning)) return;
  throw new SiteError(
    "Procedure",
    `no other host is running (${hosts.map(({ address }) => address).join(", ")}), so a new key would have only one copy`,
    "start one, or remove each host that is permanently gone with mobilecoin fog remove-host ADDRESS, and repeat the command; no key was published",
  );
}

/**
 * Creates a key, and returns it once every running host has a copy.
 *
 * @param checkHosts Runs first and throughout the wait, because a host that has just stopped still counts as running.
 */
async function offerKey(
  keeper: KeyKeeper,
  procedure: Procedure,
  checkHosts?: (keeper: KeyKeeper) => void,
): Promise<string> {
  checkHosts?.(keeper);
  keeper.isOffering = true;
  await keeper.reconcile();
  if (keeper.offer === undefined) throw new TypeError("expected a server with the offered key");
  const key = bytesToHex(keeper.offer.ingressPublicKey);
  const listRunning = () => keeper.hosts.filter(({ isRunning }) => isRunning);
  if (listRunning().length > 0) procedure.print("Waiting for the other hosts to copy the new key.");

  const deadline = performance.now() + COPY_TIMEOUT_MS;
  await pollUntil(procedure, async () => {
    await keeper.reconcile();
    checkHosts?.(keeper);
    let isCopied = true;
    for (const { address, enclave, offeredKey, servers } of listRunning()) {
      const reject = (problem: string, advice: string) =>
        new SiteError(
          "Procedure",
          `the host ${address} ${problem}`,
          `${advice}, and repeat the command; no key was published`,
        );
      if (offeredKey !== undefined) throw reject("is also replacing the key", "wait for its command to end");
      if (enclave !== keeper.options.enclaveIds.ingest)
        throw reject("runs another ingest enclave", "upgrade all hosts");
      if (servers.some((server) => server.key === key)) continue;
      if (performance.now() > deadline)
        throw reject("has not copied the new key", "check it with fog status");
      isCopied = false;
    }
    return isCopied;
  });
  return key;
}
