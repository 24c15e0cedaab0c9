import { useSignal } from "@preact/signals";
import type { ComponentChildren } from "preact";
import { useEffect, useRef } from "preact/hooks";
import { HINT_MS, Hold, SECOND_PRESS_MS } from "../hold.ts";
import { messages } from "../messages.ts";
import "./hold-button.css";

export interface HoldButtonProps {
  /** The button text, such as `Hold to send 12 MOB`. */
  readonly children: ComponentChildren;
  /** The value from the start of the hold is called, so that the user confirms only what was on the screen then. */
  readonly onConfirm: () => void;
  readonly kind?: "main" | "danger" | undefined;
  readonly busy?: boolean | undefined;
  readonly disabled?: boolean | undefined;
}

/**
 * Confirms an irreversible action when held for 0.9 s with the pointer, Enter or Space. Users who cannot hold, such as
 * screen reader users, press twice instead.
 */
export function HoldButton({ children, onConfirm, kind = "main", busy = false, disabled }: HoldButtonProps) {
  const held = useSignal(false);
  const prompt = useSignal<"holdHint" | "pressAgain" | undefined>(undefined);
  const confirm = useRef(onConfirm);
  const hold = useRef<Hold>(null);
  hold.current ??= new Hold(() => {
    held.value = false;
    confirm.current();
  });
  useEffect(() => () => hold.current?.release(), []);
  useEffect(() => {
    if (prompt.value === undefined) return;
    const timer = setTimeout(
      () => {
        prompt.value = undefined;
      },
      prompt.value === "holdHint" ? HINT_MS : SECOND_PRESS_MS,
    );
    return () => clearTimeout(timer);
  }, [prompt.value]);

  const press = () => {
    if (busy || disabled) return;
    if (!held.value) confirm.current = onConfirm;
    // Show what is being confirmed again.
    if (prompt.value === "holdHint") prompt.value = undefined;
    held.value = true;
    hold.current?.press();
  };
  const cancel = () => {
    held.value = false;
    return hold.current?.release();
  };
  const release = () => {
    if (cancel()) prompt.value = "holdHint";
  };
  const promptText = busy ? undefined : prompt.value && messages[prompt.value];
  return (
    <button
      type="button"
      class={`button button-${kind} button-full hold`}
      data-held={held.value || undefined}
      disabled={disabled}
      aria-disabled={busy || undefined}
      aria-busy={busy || undefined}
      onPointerDown={(event) => event.button === 0 && press()}
      onPointerUp={release}
      onPointerLeave={cancel}
      onPointerCancel={cancel}
      onContextMenu={(event) => event.preventDefault()}
      onKeyDown={(event) => {
        if (event.key !== "Enter" && event.key !== " ") return;
        event.preventDefault();
        // A key that is still down after one hold must not start another.
        if (!event.repeat) press();
      }}
      onKeyUp={(event) => {
        // Some browsers fire a click when the space bar is released.
        if (event.key === " ") event.preventDefault();
        release();
      }}
      onBlur={cancel}
      onClick={(event) => {
        // Treat a click as coming from assistive technology only if no pointer caused it.
        if (event.detail !== 0 || busy) return;
        const isSecondPress = prompt.value === "pressAgain";
        prompt.value = isSecondPress ? undefined : "pressAgain";
        if (isSecondPress) confirm.current();
        else confirm.current = onConfirm;
      }}
    >
      <span class="hold-progress" />
      <span class="button-label">{promptText ?? children}</span>
      <span class="sr-only" aria-live="assertive">
        {promptText}
      </span>
    </button>
  );
}
