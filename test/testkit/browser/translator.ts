import type { Frame, Page } from "playwright-core";

/**
 * How a translator puts its text on the page: `replace` swaps a text node for a `font` element, as Chrome does, `wrap`
 * moves the node into that element, and `edit` changes the node in place.
 */
export type TranslatorStyle = "replace" | "wrap" | "edit";

/** The invisible character that the `edit` style appends to each text that it has translated. */
export const TRANSLATED = "\u200b";

/**
 * Imitates a browser's translator, because a real one needs the internet. It honors `translate="no"`, also translates
 * content that appears later, and changes no words. Returns a function that stops it.
 */
export async function startTranslator(
  page: Page | Frame,
  style: TranslatorStyle = "replace",
): Promise<() => Promise<void>> {
  const observer = await page.evaluateHandle(
    ([style, mark]) => {
      const translate = () => {
        const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
        const nodes: Text[] = [];
        for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) nodes.push(node);
        for (const node of nodes) {
          const parent = node.parentElement;
          if (!parent?.translate || parent.closest("font, script, style, textarea, noscript")) continue;
          if (node.data.trim() === "" || node.data.endsWith(mark)) continue;
          if (style === "edit") {
            node.data += mark;
            continue;
          }
          const font = document.createElement("font");
          node.replaceWith(font);
          font.append(style === "wrap" ? node : node.data);
        }
      };
      translate();
      const observer = new MutationObserver(translate);
      observer.observe(document.body, { childList: true, characterData: true, subtree: true });
      return observer;
    },
    [style, TRANSLATED] as const,
  );
  return () => observer.evaluate((running) => running.disconnect());
}

/** Returns each text that the imitated translator has translated, without its mark. */
export function listTranslated(page: Page | Frame): Promise<string[]> {
  return page.evaluate((mark) => {
    const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    const texts: string[] = [];
    for (let node = walker.nextNode(); node instanceof Text; node = walker.nextNode()) {
      if (node.parentElement?.localName === "font" || node.data.endsWith(mark))
        texts.push(node.data.replace(mark, ""));
    }
    return texts;
  }, TRANSLATED);
}
