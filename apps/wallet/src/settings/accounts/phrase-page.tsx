import { go, Page, route } from "@mobilecoin-ts/ui";
import { PhraseQuiz } from "../../credentials/phrase-quiz.tsx";
import { ShowPhrase } from "../../credentials/show-phrase.tsx";
import { accountPath, phrasePath, verifyPath } from "../../navigation/account-paths.ts";
import { useSession } from "../../session/index.ts";
import type { VaultAccount } from "../../vault/vault.ts";
import { messages } from "./messages.ts";
import { NoPhraseNotice } from "./phrase-state.tsx";

/**
 * Returns the account named in the route, or else the current account. If that was removed and no other has opened yet,
 * returns the first account, because showing a phrase does not need an open wallet.
 */
function useNamedAccount(): VaultAccount {
  const { accounts, account } = useSession();
  const id = route.value.parts[2];
  const find = (wanted: string | undefined) => accounts.value.find((known) => known.id === wanted);
  return find(id) ?? find(account.value.id) ?? accounts.value[0] ?? account.value;
}

/** Renders `#/settings/phrase`, which shows the recovery phrase and then asks for some of its words. */
export function PhrasePage() {
  const { vault } = useSession();
  const account = useNamedAccount();
  const { id, name, wordCount } = account;
  return (
    <Page title={messages.phrase} back={accountPath(id)}>
      <div class="settings-narrow">
        <p class="quiet">{messages.accountLabel(name)}</p>
        {account.isWatched ? (
          <NoPhraseNotice account={account} />
        ) : (
          <ShowPhrase
            key={id}
            wordCount={wordCount}
            words={(password) => vault.words(id, password)}
            onWritten={() => go(verifyPath(id), { replace: true })}
          />
        )}
      </div>
    </Page>
  );
}

/** Renders `#/settings/drill`, which checks that the user still has the recovery phrase. */
export function VerifyPhrasePage() {
  const { vault, refreshAccounts } = useSession();
  const account = useNamedAccount();
  const leave = async () => {
    await refreshAccounts();
    go(accountPath(account.id), { replace: true });
  };
  return (
    <Page title={messages.verifyPhrase} back={accountPath(account.id)}>
      <div class="settings-narrow">
        <p class="quiet">{messages.accountLabel(account.name)}</p>
        {account.isWatched ? (
          <NoPhraseNotice account={account} />
        ) : (
          <PhraseQuiz
            key={account.id}
            account={account}
            check={(answers) => vault.checkWords(account.id, answers)}
            onDone={() => void leave()}
            onLost={() => go(phrasePath(account.id), { replace: true })}
          />
        )}
      </div>
    </Page>
  );
}
