import type { ComponentChildren } from "preact";
import type { IconName } from "../icon-paths.ts";
import { messages } from "../messages.ts";
import { addressOf } from "../route.ts";
import { Icon } from "./icon.tsx";
import "./button.css";

/**
 * A button style: `main` is the screen's primary action, `quiet` has no border, and `danger` is destructive or reveals
 * secrets.
 */
export type ButtonKind = "main" | "plain" | "quiet" | "danger";

interface Appearance {
  readonly children?: ComponentChildren;
  readonly kind?: ButtonKind | undefined;
  readonly icon?: IconName | undefined;
  /** Whether the button fills the width of its container. */
  readonly full?: boolean | undefined;
  /** The accessible name, for buttons whose text is missing or insufficient. */
  readonly label?: string | undefined;
}

export interface ButtonProps extends Appearance {
  /** Set to `submit` to submit the enclosing form. */
  readonly type?: "button" | "submit" | undefined;
  readonly onClick?: ((event: MouseEvent) => void) | undefined;
  /** Whether the action is in progress. A busy button shows a loading state and ignores clicks. */
  readonly busy?: boolean | undefined;
  readonly disabled?: boolean | undefined;
}

/** Renders an action button. Use `LinkButton` for navigation and `HoldButton` for irreversible actions. */
export function Button({ type = "button", onClick, busy = false, disabled, ...appearance }: ButtonProps) {
  return (
    <button
      type={type}
      class={classOf(appearance)}
      disabled={disabled}
      aria-disabled={busy || undefined}
      aria-busy={busy || undefined}
      aria-label={appearance.label}
      title={appearance.children === undefined ? appearance.label : undefined}
      onClick={(event) => {
        // Setting `disabled` instead would make the button lose focus.
        if (busy) event.preventDefault();
        else onClick?.(event);
      }}
    >
      {contentOf(appearance)}
      {busy && <span class="sr-only">{messages.loading}</span>}
    </button>
  );
}

export interface LinkButtonProps extends Appearance {
  /** An app route such as `/pay`, or any URL. */
  readonly to: string;
  /** Downloads the target with this file name. */
  readonly download?: string | undefined;
}

/** Renders a link styled as a button. */
export function LinkButton({ to, download, ...appearance }: LinkButtonProps) {
  return (
    <a
      class={classOf(appearance)}
      href={addressOf(to)}
      download={download}
      rel="noreferrer"
      aria-label={appearance.label}
    >
      {contentOf(appearance)}
    </a>
  );
}

function classOf({ kind = "plain", full = false, children }: Appearance): string {
  const shape = children === undefined ? " button-round" : "";
  return `button button-${kind}${full ? " button-full" : ""}${shape}`;
}

function contentOf({ icon, children }: Appearance) {
  return (
    <>
      {icon !== undefined && <Icon name={icon} />}
      {children !== undefined && <span class="button-label">{children}</span>}
    </>
  );
}
