import { QrCode } from "@mobilecoin-ts/ui";
import "./code-card.css";

/** Renders a QR code as large as the screen allows. */
export function CodeCard({ value, label }: { readonly value: string; readonly label: string }) {
  return (
    <div class="code-card">
      <QrCode value={value} label={label} />
    </div>
  );
}
