import type { ComponentChildren } from "preact";
import { useEffect, useId, useLayoutEffect, useRef } from "preact/hooks";
import { messages } from "../messages.ts";
import { reachable } from "../reachable.ts";
import { useCloseOnBack } from "../use-close-on-back.ts";
import { Button } from "./button.tsx";
import "./sheet.css";

export interface SheetProps {
  readonly open: boolean;
  /** Called when the user presses Esc or Back, clicks the close button or clicks the backdrop. */
  readonly onClose: () => void;
  readonly title: string;
  readonly children: ComponentChildren;
  /** The footer buttons, which are always visible. Put the primary action last. */
  readonly actions?: ComponentChildren;
  /**
   * The dialog's position on desktops. Use `right` to show details while the related content stays visible. Phones
   * always use a bottom sheet.
   */
  readonly side?: "center" | "right" | undefined;
}

/** Renders a modal dialog. Focus is restored when it closes. */
export function Sheet({ open, onClose, title, children, actions, side = "center" }: SheetProps) {
  const dialog = useRef<HTMLDialogElement>(null);
  const id = useId();
  useCloseOnBack(open ? onClose : undefined);
  useEffect(() => {
    if (open) dialog.current?.showModal();
  }, [open]);
  // Close in the render that removes the content. Otherwise an empty dialog is painted, and keeps the page inert.
  useLayoutEffect(() => {
    const element = dialog.current;
    return open ? () => element?.close() : undefined;
  }, [open]);
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: keyboard users have Esc and the close button
    <dialog
      ref={dialog}
      class={`sheet sheet-${side}`}
      aria-labelledby={id}
      onCancel={(event) => {
        if (event.target !== dialog.current) return;
        // The `open` prop controls whether the dialog closes.
        event.preventDefault();
        onClose();
      }}
      // Browsers close the dialog on a second Esc even if the first was canceled.
      onClose={({ currentTarget }) => {
        if (!open || !currentTarget.isConnected) return;
        // The owner may decline to close, and must then stay visible.
        currentTarget.showModal();
        onClose();
      }}
      onClick={(event) => event.target === dialog.current && onClose()}
    >
      {open && (
        <div class="sheet-content">
          <header class="sheet-head">
            <h2 id={id}>{title}</h2>
            <Button kind="quiet" icon="close" label={messages.close} onClick={onClose} />
          </header>
          <div ref={reachable} class="sheet-body">
            {children}
          </div>
          {actions !== undefined && <footer class="sheet-actions">{actions}</footer>}
        </div>
      )}
    </dialog>
  );
}
