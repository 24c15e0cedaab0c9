// biome-ignore-all lint/performance/useDomNodeTextContent: tests read the text as it is rendered

import type { Driver } from "../browser/driver.ts";
import { waitUntil } from "../time/wait-until.ts";

/** The elements that have each ARIA role in the web apps. */
const ROLES = {
  alert: "[role=alert]",
  button: "button",
  dialog: "dialog",
  heading: "h1, h2",
  link: "a[href]",
  navigation: "nav",
  textbox: "textarea, input:not([type=checkbox], [type=radio], [type=file], [hidden])",
};

/** Selects the visible elements that match a CSS selector and, optionally, whose accessible name matches a pattern. */
export interface Query {
  readonly css: string;
  readonly name?: string;
  /** Restricts the matches to the descendants of another query's matches. */
  readonly within?: Query;
}

/** Selects elements by role, and by their exact accessible name or a pattern for it. */
export function byRole(role: keyof typeof ROLES, name?: string | RegExp): Query {
  const css = ROLES[role];
  if (name === undefined) return { css };
  return { css, name: typeof name === "string" ? `^${literal(name)}$` : name.source };
}

/** Selects the elements that match a CSS selector and contain `text`. */
export function withText(css: string, text: string): Query {
  return { css, name: literal(text) };
}

/** Returns a pattern that matches `text` anywhere in a name. */
export function containing(text: string): RegExp {
  return new RegExp(literal(text));
}

function literal(text: string): string {
  return text.replace(/\s+/g, " ").replace(/[$()*+.?[\\\]^{|}]/g, "\\$&");
}

/** An element's state at the time of a query. */
export interface Found {
  /** The accessible name, which for an input is its label. */
  readonly name: string;
  readonly attributes: Readonly<Record<string, string>>;
  /** Whether a user can operate it: it is neither disabled nor busy, nor behind a modal dialog. */
  readonly isEnabled: boolean;
}

/** This is shorter than a test's timeout, so that the error names the pending action. */
const TIMEOUT_MS = 120_000;
const POLL_MS = 50;
const TARGET = "data-test-target";

/** Finds and operates the elements in a tab in the same way in every engine. Actions wait for their element. */
export class Screen {
  readonly driver: Driver;

  constructor(driver: Driver) {
    this.driver = driver;
  }

  /** Returns the matching elements without waiting. */
  all(query: Query): Promise<Found[]> {
    return this.driver.evaluate(findInPage, query);
  }

  async has(query: Query): Promise<boolean> {
    return (await this.all(query)).length > 0;
  }

  /** Waits for a matching element and returns it. */
  find(query: Query): Promise<Found> {
    return this.until(describe(query), async () => (await this.all(query))[0]);
  }

  /** Waits until one of the queries matches an enabled element, and returns the key of the first that does. */
  first<Key extends string>(queries: Readonly<Record<Key, Query>>): Promise<Key> {
    return this.until(Object.values<Query>(queries).map(describe).join(" or "), async () => {
      for (const key in queries) if ((await this.all(queries[key])).some((one) => one.isEnabled)) return key;
      return undefined;
    });
  }

  async gone(query: Query): Promise<void> {
    await this.until(`${describe(query)} to disappear`, async () => !(await this.has(query)));
  }

  click(query: Query): Promise<void> {
    return this.#act(query, (selector) => this.#press(selector, "click"));
  }

  /** Replaces the text of a field key by key. */
  type(query: Query, text: string): Promise<void> {
    return this.#act(query, (selector) => this.driver.type(selector, text));
  }

  /** Pastes over the text of a field. It bypasses the clipboard, which all devices in a test would share. */
  paste(query: Query, text: string): Promise<void> {
    return this.#act(query, (selector) => this.driver.evaluate(pasteInPage, { selector, text }));
  }

  /** Presses a hold-to-confirm button until the hold completes. */
  hold(query: Query): Promise<void> {
    return this.#act(query, (selector) =>
      this.#press(selector, "pointerdown", () => this.gone({ css: `${selector}[data-held]` })),
    );
  }

  /**
   * Polls until `check` returns a value other than undefined or false. Errors are retried, because the page can
   * re-render or navigate at any time.
   *
   * @throws Error with the page's text if the timeout passes
   */
  async until<T>(what: string, check: () => Promise<T | undefined | false>): Promise<T> {
    let cause: unknown;
    const tolerantCheck = () =>
      check().catch((error: unknown) => {
        cause = error;
        return undefined;
      });
    try {
      return await waitUntil<T>(what, tolerantCheck, { intervalMs: POLL_MS, timeoutMs: TIMEOUT_MS });
    } catch {
      const text = await this.driver.evaluate(
        () => document.body.innerText.replace(/\s*\n\s*/g, " | "),
        null,
      );
      throw new Error(`timed out waiting for ${what}; the page shows: ${text}`, { cause });
    }
  }

  /** Presses an element. Throws if the press had no effect because the layout shifted, so that it can be retried. */
  async #press(selector: string, event: PressEvent, whilePressed?: () => Promise<void>): Promise<void> {
    await this.driver.evaluate(watchPressInPage, { selector, event });
    await this.driver.press(selector, whilePressed);
    // The query fails if the press made the page navigate.
    if (await this.has({ css: "html[data-missed]" }).catch(() => false)) throw new Error("the press missed");
  }

  async #act(query: Query, action: (selector: string) => Promise<void>): Promise<void> {
    await this.until(`an enabled ${describe(query)}`, async () => {
      const found = await this.driver.evaluate(findInPage, { ...query, mark: TARGET });
      if (!found.some(({ isEnabled }) => isEnabled)) return false;
      await action(`[${TARGET}]`);
      return true;
    });
  }
}

function describe({ css, name }: Query): string {
  return name === undefined ? `"${css}"` : `"${css}" named /${name}/`;
}

/** Runs in the page. With `mark`, it moves that attribute to the first enabled match and scrolls it into view. */
function findInPage({ mark, ...query }: Query & { readonly mark?: string }): Found[] {
  const modal = [...document.querySelectorAll("dialog:modal")].at(-1);
  const isEnabled = (element: HTMLElement) =>
    !element.matches(":disabled, [aria-disabled=true]") && (modal?.contains(element) ?? true);
  const nameOf = (element: HTMLElement) => {
    const isField = element instanceof HTMLInputElement || element instanceof HTMLTextAreaElement;
    const name = element.ariaLabel ?? (isField ? element.labels?.[0] : element)?.innerText ?? "";
    return name.replace(/\s+/g, " ").trim();
  };
  const select = ({ css, name = "", within }: Query): HTMLElement[] =>
    (within === undefined ? [document] : select(within))
      .flatMap((parent) => [...parent.querySelectorAll<HTMLElement>(css)])
      .filter((element) => element.checkVisibility() && new RegExp(name).test(nameOf(element)));
  const matches = select(query);
  if (mark !== undefined) {
    document.querySelector(`[${mark}]`)?.removeAttribute(mark);
    const target = matches.find(isEnabled);
    target?.setAttribute(mark, "");
    target?.scrollIntoView({ block: "center", behavior: "instant" });
  }
  return matches.map((element) => ({
    name: nameOf(element),
    attributes: Object.fromEntries([...element.attributes].map(({ name, value }) => [name, value])),
    isEnabled: isEnabled(element),
  }));
}

type PressEvent = "click" | "pointerdown";

/** Marks the document until the element receives `event`, and again if the pointer leaves it during a hold. */
function watchPressInPage({
  selector,
  event,
}: {
  readonly selector: string;
  readonly event: PressEvent;
}): void {
  const element = document.querySelector(selector);
  const setMissed = (isMissed: boolean) => document.documentElement.toggleAttribute("data-missed", isMissed);
  const options = { capture: true, once: true };
  setMissed(true);
  element?.addEventListener(event, () => setMissed(false), options);
  element?.addEventListener(
    "pointerleave",
    () => element.hasAttribute("data-held") && setMissed(true),
    options,
  );
}

function pasteInPage({ selector, text }: { readonly selector: string; readonly text: string }): void {
  const field = document.querySelector<HTMLInputElement>(selector)!;
  field.focus();
  field.select();
  const clipboardData = new DataTransfer();
  clipboardData.setData("text/plain", text);
  // Firefox ignores the `clipboardData` option of the `ClipboardEvent` constructor.
  const event = Object.assign(new Event("paste", { bubbles: true, cancelable: true }), { clipboardData });
  if (field.dispatchEvent(event) && !document.execCommand("insertText", false, text))
    throw new Error("the field rejected the pasted text");
}
