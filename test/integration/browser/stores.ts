/** The common store checks, plus those specific to browsers. */
import { indexedDbStore, SdkError, SealedStore } from "@mobilecoin-ts/sdk";
import { storeChecks } from "@mobilecoin-ts/sdk/testing";

/** Runs the checks on an IndexedDB store, and returns the failures with their reasons. */
export async function failedStoreChecks(): Promise<readonly string[]> {
  const failed: string[] = [];
  for (const [index, { name, run }] of [...storeChecks, yieldsToUpgrade].entries()) {
    try {
      await run(() => indexedDbStore(`store-${index}`));
    } catch (error) {
      failed.push(`${name}: ${error}`);
    }
  }
  return failed;
}

/** Stores a state large enough for the browser to put it in a separate file. */
export async function keepState(): Promise<void> {
  await openSealed(() => {}).update("state", "", () => new Uint8Array(400_000));
}

/** Restores the state after that file is lost, and returns the resulting events. */
export async function restoreState(): Promise<readonly string[]> {
  const events: string[] = [];
  const sealed = openSealed(({ kind }) => events.push(`damaged: ${kind}`));
  const state = new TextEncoder().encode("restored");
  await sealed.update("state", "", (current) => current ?? state);
  return [...events, new TextDecoder().decode(await sealed.get("state", ""))];
}

function openSealed(onDamage: (damage: { readonly kind: string }) => void): SealedStore {
  return new SealedStore({ store: indexedDbStore("sealed"), secret: new Uint8Array(32), onDamage });
}

const yieldsToUpgrade = {
  name: "yields to a newer version of the app and requests a reload",
  async run() {
    const store = indexedDbStore("upgraded");
    await store.update("a", () => new Uint8Array(1));
    await new Promise((resolve, reject) => {
      const request = indexedDB.open("upgraded", 2);
      request.onsuccess = resolve;
      request.onerror = request.onblocked = () => reject(new Error("the upgrade is blocked"));
    });
    const code = await store.get("a").catch((error: unknown) => error instanceof SdkError && error.code);
    if (code !== "StoreTooNew") throw new Error(`expected StoreTooNew, got ${code}`);
  },
};
