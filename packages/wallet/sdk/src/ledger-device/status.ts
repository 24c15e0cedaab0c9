/** The progress of a call to a Ledger device. Every call that reaches the front of the queue ends with `idle`. */
export type LedgerStatus =
  | { readonly kind: "connecting" }
  /** The device shows "Sync Wallet?", as it does after the app opens or locks. The signer waits for 60 seconds. */
  | { readonly kind: "approveSync" }
  /** The device is computing key image `current` (counting from 1) of `total`. */
  | { readonly kind: "keyImages"; readonly current: number; readonly total: number }
  /** The device shows the transaction. The signer waits for 5 minutes. */
  | {
      readonly kind: "approveTransaction";
      /** The hex-encoded hash that the device shows if it cannot show recipients and amounts (blind signing). */
      readonly blindHash: string | undefined;
      /**
       * The recipients whose Fog service the app does not know. The device shows each `address` as `shownAs`, which has
       * the same keys but no Fog details.
       */
      readonly alteredAddresses: readonly { readonly address: string; readonly shownAs: string }[];
      /**
       * Set if the transaction has only change to show, as a merge does. The device then shows the largest change output
       * as "Receive" with this address, which is the account's main address.
       */
      readonly changeShownAs?: string | undefined;
    }
  /** The device is signing ring `current` (counting from 1) of `total`. */
  | { readonly kind: "signing"; readonly current: number; readonly total: number }
  | { readonly kind: "idle" };
