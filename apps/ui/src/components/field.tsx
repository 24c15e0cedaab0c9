import type { ComponentChildren, Ref } from "preact";
import { useId, useState } from "preact/hooks";
import { messages } from "../messages.ts";
import { isEmpty, useSubmissions } from "./form.tsx";
import { Icon } from "./icon.tsx";
import "./field.css";

interface Common {
  readonly label: string;
  /** Shows the label to screen readers only, for use when the field is self-explanatory. */
  readonly hideLabel?: boolean | undefined;
  readonly value: string;
  /** Called with the new text after each change. */
  readonly onInput: (value: string) => void;
  /** The help text shown while there is no error. */
  readonly hint?: ComponentChildren;
  /** The error message and how to fix it. It replaces the hint. */
  readonly error?: ComponentChildren;
  readonly name?: string | undefined;
  readonly placeholder?: string | undefined;
  /** Whether to mark the field as optional. */
  readonly optional?: boolean | undefined;
  readonly disabled?: boolean | undefined;
  readonly readOnly?: boolean | undefined;
  readonly autoFocus?: boolean | undefined;
  readonly maxLength?: number | undefined;
  /** Set to false for codes, names and recovery phrases. */
  readonly spellcheck?: boolean | undefined;
  readonly autocomplete?: string | undefined;
  readonly onBlur?: (() => void) | undefined;
  readonly onKeyDown?: ((event: KeyboardEvent) => void) | undefined;
  readonly onPaste?: ((event: ClipboardEvent) => void) | undefined;
}

export interface FieldProps extends Common {
  readonly type?: "text" | "password" | "search" | "url" | "email" | "date" | undefined;
  /** Use `decimal` to show a numeric keypad for amounts. */
  readonly inputMode?: "text" | "decimal" | "numeric" | "search" | "url" | undefined;
  /** Makes the field required. This error appears if its `Form` is submitted while the field is empty. */
  readonly ifEmpty?: string | undefined;
  /** A unit or button shown inside the field, after the text. */
  readonly suffix?: ComponentChildren;
  readonly inputRef?: Ref<HTMLInputElement> | undefined;
}

/** Renders a labelled single-line input. */
export function Field(props: FieldProps) {
  const {
    label,
    hideLabel,
    hint,
    error: givenError,
    ifEmpty,
    suffix,
    optional,
    onInput,
    inputRef,
    type = "text",
    ...input
  } = props;
  const id = useId();
  const isMissing = useSubmissions() > 0 && ifEmpty !== undefined && isEmpty(input.value, input.autocomplete);
  // An incomplete or impossible date has an empty value, and typing it causes no input event.
  const [isBadDate, setBadDate] = useState(false);
  const checkDate = ({ currentTarget }: { readonly currentTarget: HTMLInputElement }) =>
    setBadDate(currentTarget.validity.badInput);
  const error = isBadDate ? messages.invalidDate : isMissing ? ifEmpty : givenError;
  return (
    <Frame id={id} label={label} hideLabel={hideLabel} hint={hint} error={error} optional={optional}>
      <div class="field-box">
        <input
          {...input}
          // Preact types each input kind separately, but these props are valid for all of them.
          type={type as "text"}
          {...tied(id, hint, error)}
          ref={inputRef ?? null}
          class="field-input"
          required={ifEmpty !== undefined}
          onFocusOut={checkDate}
          onKeyUp={(event) => (isBadDate || event.key === "Enter") && checkDate(event)}
          onInput={(event) => {
            if (isBadDate) checkDate(event);
            onInput(event.currentTarget.value);
          }}
        />
        {suffix !== undefined && <span class="field-suffix">{suffix}</span>}
      </div>
    </Frame>
  );
}

export interface TextAreaProps extends Common {
  /** The initial number of rows. The field grows with its content. */
  readonly rows?: number | undefined;
  readonly inputRef?: Ref<HTMLTextAreaElement> | undefined;
}

/** Renders a labelled multiline input. */
export function TextArea({
  label,
  hideLabel,
  hint,
  error,
  optional,
  onInput,
  inputRef,
  rows = 3,
  ...input
}: TextAreaProps) {
  const id = useId();
  return (
    <Frame id={id} label={label} hideLabel={hideLabel} hint={hint} error={error} optional={optional}>
      <div class="field-box">
        <textarea
          {...input}
          {...tied(id, hint, error)}
          ref={inputRef ?? null}
          class="field-input field-area"
          translate={input.value === "" ? undefined : false}
          rows={rows}
          style={{ "--rows": rows }}
          onInput={(event) => onInput(event.currentTarget.value)}
        />
      </div>
    </Frame>
  );
}

/** An option of a `Select` or `Choice`. */
export interface Option<Value extends string = string> {
  readonly value: Value;
  readonly label: string;
}

export interface SelectProps<Value extends string> {
  readonly label: string;
  readonly hideLabel?: boolean | undefined;
  readonly value: Value;
  readonly options: readonly Option<Value>[];
  readonly onChange: (value: Value) => void;
  readonly hint?: ComponentChildren;
  readonly error?: ComponentChildren;
  readonly disabled?: boolean | undefined;
}

/** Renders a dropdown. For two to four options, use `Choice` instead. */
export function Select<Value extends string>(props: SelectProps<Value>) {
  const { label, hideLabel, value, options, onChange, hint, error, disabled } = props;
  const id = useId();
  return (
    <Frame id={id} label={label} hideLabel={hideLabel} hint={hint} error={error}>
      <div class="field-box">
        <select
          {...tied(id, hint, error)}
          class="field-input field-select"
          value={value}
          disabled={disabled}
          onChange={({ currentTarget }) => {
            const chosen = options[currentTarget.selectedIndex];
            if (chosen !== undefined) onChange(chosen.value);
          }}
        >
          {options.map((option) => (
            <option key={option.value} value={option.value} selected={option.value === value}>
              {option.label}
            </option>
          ))}
        </select>
        <span class="field-arrow">
          <Icon name="down" size={16} />
        </span>
      </div>
    </Frame>
  );
}

interface FrameProps extends Pick<Common, "label" | "hideLabel" | "hint" | "error" | "optional"> {
  readonly id: string;
  readonly children: ComponentChildren;
}

function Frame({ id, label, hideLabel, hint, error, optional, children }: FrameProps) {
  const wrong = isPresent(error);
  return (
    <div class="field" data-wrong={wrong || undefined}>
      <label class={hideLabel ? "sr-only" : "field-label"} for={id}>
        {label}
        {optional && <span class="field-optional"> ({messages.optional})</span>}
      </label>
      {children}
      <div class="field-error" id={`${id}-error`} aria-live="polite">
        {wrong && error}
      </div>
      {isPresent(hint) && !wrong && (
        <div class="field-hint" id={`${id}-hint`}>
          {hint}
        </div>
      )}
    </div>
  );
}

function isPresent(text: ComponentChildren): boolean {
  return text !== undefined && text !== null && text !== false && text !== "";
}

/** Returns the ARIA attributes that associate an input with its hint or error. */
function tied(id: string, hint: ComponentChildren, error: ComponentChildren) {
  const wrong = isPresent(error);
  return {
    id,
    "aria-invalid": wrong || undefined,
    "aria-describedby": wrong ? `${id}-error` : isPresent(hint) ? `${id}-hint` : undefined,
  };
}
