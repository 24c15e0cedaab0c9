import { useRef, useState } from "preact/hooks";

export interface CheckedText<Result> {
  readonly text: string;
  /** The result for the current text, or undefined if it has not been checked. */
  readonly result: Result | undefined;
  /** Replaces the text, and discards its result and any check that is still running. */
  readonly setText: (text: string) => void;
  /** Computes the result for the current text. Throws the errors of `read`. */
  readonly check: (read: (text: string) => Promise<Result | undefined>) => Promise<void>;
}

/** Holds a field's text together with the result of checking it, so that a result never outlives its input. */
export function useCheckedText<Result>(initial?: Result): CheckedText<Result> {
  const [state, setState] = useState({ text: "", result: initial });
  const latest = useRef(state);
  const setText = (text: string) => {
    latest.current = { text, result: undefined };
    setState(latest.current);
  };
  const check: CheckedText<Result>["check"] = async (read) => {
    setText(latest.current.text);
    const checked = latest.current;
    const result = await read(checked.text);
    if (latest.current === checked) setState({ text: checked.text, result });
  };
  return { ...state, setText, check };
}
