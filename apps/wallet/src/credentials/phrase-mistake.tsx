import { Button, Notice, Verbatim } from "@mobilecoin-ts/ui";
import type { PhraseMistake } from "../vault/vault.ts";
import { messages } from "./messages.ts";
import { FULL_LENGTH } from "./phrase-entry.ts";

export interface MistakeNoticeProps {
  readonly mistake: PhraseMistake;
  readonly phrase: readonly string[];
  /** Called with the correction that the user selects. */
  readonly onCorrect: (phrase: readonly string[]) => void;
}

/** Explains what is wrong with a phrase and suggests corrections. */
export function MistakeNotice({ mistake, phrase, onCorrect }: MistakeNoticeProps) {
  const replace = (position: number, word: string) => (
    <Button key={`${position} ${word}`} onClick={() => onCorrect(phrase.with(position - 1, word))}>
      <Verbatim within={(value) => messages.useWord(position, value)}>{word}</Verbatim>
    </Button>
  );
  if (mistake.type === "length") {
    return (
      <Notice tone="failed" title={messages.wrongLength(mistake.count)}>
        {messages.wrongLengthAdvice}
      </Notice>
    );
  }
  if (mistake.type === "rootEntropy") {
    return (
      <Notice tone="failed" title={messages.invalidRootEntropy}>
        {messages.invalidRootEntropyAdvice(mistake.count)}
      </Notice>
    );
  }
  if (mistake.type === "checksum" && phrase.length < FULL_LENGTH) {
    return (
      <Notice tone="failed" title={messages.wrongChecksum}>
        {messages.partialPhraseAdvice}
      </Notice>
    );
  }
  const corrections =
    mistake.type === "unknownWord"
      ? mistake.near.map((word) => replace(mistake.position, word))
      : [
          ...mistake.swapped.map((position) => (
            <Button key={position} onClick={() => onCorrect(swapped(phrase, position))}>
              {messages.swapWords(position)}
            </Button>
          )),
          ...mistake.mistaken.map(({ position, near }) => replace(position, near)),
        ];
  const title =
    mistake.type === "unknownWord" ? (
      <Verbatim within={(word) => messages.unknownWord(mistake.position, word)}>
        {phrase[mistake.position - 1]}
      </Verbatim>
    ) : (
      messages.wrongChecksum
    );
  return (
    <Notice
      tone="failed"
      title={title}
      action={
        corrections.length > 0 && (
          <>
            <p>{messages.corrections}</p>
            <div class="phrase-corrections">{corrections}</div>
          </>
        )
      }
    >
      {mistake.type === "unknownWord" ? messages.unknownWordAdvice : messages.wrongChecksumAdvice}
    </Notice>
  );
}

/** Swaps two adjacent words. `position` is the 1-based position of the first. */
function swapped(phrase: readonly string[], position: number): readonly string[] {
  return phrase.with(position - 1, phrase[position] ?? "").with(position, phrase[position - 1] ?? "");
}
