import { Button, Notice, Page, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { saveFile } from "../../browser/save-file.ts";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { UnavailablePage } from "../../ledger-device/unavailable-page.tsx";
import { useAccount } from "../../session/index.ts";
import { AddViewOnly } from "./add-view-only.tsx";
import { messages } from "./messages.ts";
import { reportsOldGift } from "./old-gifts.ts";
import { SignRequest } from "./sign-request.tsx";
import { ViewOnlyAccount } from "./view-only-account.tsx";

const FILE_NAME = "view-key.json";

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
          <ExportViewKey key={`export ${id}`} />
        </>
      )}
      <AddViewOnly />
    </Page>
  );
}

function ExportViewKey() {
  const { wallet } = useAccount();
  const [isConfirming, setConfirming] = useState(false);
  const [riskyFile, setRiskyFile] = useState<string>();
  const exportFile = async () => {
    const file = await wallet.viewKeysFile();
    if (reportsOldGift(file)) setRiskyFile(file);
    else saveFile(FILE_NAME, file);
  };
  return (
    <Section title={messages.exportKeys}>
      <p>{messages.exportKeysText}</p>
      {riskyFile === undefined ? (
        <>
          <Notice tone="warning" title={messages.oldGiftsTitle}>
            {messages.oldGiftsText}
          </Notice>
          <div>
            <Button icon="download" onClick={() => setConfirming(true)}>
              {messages.downloadKeys}
            </Button>
          </div>
        </>
      ) : (
        <OldGiftNotice onDownload={() => saveFile(FILE_NAME, riskyFile)} />
      )}
      {isConfirming && (
        <ConfirmPassword
          reason={messages.exportKeysReason}
          onConfirm={exportFile}
          onClose={() => setConfirming(false)}
        />
      )}
    </Section>
  );
}

/** Warns that the account has a gift whose link makes the view key enough to spend its funds. */
export function OldGiftNotice({ onDownload }: { readonly onDownload: () => void }) {
  return (
    <Notice
      tone="failed"
      title={messages.oldGiftFoundTitle}
      action={
        <Button kind="danger" onClick={onDownload}>
          {messages.downloadAnyway}
        </Button>
      }
    >
      {messages.oldGiftFoundText}
    </Notice>
  );
}
