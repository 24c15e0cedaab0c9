import { SdkError } from "../../error.ts";
import type { AccountKeys } from "../../signing/account-keys.ts";
import { KeyEvidence, type KeyState } from "./key-evidence.ts";
import type { LedgerReader } from "./ledger-reader.ts";

/**
 * Returns a key's state from the account's synced outputs, without using the network. `open` only means that they contain
 * no evidence. A dedicated lock whose terms are unknown is `contested`.
 */
export function readSyncedKey(
  account: AccountKeys,
  ledger: LedgerReader,
  key: string,
): Promise<KeyState | "contested"> {
  const { owned, isRemote } = ledger;
  const findOwn = (publicKey: Uint8Array) => ledger.findOwn(publicKey);
  const rejectLookup = () => Promise.reject(new Error("reading a synced key must not use the network"));
  const notStored = new SdkError("UnknownOutput", "the wallet has stored only the public key of this lock");
  return KeyEvidence.readState(
    account,
    {
      owned,
      isRemote,
      findOwn,
      locate: findOwn,
      findLockTerms: async (publicKey) => (await owned.load([publicKey])).history.findLock(publicKey)?.terms,
      contentsOf: async (blockIndex) => async (publicKey) => {
        const output = (await owned.load([publicKey])).received(publicKey);
        return output?.blockIndex === blockIndex ? output.txOut : undefined;
      },
      inconsistent: () => notStored,
      spentIn: rejectLookup,
      minimumFee: rejectLookup,
    },
    key,
  ).catch((error: unknown) => {
    if (error !== notStored) throw error;
    return "contested" as const;
  });
}
