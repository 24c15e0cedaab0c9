import { Button, CopyButton, Fold, HoldButton, Verbatim } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { messages } from "./messages.ts";
import { PasswordPrompt } from "./password-prompt.tsx";
import "./forms.css";
import "./phrase.css";

export interface ShowPhraseProps {
  readonly wordCount: number;
  /** Returns the recovery phrase, given the password. See `vault.words`. */
  readonly words: (password: string) => Promise<string>;
  /** Called when the user confirms that they have written the phrase down. */
  readonly onWritten: () => void;
}

/** Shows the recovery phrase after a password check, and hides it when the user leaves the page. */
export function ShowPhrase({ wordCount, words: read, onWritten }: ShowPhraseProps) {
  const [phrase, setPhrase] = useState<string | undefined>();
  if (phrase !== undefined) return <PhraseSheet phrase={phrase} onWritten={onWritten} />;
  return (
    <div class="credentials-form">
      <p>{messages.phraseText(wordCount)}</p>
      <ul class="phrase-tips">
        <li>{messages.phrasePrivate}</li>
        <li>{messages.phrasePaper}</li>
        <li>{messages.phraseNeverShare}</li>
      </ul>
      <PasswordPrompt
        action={messages.continue}
        onSubmit={async (password) => setPhrase(await read(password))}
      />
    </div>
  );
}

export interface PhraseSheetProps {
  readonly phrase: string;
  readonly onWritten: () => void;
  readonly isShown?: boolean;
}

export function PhraseSheet({ phrase, onWritten, isShown: isInitiallyShown = false }: PhraseSheetProps) {
  const [isShown, setShown] = useState(isInitiallyShown);
  const [wasShown, setWasShown] = useState(isInitiallyShown);
  useEffect(() => {
    const hide = () => {
      if (document.visibilityState === "hidden") setShown(false);
    };
    document.addEventListener("visibilitychange", hide);
    return () => document.removeEventListener("visibilitychange", hide);
  }, []);
  const show = () => {
    setShown(true);
    setWasShown(true);
  };
  const parts = phrase.split(" ");
  return (
    <div class="credentials-form">
      {isShown ? (
        <Button full onClick={() => setShown(false)}>
          {messages.hidePhrase}
        </Button>
      ) : (
        <HoldButton onConfirm={show}>{messages.holdToReveal}</HoldButton>
      )}
      {parts.some((part) => /\d/.test(part)) && <p>{messages.legacyPhrase}</p>}
      <ol
        class="phrase-words phrase-words-read"
        aria-label={isShown ? messages.phraseTitle : messages.phraseHidden}
      >
        {parts.map((word, index) => (
          <li key={index} class="phrase-word">
            <span class="phrase-number">{index + 1}</span>
            {isShown ? <Verbatim>{word}</Verbatim> : <span class="phrase-hidden" />}
          </li>
        ))}
      </ol>
      {wasShown && (
        <Button kind={isShown ? "main" : "plain"} full onClick={onWritten}>
          {messages.phraseWritten}
        </Button>
      )}
      {isShown && (
        <Fold title={messages.passwordManager}>
          <p class="quiet">{messages.clipboardWarning}</p>
          <CopyButton text={phrase}>{messages.copyPhrase}</CopyButton>
        </Fold>
      )}
    </div>
  );
}
