import type { Locator } from "playwright-core";

/**
 * Replaces a field's text key by key. The keys go to whichever element has the focus, so a page that moves the focus
 * or the selection loses text, as it would for a user.
 */
export async function typeInto(field: Locator, text: string, timeout?: number): Promise<void> {
  await field.clear(timeout === undefined ? {} : { timeout });
  await field.page().keyboard.type(text);
}

/** Replaces a field's text through the browser's clipboard. Use it for addresses, links and other long codes. */
export async function pasteInto(field: Locator, text: string): Promise<void> {
  await field.clear();
  await field.evaluate((element, copied) => {
    const copy = (event: ClipboardEvent) => {
      event.clipboardData?.setData("text/plain", copied);
      event.preventDefault();
    };
    element.ownerDocument.addEventListener("copy", copy, { once: true });
    if (!element.ownerDocument.execCommand("copy")) throw new Error("the browser rejected the copy command");
  }, text);
  await field.page().keyboard.press("ControlOrMeta+V");
}
