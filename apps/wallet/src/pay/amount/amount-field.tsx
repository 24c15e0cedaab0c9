import type { Token } from "@mobilecoin-ts/sdk/worker";
import { Button, language, useSubmissions } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useEffect, useId, useRef, useState } from "preact/hooks";
import { describeProblem } from "./amount-entry.ts";
import { toAsciiDigits } from "./digits.ts";
import { messages } from "./messages.ts";
import { readAmount } from "./read-amount.ts";
import "./amount-field.css";

export interface AmountFieldProps {
  readonly typed: string;
  readonly onInput: (typed: string) => void;
  readonly token: Token;
  /** The available tokens. A selector appears if there is more than one. */
  readonly tokens?: readonly Token[];
  readonly onToken?: (id: bigint) => void;
  readonly label?: string | undefined;
  /** A validation error for an amount that parsed successfully. */
  readonly error?: string | undefined;
  readonly hint?: ComponentChildren;
  /** A secondary button shown at the end of the field. */
  readonly action?: ComponentChildren;
  /** A line below the field for the amount in another currency. */
  readonly conversion?: ComponentChildren;
  /** Whether this is the page's main field, which receives the initial focus. */
  readonly isFirst?: boolean | undefined;
  readonly isReadOnly?: boolean | undefined;
  /** Whether the form can be submitted without an amount. */
  readonly isOptional?: boolean | undefined;
}

/** Renders a large amount input with its token. Parse errors appear as the user types. */
export function AmountField(props: AmountFieldProps) {
  const {
    typed,
    onInput,
    token,
    tokens = [],
    onToken,
    label = messages.amount,
    hint,
    action,
    isFirst,
  } = props;
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  useEffect(() => {
    // Take focus after the heading, so that screen readers announce the page first.
    // The user may already be typing in another field by the time that this runs.
    if (isFirst && !document.activeElement?.matches("input, textarea")) input.current?.focus();
  }, []);
  const read = readAmount(typed, token, language.value);
  const submissions = useSubmissions();
  // The number of submissions at the last keystroke. The user is typing until they leave the field or submit its form.
  const [typingAt, setTypingAt] = useState<number>();
  const isTyping = typingAt === submissions;
  // Text such as "0." is the start of a valid amount, so it is not an error while the user is typing.
  const isIncomplete = isTyping && /^0*[.,\u066b]?0*$/.test(toAsciiDigits(typed));
  const isMissing = submissions > 0 && !props.isOptional && "problem" in read && read.problem === "empty";
  const error =
    (isIncomplete ? undefined : describeProblem(read, token)) ??
    props.error ??
    (isMissing && !isTyping ? messages.problems.nothing : undefined);
  return (
    <div class="amount" data-wrong={error !== undefined || undefined}>
      <label class="field-label" for={id}>
        {label}
      </label>
      <div class="amount-box">
        <input
          ref={input}
          id={id}
          class="amount-input"
          type="text"
          inputMode="decimal"
          autocomplete="off"
          placeholder="0"
          value={typed}
          readOnly={props.isReadOnly}
          style={{ "--length": Math.max(1, typed.length) }}
          aria-invalid={error !== undefined || undefined}
          aria-describedby={`${id}-below`}
          onBlur={() => setTypingAt(undefined)}
          onInput={({ currentTarget }) => {
            setTypingAt(submissions);
            onInput(currentTarget.value);
          }}
        />
        {tokens.length > 1 && !props.isReadOnly ? (
          <select
            class="amount-unit"
            aria-label={messages.token}
            onChange={({ currentTarget }) => onToken?.(tokens[currentTarget.selectedIndex]?.id ?? token.id)}
          >
            {tokens.map(({ id: tokenId, symbol }) => (
              <option key={tokenId} selected={tokenId === token.id} translate={false}>
                {symbol}
              </option>
            ))}
          </select>
        ) : (
          <span class="amount-unit" translate={false}>
            {token.symbol}
          </span>
        )}
      </div>
      <div class="amount-below">
        <div id={`${id}-below`}>
          <div class="field-error" aria-live="polite">
            {error}
          </div>
          {error === undefined && <span class="amount-hint">{hint}</span>}
        </div>
        {action}
      </div>
      {props.conversion && <div class="amount-below amount-conversion">{props.conversion}</div>}
    </div>
  );
}

interface AmountActionProps {
  readonly label?: string;
  readonly disabled?: boolean;
  readonly onClick: () => void;
}

/** Renders the button at the end of an amount field, which is Max by default. */
export function AmountAction({ label = messages.max, ...button }: AmountActionProps) {
  return (
    <Button kind="quiet" {...button}>
      <span class="amount-action">{label}</span>
    </Button>
  );
}
