/**
 * A form never rejects a submission silently. Its fields derive their errors from their current text, so an error
 * disappears with its cause. Leave the submit button enabled until an error is visible: a disabled one also ignores Enter.
 */
import { type ComponentChildren, createContext } from "preact";
import { useContext, useEffect, useRef, useState } from "preact/hooks";
import { focusUnlessTyping } from "../focus.ts";

const Submissions = createContext(0);

/** Returns how often the user has tried to submit the enclosing `Form`. Outside a form, it returns 0. */
export function useSubmissions(): number {
  return useContext(Submissions);
}

export interface FormProps {
  readonly class?: string;
  /** Called on each submission, unless a field with `ifEmpty` is empty or a date field holds an invalid date. */
  readonly onSubmit: () => void;
  readonly children: ComponentChildren;
}

/** Renders a form that reveals its fields' errors when it is submitted, and focuses the first invalid field. */
export function Form({ onSubmit, children, ...attributes }: FormProps) {
  const [submissions, setSubmissions] = useState(0);
  const form = useRef<HTMLFormElement>(null);
  // The fields render their errors after the form does, so a layout effect would be too early.
  useEffect(() => {
    if (submissions > 0) focusUnlessTyping(form.current?.querySelector<HTMLElement>("[aria-invalid=true]"));
  }, [submissions]);
  return (
    <form
      {...attributes}
      ref={form}
      // The browser's own messages vanish after a moment, and ignore the app's language.
      noValidate
      onSubmit={(event) => {
        event.preventDefault();
        setSubmissions(submissions + 1);
        if (![...event.currentTarget.querySelectorAll("input")].some(isUnfinished)) onSubmit();
      }}
    >
      <Submissions value={submissions}>{children}</Submissions>
    </form>
  );
}

function isUnfinished({ validity, required, value, autocomplete }: HTMLInputElement): boolean {
  return validity.badInput || (required && isEmpty(value, autocomplete));
}

/** Returns whether a field's text counts as empty. Spaces count as text only in a password. */
export function isEmpty(value: string, autocomplete = ""): boolean {
  return (autocomplete.endsWith("-password") ? value : value.trim()) === "";
}
