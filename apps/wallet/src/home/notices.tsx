import { amount, Button, LinkButton, Notice, relativeTime, Sheet } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { type AccountView, tokenOf, useAccount, useSession } from "../session/index.ts";
import { momentOf, signedAmount } from "./entry-facts.ts";
import { words } from "./words.ts";
import "./notices.css";

/** Shows a reminder until the user has verified their written copy of the recovery phrase. */
export function PhraseReminder() {
  if (useAccount().provenAt !== undefined) return null;
  return (
    <Notice
      tone="lagging"
      title={words.phraseTitle}
      action={<LinkButton to="/settings/phrase">{words.phraseDo}</LinkButton>}
    >
      {words.phraseWhat}
    </Notice>
  );
}

/** Warns about payments made elsewhere with the same recovery phrase, whether by the user or by a thief. */
export function PaidElsewhere({ view: { madeElsewhere } }: { readonly view: AccountView }) {
  const { network } = useSession();
  const { acceptElsewhere } = useAccount();
  const isStolen = useSignal(false);
  const [last] = madeElsewhere;
  if (last === undefined) return null;
  const moment = momentOf(last);
  const paid = amount(-signedAmount(last), tokenOf(network, last.tokenId));
  return (
    <>
      <Notice
        tone="failed"
        title={words.elsewhereTitle}
        action={
          <div class="button-row">
            <Button onClick={() => void acceptElsewhere()}>{words.elsewhereMine}</Button>
            <Button
              onClick={() => {
                isStolen.value = true;
              }}
            >
              {words.elsewhereNot}
            </Button>
          </div>
        }
      >
        {words.elsewhereWhat(paid, moment === undefined ? words.lately : relativeTime(moment))}{" "}
        {madeElsewhere.length > 1 && words.elsewhereMore(madeElsewhere.length - 1)} {words.elsewhereMeans}
      </Notice>
      <StolenPhrase
        open={isStolen.value}
        onClose={() => {
          isStolen.value = false;
        }}
      />
    </>
  );
}

export interface StolenPhraseProps {
  readonly open: boolean;
  readonly onClose: () => void;
}

/** Explains what to do if someone else has the recovery phrase. */
export function StolenPhrase({ open, onClose }: StolenPhraseProps) {
  return (
    <Sheet
      open={open}
      onClose={onClose}
      title={words.stolenTitle}
      actions={
        <LinkButton kind="main" full to="/settings/accounts/add">
          {words.addAccount}
        </LinkButton>
      }
    >
      <div class="stack">
        <p>{words.stolenWhat}</p>
        <ol class="stolen-steps">
          {words.stolenSteps.map((step) => (
            <li key={step}>{step}</li>
          ))}
        </ol>
      </div>
    </Sheet>
  );
}
