import { useEffect, useState } from "preact/hooks";
import { BackupButton } from "../credentials/backup-button.tsx";
import { openVault, type Vault } from "../vault/index.ts";
import { messages } from "./messages.ts";

/** Offers the encrypted backup of a wallet that exists at an address where it cannot be unlocked. */
export function RescueBackup() {
  const [vault, setVault] = useState<Vault>();
  useEffect(() => {
    openVault()
      .then(async (opened) => (await opened.exists()) && setVault(opened))
      // If the vault cannot start here, it was never created here either.
      .catch(() => {});
  }, []);
  if (vault === undefined) return null;
  return (
    <div class="stack stack-close">
      <p>{messages.rescueBackup}</p>
      <BackupButton vault={vault} />
    </div>
  );
}
