import { Icon, useCloseOnBack } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { Logo } from "./logo.tsx";
import { messages } from "./messages.ts";
import "./start.css";

export interface StartPageProps {
  readonly title: string;
  /** Whether to show the logo, as the entry pages do. */
  readonly hasLogo?: boolean;
  readonly onBack?: (() => void) | undefined;
  readonly children: ComponentChildren;
  /** Footer content, shown in the secondary text color. */
  readonly foot?: ComponentChildren;
}

/** Renders a narrow, single-column page for use before unlocking. Its heading takes focus on mount. */
export function StartPage({ title, hasLogo = false, onBack, children, foot }: StartPageProps) {
  const heading = useRef<HTMLHeadingElement>(null);
  useCloseOnBack(onBack);
  // Focus after painting, because doing so earlier would force a synchronous layout.
  useEffect(() => {
    // Do not steal focus from a field.
    if (document.activeElement === document.body) heading.current?.focus({ preventScroll: true });
  }, [title]);
  return (
    <main class="start">
      <div class="start-column">
        <header class="start-head">
          {onBack !== undefined && (
            <button type="button" class="page-back" onClick={onBack}>
              <Icon name="back" />
              {messages.back}
            </button>
          )}
          {hasLogo && <Logo />}
          <h1 ref={heading} tabIndex={-1}>
            {title}
          </h1>
        </header>
        {children}
      </div>
      {foot !== undefined && <footer class="start-foot">{foot}</footer>}
    </main>
  );
}
