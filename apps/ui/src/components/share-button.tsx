import type { ComponentChildren } from "preact";
import { messages } from "../messages.ts";
import { Button, type ButtonKind } from "./button.tsx";
import { toast } from "./toast.tsx";

export interface ShareButtonProps {
  readonly title?: string | undefined;
  readonly text?: string | undefined;
  readonly url?: string | undefined;
  readonly children?: ComponentChildren;
  readonly kind?: ButtonKind | undefined;
  readonly full?: boolean | undefined;
}

/** Opens the platform's share sheet. Renders nothing if sharing is not supported. */
export function ShareButton({ title, text, url, children, kind, full }: ShareButtonProps) {
  const data: ShareData = {
    ...(title !== undefined && { title }),
    ...(text !== undefined && { text }),
    ...(url !== undefined && { url }),
  };
  if (navigator.canShare?.(data) !== true) return null;
  return (
    <Button kind={kind} icon="share" full={full} onClick={() => navigator.share(data).catch(reportFailure)}>
      {children ?? messages.share}
    </Button>
  );
}

function reportFailure(error: unknown): void {
  // These errors mean that the user dismissed the share sheet, or that it is already open.
  if (error instanceof DOMException && ["AbortError", "InvalidStateError"].includes(error.name)) return;
  toast(messages.notShared);
}
