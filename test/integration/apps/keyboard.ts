import type { Page } from "playwright-core";
import { byRole, type Screen } from "../../testkit/apps/screen.ts";
import { pasteInto } from "../../testkit/browser/typing.ts";

/** An upper bound on the number of tab stops on a page. */
const MAX_TAB_STOPS = 80;

/** Simulates a keyboard-only user who navigates by the accessible name of the focused element. */
export class Keyboard {
  readonly #page: Page;
  readonly #screen: Screen;

  constructor(page: Page, screen: Screen) {
    this.#page = page;
    this.#screen = screen;
  }

  /** Waits for an enabled element with this name, and presses Tab until it has focus. */
  async goTo(name: string): Promise<void> {
    await this.#screen.first({
      button: byRole("button", name),
      link: byRole("link", name),
      field: byRole("textbox", name),
    });
    const stops: string[] = [];
    while (stops.length < MAX_TAB_STOPS) {
      const focused = await this.#focused();
      if (focused === name) return;
      stops.push(focused);
      await this.#page.keyboard.press("Tab");
    }
    throw new Error(`Tab never reached "${name}"; it visited ${[...new Set(stops)].join(", ")}`);
  }

  async type(name: string, text: string): Promise<void> {
    await this.goTo(name);
    await this.#page.keyboard.type(text);
  }

  async paste(name: string, text: string): Promise<void> {
    await this.goTo(name);
    await pasteInto(this.#page.locator(":focus"), text);
  }

  async press(name: string): Promise<void> {
    await this.goTo(name);
    await this.#page.keyboard.press("Enter");
  }

  /** Holds Enter until the button disappears. */
  async hold(name: string): Promise<void> {
    await this.goTo(name);
    await this.#page.keyboard.down("Enter");
    await this.#screen.gone(byRole("button", name));
    await this.#page.keyboard.up("Enter");
  }

  /** Returns the focused element's accessible name, which for an input is its label. */
  #focused(): Promise<string> {
    return this.#page.evaluate(() => {
      const element = document.activeElement;
      if (!(element instanceof HTMLElement) || element === document.body) return "";
      const label = element instanceof HTMLInputElement ? element.labels?.[0]?.textContent : undefined;
      return (element.ariaLabel ?? label ?? element.textContent ?? "").replace(/\s+/g, " ").trim();
    });
  }
}
