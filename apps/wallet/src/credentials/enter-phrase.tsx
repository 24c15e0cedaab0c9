import { Button, Notice } from "@mobilecoin-ts/ui";
import { useEffect, useRef, useState } from "preact/hooks";
import { readTextFile } from "../browser/read-text-file.ts";
import { explainError } from "../errors/explain-error.ts";
import { explainFileError } from "../errors/explain-file-error.ts";
import { useTask } from "../errors/use-task.ts";
import type { PhraseMistake, Vault } from "../vault/vault.ts";
import { messages } from "./messages.ts";
import { OtherWallets } from "./other-wallets.tsx";
import { PhraseBox, PhraseWords } from "./phrase-box.tsx";
import { FULL_LENGTH, mayBeIncomplete, type PhraseEntry } from "./phrase-entry.ts";
import { PhraseInput } from "./phrase-input.ts";
import { MistakeNotice } from "./phrase-mistake.tsx";
import "./forms.css";

export interface EnterPhraseProps {
  readonly vault: Pick<Vault, "wordList" | "readPhrase">;
  /** Called with a valid phrase. If it rejects, the error is displayed. */
  readonly onPhrase: (phrase: string) => Promise<unknown>;
  /** Called with a vault backup. Other files are parsed as phrases. */
  readonly onBackup: (name: string, file: Uint8Array) => void;
  /** Holds the words while the user visits another step. */
  readonly input?: PhraseInput | undefined;
  readonly initial?: readonly string[];
}

const BACKUP = "mobilecoin wallet backup";
/** The maximum file size, in bytes. No backup is larger. */
const MAX_FILE_LENGTH = 64 * 1024 * 1024;

/** Accepts a typed or pasted recovery phrase, or a selected or dropped file. */
export function EnterPhrase({ vault, onPhrase, onBackup, initial, ...props }: EnterPhraseProps) {
  const [list, setList] = useState<readonly string[]>([]);
  const [input] = useState(() => props.input ?? new PhraseInput(vault));
  const { entry, reading, failure } = input.state.value;
  const [isTooLarge, setTooLarge] = useState(false);
  const { isBusy, run, error: taskError } = useTask(explainFileError);
  const error = failure === undefined ? taskError : explainError(failure);

  const change = (next: PhraseEntry) => void input.change(next);
  const submit = async () => {
    const next = await input.finish(list);
    if (next?.isValid && !mayBeIncomplete(next)) await onPhrase(next.words.join(" "));
  };
  const readFile = async (file: File | undefined) => {
    if (file === undefined) return;
    setTooLarge(file.size > MAX_FILE_LENGTH);
    if (file.size > MAX_FILE_LENGTH) return;
    const isBackup = (await file.slice(0, BACKUP.length).text()) === BACKUP;
    if (isBackup) onBackup(file.name, new Uint8Array(await file.arrayBuffer()));
    else await input.replace(await readTextFile(file));
  };
  useEffect(() => {
    // The list only provides suggestions, so the form works without it.
    vault.wordList().then(setList, () => {});
    if (initial !== undefined) void input.replace(initial.join(" "));
  }, []);

  const mistake: PhraseMistake | undefined = reading?.isValid === false ? reading.mistake : undefined;
  const isShort = mayBeIncomplete(reading);
  const isFull = entry.at === FULL_LENGTH && entry.words.length === FULL_LENGTH;
  const isEmpty = entry.words.length === 0 && entry.draft === "";
  return (
    <form
      class="credentials-form"
      onSubmit={(event) => {
        event.preventDefault();
        void run(submit);
      }}
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => {
        event.preventDefault();
        void run(() => readFile(event.dataTransfer?.files[0]));
      }}
    >
      {isEmpty && <p class="quiet">{messages.restoreText}</p>}
      <div class="phrase-state" aria-live="polite">
        {isShort && (
          <Notice
            tone="warning"
            title={messages.shortPhrase(entry.words.length)}
            action={
              <Button
                busy={isBusy}
                disabled={entry.draft !== ""}
                onClick={() => void run(() => onPhrase(entry.words.join(" ")))}
              >
                {messages.useShortPhrase(entry.words.length)}
              </Button>
            }
          >
            {messages.shortPhraseAdvice}
          </Notice>
        )}
        {reading?.isValid &&
          !isShort &&
          (reading.isRootEntropy ? (
            <Notice tone="warning" title={messages.rootEntropy}>
              {messages.rootEntropyAdvice}
            </Notice>
          ) : (
            <Notice tone="good" title={messages.phraseValid} />
          ))}
        {mistake !== undefined && (
          <MistakeNotice
            mistake={mistake}
            phrase={entry.words}
            onCorrect={(phrase) => void input.replace(phrase.join(" "))}
          />
        )}
        {isEmpty && isTooLarge && <Notice tone="failed" title={messages.fileTooLarge} />}
        {error !== undefined && <Notice tone="failed" title={error} />}
      </div>
      {!isFull && (isShort || !reading?.isValid) && (
        <PhraseBox
          entry={entry}
          list={list}
          onChange={change}
          onWords={(text) => void input.insert(text, list)}
        />
      )}
      <PhraseWords
        entry={entry}
        // A group of root entropy digits can consist entirely of letters.
        list={reading?.isValid ? [] : list}
        onChange={change}
        invalidPosition={mistake?.type === "unknownWord" ? mistake.position : undefined}
      />
      {!isEmpty && !isShort && (
        <Button type="submit" kind="main" full busy={isBusy} disabled={mistake !== undefined}>
          {messages.continue}
        </Button>
      )}
      {isEmpty && <FileButton onFile={(file) => void run(() => readFile(file))} />}
      {isEmpty && <OtherWallets />}
    </form>
  );
}

function FileButton({ onFile }: { readonly onFile: (file: File | undefined) => void }) {
  const picker = useRef<HTMLInputElement>(null);
  return (
    <div class="credentials-other">
      <Button full onClick={() => picker.current?.click()}>
        {messages.chooseFile}
      </Button>
      <input
        ref={picker}
        type="file"
        hidden
        onChange={({ currentTarget }) => {
          onFile(currentTarget.files?.[0]);
          // Reset the input so that the same file can be selected again.
          currentTarget.value = "";
        }}
      />
      <p class="quiet small credentials-drop">{messages.dropFile}</p>
    </div>
  );
}
