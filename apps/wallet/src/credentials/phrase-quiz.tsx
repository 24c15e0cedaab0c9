import { Button, date, Field, Form, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useTask } from "../errors/use-task.ts";
import type { VaultAccount } from "../vault/vault.ts";
import { messages } from "./messages.ts";
import { quizDueAt, quizPositions } from "./quiz-plan.ts";
import "./forms.css";

export interface PhraseQuizProps {
  readonly account: VaultAccount;
  /** Verifies the answers. See `vault.checkWords`. */
  readonly check: (answers: ReadonlyMap<number, string>) => Promise<boolean>;
  readonly onDone: () => void;
  /** Called if the user has lost their copy of the phrase, in order to show it again. */
  readonly onLost: () => void;
  /** Whether another step follows, so that correct answers call `onDone` immediately. */
  readonly hasNextStep?: boolean;
  readonly positions?: readonly number[];
}

/** Asks for three words, so that a lost recovery phrase is noticed while the funds are still accessible. */
export function PhraseQuiz({
  account,
  check,
  onDone,
  onLost,
  hasNextStep,
  positions: fixedPositions,
}: PhraseQuizProps) {
  const [positions] = useState(fixedPositions ?? quizPositions(account.wordCount));
  const [answers, setAnswers] = useState<ReadonlyMap<number, string>>(new Map());
  const [result, setResult] = useState<boolean | undefined>();
  const { isBusy, run, error, clearError } = useTask();
  if (result) return <QuizDone account={account} onDone={onDone} />;
  const verify = async () => {
    const isCorrect = await check(answers);
    if (isCorrect && hasNextStep) onDone();
    else setResult(isCorrect);
  };
  const labelOf = account.wordCount === 16 ? messages.groupLabel : messages.wordLabel;
  return (
    <Form class="credentials-form" onSubmit={() => void run(verify)}>
      <p>{messages.quizText}</p>
      {positions.map((position) => (
        <Field
          key={position}
          label={labelOf(position)}
          value={answers.get(position) ?? ""}
          onInput={(word) => {
            setAnswers(new Map(answers).set(position, word));
            setResult(undefined);
            clearError();
          }}
          ifEmpty={messages.quizMissing}
          spellcheck={false}
          autocomplete="off"
        />
      ))}
      {(error !== undefined || result === false) && (
        <Notice tone="failed" title={error ?? messages.quizWrong} />
      )}
      <Button type="submit" kind="main" full busy={isBusy}>
        {messages.verify}
      </Button>
      <Button kind="quiet" full onClick={onLost}>
        {messages.phraseLost}
      </Button>
    </Form>
  );
}

export interface QuizDoneProps {
  readonly account: VaultAccount;
  readonly onDone: () => void;
}

export function QuizDone({ account, onDone }: QuizDoneProps) {
  const next = quizDueAt({ ...account, provenAt: Date.now() });
  return (
    <div class="credentials-form">
      <Notice tone="good" title={messages.quizDone}>
        {messages.quizDoneText(date(next))}
      </Notice>
      <Button kind="main" full onClick={onDone}>
        {messages.done}
      </Button>
    </div>
  );
}
