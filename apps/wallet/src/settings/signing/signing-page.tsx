import { Button, Page, Section } from "@mobilecoin-ts/ui";
import { useAccount } from "../../session/index.ts";
import { saveFile } from "../../start/save-file.ts";
import { useTask } from "../../start/use-task.ts";
import { AnswerRequest } from "./answer-request.tsx";
import { WatchHere } from "./watch-here.tsx";
import { WatchedAccount } from "./watched-account.tsx";
import { words } from "./words.ts";

/** Renders the offline signing page, where this wallet acts as either the signer or the view-only wallet. */
export function SigningPage() {
  const { isWatched, id } = useAccount();
  return (
    <Page title={words.title} back="/settings">
      <p>{words.lead}</p>
      {isWatched ? (
        <WatchedAccount key={id} />
      ) : (
        <>
          <AnswerRequest key={id} />
          <WatchElsewhere />
        </>
      )}
      <WatchHere />
    </Page>
  );
}

function WatchElsewhere() {
  const { wallet } = useAccount();
  const { isBusy, run } = useTask();
  const save = async () => saveFile(`${words.names.keys}.json`, await wallet.viewKeysFile());
  return (
    <Section title={words.watchElsewhere}>
      <p>{words.watchElsewhereMore}</p>
      <div>
        <Button icon="download" busy={isBusy} onClick={() => void run(save)}>
          {words.saveKeys}
        </Button>
      </div>
    </Section>
  );
}
