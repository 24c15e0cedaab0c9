import type { Token } from "@mobilecoin-ts/sdk/worker";
import { Icon, Money } from "@mobilecoin-ts/ui";
import { MaskableMoney } from "../../masking/maskable-money.tsx";
import "./gifts.css";

export interface GiftSummaryProps {
  readonly value: bigint;
  readonly token: Token;
  /** The gift's status in a few words. */
  readonly status: string;
  /** Whether the gift is the user's own. Another person's gift is under review, so its amount is never hidden. */
  readonly isOwn?: boolean;
}

/** Shows a gift's amount and status at the top of a page. */
export function GiftSummary({ value, token, status, isOwn = false }: GiftSummaryProps) {
  const Amount = isOwn ? MaskableMoney : Money;
  return (
    <div class="gift-summary">
      <Amount value={value} token={token} size="balance" />
      <p class="gift-status quiet">
        <Icon name="gift" />
        {status}
      </p>
    </div>
  );
}
