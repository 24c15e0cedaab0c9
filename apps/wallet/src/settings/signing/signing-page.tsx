import { Button, Notice, Page, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { saveFile } from "../../browser/save-file.ts";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { UnavailablePage } from "../../ledger-device/unavailable-page.tsx";
import { useAccount } from "../../session/index.ts";
import { AddViewOnly } from "./add-view-only.tsx";
import { messages } from "./messages.ts";
import { SignRequest } from "./sign-request.tsx";
import { ViewOnlyAccount } from "./view-only-account.tsx";

/** Renders the offline signing page, where this wallet acts as either the signer or the view-only wallet. */
export function SigningPage() {
  const { isWatched, isLedgerDevice, id } = useAccount();
  if (isLedgerDevice) return <UnavailablePage title={messages.title} back="/settings" />;
  return (
    <Page title={messages.title} back="/settings">
      <p>{messages.intro}</p>
      {isWatched ? (
        <ViewOnlyAccount key={id} />
      ) : (
        <>
          <SignRequest key={id} />
          <ExportViewKey />
        </>
      )}
      <AddViewOnly />
    </Page>
  );
}

function ExportViewKey() {
  const { wallet } = useAccount();
  const [isConfirming, setConfirming] = useState(false);
  const save = async () => saveFile("view-key.json", await wallet.viewKeysFile());
  return (
    <Section title={messages.exportKeys}>
      <p>{messages.exportKeysText}</p>
      <Notice tone="warning" title={messages.oldGiftsTitle}>
        {messages.oldGiftsText}
      </Notice>
      <div>
        <Button icon="download" onClick={() => setConfirming(true)}>
          {messages.downloadKeys}
        </Button>
      </div>
      {isConfirming && (
        <ConfirmPassword
          reason={messages.exportKeysReason}
          onConfirm={save}
          onClose={() => setConfirming(false)}
        />
      )}
    </Section>
  );
}
