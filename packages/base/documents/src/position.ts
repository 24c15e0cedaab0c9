export interface LineAndColumn {
  readonly line: number;
  readonly column: number;
}

const LINE_FEED = 0x0a;
const CARRIAGE_RETURN = 0x0d;

/** Returns the line and column of the character at `index`. Both start at 1. */
export function positionAt(text: string, index: number): LineAndColumn {
  let line = 1;
  let column = 1;
  // Count without copying the text, because it may be a request body of many megabytes.
  for (let at = 0; at < Math.min(index, text.length); at++) {
    const code = text.codePointAt(at) ?? 0;
    if (code > 0xffff) at++;
    if (code === LINE_FEED && text.charCodeAt(at - 1) === CARRIAGE_RETURN) continue;
    if (code === LINE_FEED || code === CARRIAGE_RETURN) {
      line++;
      column = 1;
    } else column++;
  }
  return { line, column };
}
