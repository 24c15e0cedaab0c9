import { QrCode } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import "./code-card.css";

export interface CodeCardProps {
  readonly value: string;
  readonly label: string;
  /** A caption, shown below the QR code. */
  readonly children?: ComponentChildren;
}

/** Renders a QR code as large as the screen allows. */
export function CodeCard({ value, label, children }: CodeCardProps) {
  return (
    <div class="code-card">
      <QrCode value={value} label={label} />
      {children}
    </div>
  );
}
