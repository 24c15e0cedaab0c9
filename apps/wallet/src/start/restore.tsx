import { Button } from "@mobilecoin-ts/ui";
import { EnterPhrase, type EnterPhraseProps } from "../credentials/enter-phrase.tsx";
import { messages as deviceMessages } from "../ledger-device/messages.ts";
import { messages } from "./messages.ts";
import { StartPage } from "./start-page.tsx";

export interface RestoreProps extends EnterPhraseProps {
  readonly onDevice: () => void;
  readonly onBack: () => void;
}

export function Restore({ onDevice, onBack, ...phrase }: RestoreProps) {
  return (
    <StartPage title={messages.restoreTitle} onBack={onBack}>
      <EnterPhrase {...phrase} />
      <Button kind="quiet" full onClick={onDevice}>
        {deviceMessages.connect}
      </Button>
    </StartPage>
  );
}
