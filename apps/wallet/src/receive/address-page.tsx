import {
  Code,
  CopyButton,
  Later,
  LinkButton,
  List,
  Page,
  Row,
  Section,
  ShareButton,
  When,
} from "@mobilecoin-ts/ui";
import { useMemo } from "preact/hooks";
import { VerifyAddress } from "../ledger-device/verify-address.tsx";
import { MaskableMoney } from "../masking/maskable-money.tsx";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { CodeCard } from "../sharing/code-card.tsx";
import { mobLink } from "../sharing/links.ts";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { messages } from "./messages.ts";
import { type RequestState, requestStateOf } from "./requests.ts";
import { SyncNotice } from "./sync-notice.tsx";
import "../pay/actions.css";
import "./address-page.css";

/** Shows the account's address for scanning, copying or sharing, followed by its payment requests. */
export function AddressPage({ requests }: { readonly requests: readonly StoredRequest[] }) {
  const { id, isLedgerDevice, code, name, view } = useAccount();
  const { history } = view.value;
  const { paid, open } = useMemo(
    () =>
      Object.groupBy(
        requests.map((request) => ({ ...request, ...requestStateOf(request, history) })),
        ({ state }) => (state === "paid" ? "paid" : "open"),
      ),
    [requests, history],
  );
  return (
    <Page title={messages.title}>
      <CodeCard value={mobLink(code)} label={messages.yourAddress}>
        <div class="own-address">
          <span class="quiet small">{messages.accountAddress(name)}</span>
          <Code value={code} label={messages.yourAddress} folded copy={false} />
        </div>
      </CodeCard>
      <Later>
        <div class="actions address-actions">
          <CopyButton text={code} kind="main">
            {messages.copyAddress}
          </CopyButton>
          <ShareButton title={messages.yourAddress} text={code} />
          <LinkButton to="/receive/new">{messages.requestAmount}</LinkButton>
        </div>
        {isLedgerDevice && <VerifyAddress key={id} />}
        <SyncNotice />
        <p class="quiet">{messages.addressExplanation}</p>
        {open !== undefined && <RequestList title={messages.openRequests} requests={open} />}
        {paid !== undefined && <RequestList title={messages.paidRequests} requests={paid} />}
      </Later>
    </Page>
  );
}

interface RequestListProps {
  readonly title: string;
  readonly requests: readonly (StoredRequest & RequestState)[];
}

function RequestList({ title, requests }: RequestListProps) {
  const { network } = useSession();
  return (
    <Section title={title}>
      <List>
        {requests.map(({ id, amount, tokenId, note, at, state, received }) => {
          const value = state === "paid" ? received : amount;
          return (
            <Row
              key={id}
              to={`/receive/${id}`}
              title={note === "" ? messages.request : note}
              detail={<When time={at} />}
              trailing={
                value === undefined ? (
                  messages.anyAmount
                ) : (
                  <MaskableMoney value={value} token={tokenOf(network, tokenId)} />
                )
              }
              trailingDetail={messages.states[state]}
            />
          );
        })}
      </List>
    </Section>
  );
}
