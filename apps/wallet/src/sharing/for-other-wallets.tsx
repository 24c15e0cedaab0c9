import { Code, Fold } from "@mobilecoin-ts/ui";
import { mobLink } from "./links.ts";
import { messages } from "./messages.ts";

export interface ForOtherWalletsProps {
  readonly code: string;
  /** A description of the code. */
  readonly label: string;
}

/** Shows a printable code in the formats accepted by wallets that do not support this wallet's web links. */
export function ForOtherWallets({ code, label }: ForOtherWalletsProps) {
  return (
    <Fold title={messages.otherWallets}>
      <div class="stack">
        <div>
          <span class="quiet small">{messages.appLink}</span>
          <Code value={mobLink(code)} label={messages.appLink} folded />
        </div>
        <div>
          <span class="quiet small">{label}</span>
          <Code value={code} label={label} folded />
        </div>
      </div>
    </Fold>
  );
}
