import { Button, Empty, LinkButton, Nav, Notice, Page, route, Waiting } from "@mobilecoin-ts/ui";
import { type ComponentType, createElement } from "preact";
import { useEffect, useErrorBoundary, useState } from "preact/hooks";
import { useAccount, useSession } from "../session/index.ts";
import { loadAllPages, loadedPage, loadPage } from "./pages.ts";
import { words } from "./words.ts";

/** Renders the navigation for the five sections, and the current page. */
export function Frame() {
  const session = useSession();
  const { id, view } = useAccount();
  const { underWay } = view.value;
  useEffect(() => void loadAllPages(session).catch(() => {}), [id]);
  const name = route.value.parts[0] ?? "home";
  return (
    <>
      <Nav
        places={[
          {
            path: "/",
            also: ["/history"],
            name: words.home,
            icon: "home",
            mark: underWay.length > 0 ? words.underWay : undefined,
          },
          { path: "/pay", also: ["/gifts"], name: words.pay, icon: "pay" },
          { path: "/receive", name: words.receive, icon: "receive" },
          { path: "/people", name: words.people, icon: "people" },
          { path: "/settings", name: words.settings, icon: "settings" },
        ]}
        foot={
          <Button kind="quiet" icon="lock" full onClick={() => void session.lock()}>
            {words.lock}
          </Button>
        }
      />
      <OpenPage key={name} name={name} />
    </>
  );
}

type Opened = { readonly page: ComponentType | undefined } | { readonly error: unknown };

function OpenPage({ name }: { readonly name: string }) {
  const ready = loadedPage(name);
  const [opened, setOpened] = useState<Opened | undefined>(ready && { page: ready });
  const [fault, forget] = useErrorBoundary();
  const load = () => {
    setOpened(undefined);
    loadPage(name).then(
      (page) => setOpened({ page }),
      (error: unknown) => setOpened({ error }),
    );
  };
  useEffect(() => {
    if (ready === undefined) load();
  }, []);
  if (fault !== undefined) {
    return (
      <Page title={words.broken}>
        <Notice tone="failed" title={words.broken} action={<Button onClick={forget}>{words.reload}</Button>}>
          {words.brokenAdvice}
        </Notice>
      </Page>
    );
  }
  if (opened === undefined) return <Waiting />;
  if ("error" in opened) {
    return (
      <Page title={words.notOpened}>
        <Notice
          tone="failed"
          title={words.notLoaded}
          action={<Button onClick={load}>{words.again}</Button>}
        />
      </Page>
    );
  }
  if (opened.page !== undefined) return createElement(opened.page, {});
  return (
    <Page title={words.notFound}>
      <Empty action={<LinkButton to="/">{words.toHome}</LinkButton>}>{words.notFound}</Empty>
    </Page>
  );
}
