import {
  CopyButton,
  Later,
  LinkButton,
  List,
  Money,
  Page,
  Row,
  Section,
  ShareButton,
  When,
} from "@mobilecoin-ts/ui";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { CodeCard } from "./code-card.tsx";
import { mobLink } from "./links.ts";
import { type KeptRequest, requestStateOf } from "./requests.ts";
import { StandingNotice } from "./standing-notice.tsx";
import { words } from "./words.ts";
import "../pay/actions.css";

/** Shows the account's address for scanning, copying or sharing, followed by its payment requests. */
export function AddressPage({ requests }: { readonly requests: readonly KeptRequest[] }) {
  const { code, view } = useAccount();
  const { history } = view.value;
  const isPaid = (request: KeptRequest) => requestStateOf(request, history).state === "paid";
  const { true: answered = [], false: open = [] } = Object.groupBy(requests, (one) => `${isPaid(one)}`);
  return (
    <Page title={words.receive}>
      <CodeCard value={mobLink(code)} label={words.yourAddress} />
      <Later>
        <div class="actions">
          <CopyButton text={code} kind="main">
            {words.copyAddress}
          </CopyButton>
          <ShareButton title={words.yourAddress} text={code} />
          <LinkButton to="/receive/new">{words.ask}</LinkButton>
        </div>
        <p class="quiet">{words.about}</p>
        <StandingNotice />
        {open.length > 0 && (
          <Section title={words.requests}>
            <Requests requests={open} />
          </Section>
        )}
        {answered.length > 0 && (
          <Section title={words.answered}>
            <Requests requests={answered} />
          </Section>
        )}
      </Later>
    </Page>
  );
}

function Requests({ requests }: { readonly requests: readonly KeptRequest[] }) {
  const { network } = useSession();
  const { history } = useAccount().view.value;
  return (
    <List>
      {requests.map((request) => {
        const { id, amount, tokenId, note, at } = request;
        const token = tokenOf(network, tokenId);
        const { state, received } = requestStateOf(request, history);
        const shown = state === "paid" ? received : amount;
        return (
          <Row
            key={id}
            to={`/receive/${id}`}
            title={note === "" ? words.request : note}
            detail={<When time={at} />}
            trailing={shown === undefined ? words.anyAmount : <Money value={shown} token={token} />}
            trailingDetail={
              state === "open" ? words.waiting : state === "paid" ? words.paid : words.partlyPaid
            }
          />
        );
      })}
    </List>
  );
}
