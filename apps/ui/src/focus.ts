/** Only the user may move the focus or the selection while they type, because the next keys would be lost. */

/** The field that has received text since the user last submitted a form, pressed Enter or clicked. */
let edited: EventTarget | null = null;

function stopTyping(): void {
  edited = null;
}

if (globalThis.document !== undefined) {
  document.addEventListener(
    "input",
    (event) => (edited = event instanceof InputEvent ? event.target : null),
    true,
  );
  document.addEventListener("keydown", ({ key }) => key === "Enter" && stopTyping(), true);
  document.addEventListener("submit", stopTyping, true);
  document.addEventListener("pointerdown", stopTyping, true);
}

/** Focuses an element unless the user is typing, and returns whether it did. Use it in effects instead of `focus`. */
export function focusUnlessTyping(element: HTMLElement | null | undefined, options?: FocusOptions): boolean {
  if (!element || (edited !== null && edited === document.activeElement)) return false;
  element.focus(options);
  return true;
}
