import { Empty, go, LinkButton, Page, route, toast } from "@mobilecoin-ts/ui";
import { useAccount, useWholeHistory } from "../session/index.ts";
import { PartPlaceholder } from "../session/part-placeholder.tsx";
import type { StoredRequest } from "../vault/records/request-records.ts";
import { AddressPage } from "./address-page.tsx";
import { messages } from "./messages.ts";
import { NewRequestPage } from "./new-request-page.tsx";
import { RequestPage } from "./request-page.tsx";
import type { Requests } from "./requests.ts";
import { useRequests } from "./use-requests.ts";

/** Routes the pages under `#/receive`. */
export function ReceivePage() {
  const requests = useRequests();
  const [, part] = route.value.parts;
  const saved = requests?.all.value ?? [];
  // A request's state depends on all of its payments.
  const isKnown = useWholeHistory(saved.length > 0).historyState === "complete";
  if (part === undefined) return <AddressPage requests={isKnown ? saved : []} />;
  if (requests === undefined)
    return <PartPlaceholder part="requests" title={messages.title} back="/receive" />;
  if (part === "new") return <NewRequest requests={requests} />;
  return <SavedRequest requests={requests} id={part} />;
}

function NewRequest({ requests }: { readonly requests: Requests }) {
  const { wallet } = useAccount();
  const create = async (draft: Pick<StoredRequest, "amount" | "tokenId" | "note">) => {
    const { amount, ...rest } = draft;
    const { id, code } = await wallet.paymentRequest({
      ...rest,
      ...(amount === undefined ? {} : { amount }),
    });
    await requests.add({ ...draft, id, code, at: new Date() });
    go(`/receive/${id}`, { replace: true });
  };
  return <NewRequestPage onCreate={create} />;
}

function SavedRequest({ requests, id }: { readonly requests: Requests; readonly id: string }) {
  const request = requests.all.value.find((saved) => `${saved.id}` === id);
  if (request === undefined) {
    return (
      <Page title={messages.request} back="/receive">
        <Empty action={<LinkButton to="/receive/new">{messages.requestAmount}</LinkButton>}>
          {messages.notFound}
        </Empty>
      </Page>
    );
  }
  const reportFailure = () => toast(messages.saveFailed);
  const remove = async () => {
    await requests.remove(request.id);
    go("/receive", { replace: true });
    toast(messages.deleted, {
      label: messages.undo,
      onClick: () => void requests.add(request).catch(reportFailure),
    });
  };
  return <RequestPage request={request} onDelete={() => void remove().catch(reportFailure)} />;
}
