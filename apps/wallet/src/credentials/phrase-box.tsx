import { Button, Verbatim } from "@mobilecoin-ts/ui";
import { useId, useRef } from "preact/hooks";
import { messages } from "./messages.ts";
import {
  applyInput,
  commitDraft,
  completions,
  editWord,
  hasSeveralWords,
  isUnknown,
  type PhraseEntry,
  putWord,
  stepBack,
} from "./phrase-entry.ts";
import "./phrase.css";

export interface PhraseBoxProps {
  readonly entry: PhraseEntry;
  readonly onChange: (entry: PhraseEntry) => void;
  /** Called with input of several words, in any common format. */
  readonly onWords: (text: string) => void;
  /** The mnemonic word list. Empty until it has loaded. */
  readonly list: readonly string[];
}

/** Renders the input for the next word, with suggestions. */
export function PhraseBox({ entry, onChange, onWords, list }: PhraseBoxProps) {
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const suggested = completions(entry.draft, list);
  const enterWords = (text: string, draft: string) => {
    onChange({ ...entry, draft });
    onWords(text);
  };
  return (
    <div class="phrase-box">
      <div class="field">
        <label class="field-label" for={id}>
          {messages.wordLabel(entry.at + 1)}
        </label>
        <div class="field-box">
          <input
            ref={input}
            id={id}
            class="field-input"
            value={entry.draft}
            autocomplete="off"
            autocapitalize="none"
            autocorrect="off"
            spellcheck={false}
            enterkeyhint="next"
            onInput={({ currentTarget: { value } }) =>
              hasSeveralWords(value) ? enterWords(value, "") : onChange(applyInput(entry, value, list))
            }
            // The input would remove the line breaks that separate a phrase from its title and labels.
            onPaste={(event) => {
              const text = event.clipboardData?.getData("text") ?? "";
              if (!hasSeveralWords(text)) return;
              event.preventDefault();
              const { selectionStart, selectionEnd } = event.currentTarget;
              enterWords(text, selectionStart === selectionEnd ? entry.draft : "");
            }}
            onKeyDown={(event) => {
              if (event.key === "Backspace" && entry.draft === "" && entry.words.length > 0) {
                event.preventDefault();
                onChange(stepBack(entry));
              } else if (event.key === "Enter" && entry.draft !== "") {
                event.preventDefault();
                onChange(commitDraft(entry, list));
              }
            }}
          />
        </div>
      </div>
      {suggested.length === 0 ? (
        <p class="phrase-suggestions quiet small">
          {entry.words.length === 0 ? messages.prefixHint : messages.wordCount(entry.words.length)}
        </p>
      ) : (
        <ul class="phrase-suggestions" aria-label={messages.suggestions}>
          {suggested.map((word) => (
            <li key={word}>
              <Button
                onClick={() => {
                  onChange({ ...putWord(entry, word, list), draft: "" });
                  input.current?.focus();
                }}
              >
                <Verbatim>{word}</Verbatim>
              </Button>
            </li>
          ))}
        </ul>
      )}
    </div>
  );
}

export interface PhraseWordsProps extends Pick<PhraseBoxProps, "entry" | "onChange" | "list"> {
  /** The 1-based position of an invalid word. */
  readonly invalidPosition?: number | undefined;
}

/** Shows the numbered words entered so far. Clicking a word moves it back into the input. */
export function PhraseWords({ entry, onChange, list, invalidPosition }: PhraseWordsProps) {
  if (entry.words.length === 0) return null;
  return (
    <ol class="phrase-words" aria-label={messages.enteredWords}>
      {entry.words.map((word, index) => (
        <li key={index} class="phrase-word">
          <button
            type="button"
            class="phrase-word-button"
            data-wrong={invalidPosition === index + 1 || isUnknown(word, entry, list) || undefined}
            title={messages.editWord}
            aria-current={entry.at === index || undefined}
            onClick={() => onChange(editWord(entry, index, list))}
          >
            <span class="phrase-number">{index + 1}</span>
            <span class="phrase-text" translate={false}>
              {word}
            </span>
          </button>
        </li>
      ))}
    </ol>
  );
}
