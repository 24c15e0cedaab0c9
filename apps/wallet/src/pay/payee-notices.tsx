import { amount as amountText, Notice, Verbatim } from "@mobilecoin-ts/ui";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";
import { OtherServer } from "./other-server.tsx";
import type { Draft } from "./pay-flow.ts";
import "./payee-notices.css";

type PayeeNoticesProps = Pick<Draft, "payee" | "returnUrl">;

/** Shows the notices about a recipient and their request, which the amount page and the review share. */
export function PayeeNotices({ payee, returnUrl }: PayeeNoticesProps) {
  const { code } = useAccount();
  return (
    <>
      <OtherServer payee={payee} returnUrl={returnUrl} />
      {payee.isBurn && (
        <Notice tone="warning" title={messages.burnWarning}>
          {messages.burnAdvice}
        </Notice>
      )}
      <RequestNotice payee={payee} returnUrl={returnUrl} />
      {payee.address === code && <Notice title={messages.ownAddress}>{messages.ownAddressAdvice}</Notice>}
    </>
  );
}

/** Shows a request's amount, its note and its return URL's host. Anyone can write them, so they appear as claims. */
function RequestNotice({ payee: { asked }, returnUrl }: PayeeNoticesProps) {
  const { network } = useSession();
  if (asked === undefined && returnUrl === undefined) return null;
  const title =
    asked?.amount === undefined
      ? messages.request
      : messages.requestFor(amountText(asked.amount, tokenOf(network, asked.tokenId)));
  const note = asked?.note ?? "";
  if (note === "" && returnUrl === undefined) return <Notice title={title} />;
  return (
    <Notice title={title}>
      <div class="request-claims">
        {/* The warning comes first, so that a long note cannot push it off the screen. */}
        <p class="quiet small">{messages.requestUnverified}</p>
        {note !== "" && (
          <p>
            <Verbatim within={messages.requestNote}>{note}</Verbatim>
          </p>
        )}
        {returnUrl !== undefined && (
          <p class="request-site">
            <Verbatim within={messages.requestSite}>{returnUrl.host}</Verbatim>
          </p>
        )}
      </div>
    </Notice>
  );
}
