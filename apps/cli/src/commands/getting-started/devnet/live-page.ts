import type { Writable } from "node:stream";
import { escapeLine } from "../../../terminal/escape-controls.ts";

const ESCAPE = "\u001b[";

/** The subset of a terminal stream that a live page needs. */
export type Screen = Writable & { readonly columns?: number; readonly rows?: number };

/** A block of lines at the bottom of a terminal that is redrawn in place. Earlier output is preserved. */
export class LivePage {
  readonly #screen: Screen;
  #height = 0;

  constructor(screen: Screen) {
    this.#screen = screen;
  }

  /**
   * Replaces the displayed lines. The new lines are truncated to fit the screen, because lines that wrap or scroll
   * cannot be redrawn.
   */
  show(lines: readonly string[]): void {
    const { columns = 80, rows = 24 } = this.#screen;
    const visibleLines = lines.slice(0, rows - 1).map((line) => escapeLine(line).slice(0, columns - 1));
    const up = this.#height === 0 ? "" : `${ESCAPE}${this.#height}A`;
    // Use a single write to avoid flicker.
    this.#screen.write(`${up}\r${ESCAPE}J${visibleLines.map((line) => `${line}\n`).join("")}`);
    this.#height = visibleLines.length;
  }
}
