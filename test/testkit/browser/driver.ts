/** The operations on one browser tab that the tests need from every engine. Clicks and keys are trusted events. */
export interface Driver {
  goto(url: string): Promise<void>;
  reload(): Promise<void>;
  /** Runs a self-contained function in the page. Its argument and result must be JSON values. */
  evaluate<Arg, Result>(script: (arg: Arg) => Result | Promise<Result>, arg: Arg): Promise<Result>;
  /** Presses the mouse button on an element, and releases it when `whilePressed` resolves. */
  press(selector: string, whilePressed?: () => Promise<unknown>): Promise<void>;
  /** Replaces the text of an input key by key. */
  type(selector: string, text: string): Promise<void>;
}

/** A running browser. */
export interface Engine extends AsyncDisposable {
  /** Opens a tab with its own storage, to represent another device. */
  newDevice(): Promise<Driver>;
}

/** The window size of a desktop device. */
export const WINDOW = { width: 1280, height: 900 };

/** Returns the source code of a call to `script`. */
export function callOf<Arg>(script: (arg: Arg) => unknown, arg: Arg): string {
  return `(${script})(${JSON.stringify(arg)})`;
}
