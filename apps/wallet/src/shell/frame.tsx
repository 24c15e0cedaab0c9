import { Button, Empty, Later, LinkButton, Nav, Page, route, Waiting } from "@mobilecoin-ts/ui";
import { type ComponentType, createElement } from "preact";
import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { PaymentNotifications } from "../notifications/payment-notifications.tsx";
import { partFailures } from "../session/account-parts.ts";
import { useAccount, useSession } from "../session/index.ts";
import { StorageWarning } from "../start/storage-warning.tsx";
import { messages } from "./messages.ts";
import { loadAllPages, loadedPage, loadPage } from "./pages.ts";
import { PartFailures } from "./part-failures.tsx";
import { RemovedAccountGuard } from "./removed-account-notice.tsx";

/** Renders the navigation for the five sections, and the current page. */
export function Frame() {
  const session = useSession();
  const { view } = useAccount();
  const { outbox } = view.value;
  // This only preloads. A page that is still missing when it is opened reports its own error.
  useEffect(() => void loadAllPages().catch(() => {}), []);
  const name = route.value.parts[0] ?? "home";
  return (
    <>
      <Nav
        places={[
          {
            path: "/",
            also: ["/history"],
            name: messages.home,
            icon: "home",
            mark: outbox.length > 0 ? messages.pending : undefined,
          },
          { path: "/pay", also: ["/gifts"], name: messages.send, icon: "pay" },
          { path: "/receive", name: messages.receive, icon: "receive" },
          { path: "/people", name: messages.contacts, icon: "people" },
          { path: "/settings", name: messages.settings, icon: "settings" },
        ]}
        foot={
          <Button kind="quiet" icon="lock" full onClick={() => void session.lock()}>
            {messages.lock}
          </Button>
        }
      />
      <StorageWarning vault={session.vault} hasSession />
      <RemovedAccountGuard />
      <PartFailures failures={partFailures.value} />
      <PaymentNotifications />
      <Later>
        <LazyPage key={name} name={name} />
      </Later>
    </>
  );
}

type LoadResult = { readonly page: ComponentType | undefined } | { readonly error: unknown };

function LazyPage({ name }: { readonly name: string }) {
  const ready = loadedPage(name);
  const [result, setResult] = useState<LoadResult | undefined>(ready && { page: ready });
  const [crash, resetCrash] = useErrorBoundary();
  const load = () => {
    setResult(undefined);
    loadPage(name).then(
      (page) => setResult({ page }),
      (error: unknown) => setResult({ error }),
    );
  };
  useEffect(() => {
    if (ready === undefined) load();
  }, []);
  if (crash !== undefined) {
    return (
      <Page title={messages.crashed}>
        <Empty action={<Button onClick={resetCrash}>{messages.retry}</Button>}>
          {messages.crashedDetail}
        </Empty>
      </Page>
    );
  }
  if (result === undefined) return <Waiting />;
  if ("error" in result) {
    return (
      <Page title={messages.loadFailed}>
        <Empty action={<Button onClick={load}>{messages.retry}</Button>}>{messages.loadFailedDetail}</Empty>
      </Page>
    );
  }
  if (result.page !== undefined) return createElement(result.page, {});
  return (
    <Page title={messages.notFound}>
      <Empty action={<LinkButton to="/">{messages.goHome}</LinkButton>}>{messages.notFoundDetail}</Empty>
    </Page>
  );
}
