import type { ComponentChildren } from "preact";
import { useLayoutEffect, useRef } from "preact/hooks";
import { focusUnlessTyping } from "../focus.ts";
import { messages } from "../messages.ts";
import { addressOf, takeArrival, wentBackTo } from "../route.ts";
import { Icon } from "./icon.tsx";
import "./page.css";

export interface PageProps {
  /** The page heading and browser tab title. */
  readonly title: string;
  /** Shows the heading to screen readers only, for pages whose content identifies them. */
  readonly hideTitle?: boolean | undefined;
  /** The parent route, such as `/people`. Omit it on top-level pages. */
  readonly back?: string | undefined;
  /** Replaces the back link's own navigation. */
  readonly onBack?: (() => void) | undefined;
  /** One or two quiet buttons shown next to the heading. */
  readonly actions?: ComponentChildren;
  readonly children: ComponentChildren;
  /** Secondary content, shown beside the main column at 1200 px and wider, and below it otherwise. */
  readonly aside?: ComponentChildren;
  /** Whether to use the wider layout for tables. */
  readonly wide?: boolean | undefined;
}

/** The app's name, taken from the initial document title. */
const appName = globalThis.document?.title ?? "";

/** Renders a page with a heading, a back link and a main column. The heading receives focus after navigation. */
export function Page({ title, hideTitle, back, onBack, actions, children, aside, wide }: PageProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useLayoutEffect(() => {
    document.title = title === appName ? title : `${title} · ${appName}`;
  }, [title]);
  useLayoutEffect(() => {
    const arrival = takeArrival();
    if (arrival === undefined) return;
    const focused = document.activeElement;
    // Focusing and scrolling force a layout, so do both in the frame that lays out the page anyway.
    requestAnimationFrame(() => {
      // Do not steal focus from a field that has taken it in the meantime.
      if (document.activeElement === focused) focusUnlessTyping(heading.current, { preventScroll: true });
      scrollBackTo(arrival.scrolled);
    });
  });
  return (
    <main class={`page${wide ? " page-wide" : ""}${aside === undefined ? "" : " page-with-aside"}`}>
      <div class="page-main">
        {back !== undefined && (
          <a
            class="page-back"
            href={addressOf(back)}
            onClick={(event) => {
              if (!isUnmodifiedClick(event)) return;
              if (onBack !== undefined || wentBackTo(back)) event.preventDefault();
              onBack?.();
            }}
          >
            <Icon name="back" />
            {messages.back}
          </a>
        )}
        <header class={hideTitle && actions === undefined ? "sr-only" : "page-head"}>
          <h1 ref={heading} tabIndex={-1} class={hideTitle ? "sr-only" : undefined}>
            {title}
          </h1>
          {actions !== undefined && <div class="page-actions">{actions}</div>}
        </header>
        <div class="page-body">{children}</div>
      </div>
      {aside !== undefined && <div class="page-aside">{aside}</div>}
    </main>
  );
}

/** Returns whether a click has none of the modifier keys that open a new tab or window. */
function isUnmodifiedClick({ ctrlKey, metaKey, shiftKey }: MouseEvent): boolean {
  return !ctrlKey && !metaKey && !shiftKey;
}

/** Restores the scroll position, retrying for several frames while a long page finishes rendering. */
function scrollBackTo(top: number, frames = 20): void {
  scrollTo(0, top);
  if (scrollY < top - 1 && frames > 0) requestAnimationFrame(() => scrollBackTo(top, frames - 1));
}
