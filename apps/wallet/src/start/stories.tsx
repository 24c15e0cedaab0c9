import { messages as credentialMessages } from "../credentials/messages.ts";
import { PhraseQuiz, QuizDone } from "../credentials/phrase-quiz.tsx";
import { PhraseSheet, ShowPhrase } from "../credentials/show-phrase.tsx";
import { sampleSession } from "../session/testing/sample-session.ts";
import { VaultError } from "../vault/error.ts";
import type { PhraseMistake, PhraseReading } from "../vault/vault.ts";
import { ForgotPassword } from "./forgot-password.tsx";
import { messages } from "./messages.ts";
import { Restore } from "./restore.tsx";
import { ChoosePassword, Failed, NoAccount, OpenBackup } from "./start.tsx";
import { StartPage } from "./start-page.tsx";
import { StorageWarning } from "./storage-warning.tsx";
import { Unlock } from "./unlock.tsx";
import { Welcome } from "./welcome.tsx";

const PHRASE =
  "adapt blouse cruise dinner fabric glimpse hollow inspire jungle kidney lumber mystery noodle orchard pumpkin quarter rhythm sausage thunder umbrella velvet whisper yellow zebra";
const WORDS = PHRASE.split(" ");
const LIST = [...WORDS, "able", "about", "above", "abroad", "window", "winter"].toSorted();

const noop = () => undefined;
const never = () => new Promise<never>(() => {});
const account = { id: "a1", name: "My account", createdAt: Date.UTC(2026, 11, 20), wordCount: 24 };

function restoreStory(phrase: readonly string[], mistake?: PhraseMistake) {
  const reading: PhraseReading =
    mistake === undefined
      ? { isValid: true, words: phrase, ...(phrase.length === 16 && { isRootEntropy: true }) }
      : { isValid: false, words: phrase, mistake };
  return (
    <Restore
      onDevice={noop}
      vault={{ wordList: async () => LIST, readPhrase: async () => reading }}
      initial={phrase}
      onPhrase={never}
      onBackup={noop}
      onBack={noop}
    />
  );
}

const clearedVault = (isOpen: boolean) => sampleSession({ vault: { isStorageCleared: true, isOpen } }).vault;

export const stories = {
  "start/welcome": () => <Welcome onCreate={never} onRestore={noop} onDevice={noop} />,
  "start/request-welcome": () => (
    <Welcome
      hasRequest
      returnUrl={new URL("https://pay.shop.example")}
      onCreate={never}
      onRestore={noop}
      onDevice={noop}
    />
  ),
  "start/offer-welcome": () => <Welcome hasOffer onCreate={never} onRestore={noop} onDevice={noop} />,
  "start/offer-unlock": () => <Unlock hasOffer onUnlock={never} onForgot={noop} />,
  "start/request-unlock": () => <Unlock hasRequest onUnlock={never} onForgot={noop} />,
  "start/unlock": () => <Unlock onUnlock={never} onForgot={noop} />,
  "start/unlock-passkey": () => <Unlock onUnlock={never} onPasskey={never} onForgot={noop} />,
  "start/unlock-storage-cleared": () => (
    <>
      <StorageWarning vault={clearedVault(false)} />
      <Unlock onUnlock={never} onForgot={noop} />
    </>
  ),
  "start/storage-cleared": () => <StorageWarning vault={clearedVault(true)} hasSession />,
  "start/forgot-password": () => <ForgotPassword vault={{ backup: never }} onRestore={noop} onBack={noop} />,
  "start/restore-empty": () => (
    <Restore
      onDevice={noop}
      vault={{ wordList: async () => LIST, readPhrase: never }}
      onPhrase={never}
      onBackup={noop}
      onBack={noop}
    />
  ),
  "start/restore-valid": () => restoreStory(WORDS),
  "start/restore-short": () => restoreStory(WORDS.slice(0, 12)),
  "start/restore-digits": () => restoreStory(Array(16).fill("face")),
  "start/restore-unknown-word": () =>
    restoreStory(WORDS.with(6, "inspier"), { type: "unknownWord", position: 7, near: ["inspire"] }),
  "start/restore-missing-word": () => restoreStory(WORDS.slice(0, 23), { type: "length", count: 23 }),
  "start/restore-checksum": () =>
    restoreStory(WORDS, { type: "checksum", swapped: [7], mistaken: [{ position: 22, near: "winter" }] }),
  "start/new-password": () => <ChoosePassword onSubmit={never} onBack={noop} />,
  "start/backup": () => (
    <OpenBackup name="mobilecoin-wallet-2026-12-20.backup" onSubmit={never} onBack={noop} />
  ),
  "start/no-account": () => <NoAccount onNew={never} onRestore={noop} />,
  "start/no-storage": () => (
    <Failed error={new VaultError("StorageUnavailable", "")} onRetry={noop} onRestore={noop} />
  ),
  "start/damaged": () => <Failed error={new VaultError("Damaged", "")} onRetry={noop} onRestore={noop} />,
  "start/phrase-password": () => (
    <StartPage title={credentialMessages.phraseTitle}>
      <ShowPhrase wordCount={24} words={never} onWritten={noop} />
    </StartPage>
  ),
  "start/phrase-hidden": () => (
    <StartPage title={credentialMessages.phraseTitle}>
      <PhraseSheet phrase={PHRASE} onWritten={noop} />
    </StartPage>
  ),
  "start/phrase-shown": () => (
    <StartPage title={credentialMessages.phraseTitle}>
      <PhraseSheet phrase={PHRASE} isShown onWritten={noop} />
    </StartPage>
  ),
  "start/phrase-digits": () => (
    <StartPage title={credentialMessages.phraseTitle}>
      <PhraseSheet phrase={Array(16).fill("0f3c").join(" ")} isShown onWritten={noop} />
    </StartPage>
  ),
  "start/quiz": () => (
    <StartPage title={messages.quizTitle}>
      <PhraseQuiz account={account} positions={[4, 13, 22]} check={never} onDone={noop} onLost={noop} />
    </StartPage>
  ),
  "start/quiz-done": () => (
    <StartPage title={messages.quizTitle}>
      <QuizDone account={account} onDone={noop} />
    </StartPage>
  ),
};
