import { Button, Empty, Link, LinkButton, Notice, Page, Section, Waiting } from "@mobilecoin-ts/ui";
import { DueGifts } from "../pay/gifts/due-gifts.tsx";
import { type AccountView, useAccount } from "../session/index.ts";
import { AccountSwitch } from "./accounts.tsx";
import { Balances, HideButton } from "./balances.tsx";
import { EntryDays } from "./entry-days.tsx";
import { Faucet } from "./faucet.tsx";
import { entryPage } from "./history/entry-pages.ts";
import { type LocalServices, useLocalServices } from "./local-services.ts";
import { PaidElsewhere, PhraseReminder } from "./notices.tsx";
import { Outbox } from "./outbox.tsx";
import { ReadingProgress } from "./reading-progress.tsx";
import { StandingLine } from "./standing-line.tsx";
import { words } from "./words.ts";
import "./home-page.css";

/** The number of history entries shown on the home page. */
const LATEST = 8;

export function HomePage() {
  return <Home services={useLocalServices()} />;
}

/** Shows balances, pending payments and recent activity. */
export function Home({ services }: { readonly services: LocalServices | undefined }) {
  const account = useAccount();
  const view = account.view.value;
  // Until the account has something to lose, the recovery phrase reminder comes last.
  const hasHistory = view.history.length > 0;
  const refresh = () => void account.refresh();
  return (
    <Page title={words.title} hideTitle>
      <header class="home-head">
        <div class="home-account">
          <AccountSwitch />
          <HideButton />
        </div>
        <HomeBalance view={view} onRefresh={refresh} />
      </header>
      <PaidElsewhere view={view} />
      <Outbox view={view} />
      <DueGifts />
      {view.blockIndex !== undefined && (
        <>
          {hasHistory && <PhraseReminder />}
          <Activity view={view} faucet={services?.faucet} />
          {!hasHistory && <PhraseReminder />}
        </>
      )}
    </Page>
  );
}

interface HomeBalanceProps {
  readonly view: AccountView;
  readonly onRefresh: () => void;
}

function HomeBalance({ view, onRefresh }: HomeBalanceProps) {
  if (view.blockIndex !== undefined) {
    return (
      <Balances view={view}>
        <StandingLine view={view} onRefresh={onRefresh} />
      </Balances>
    );
  }
  if (view.standing.state === "reading" || view.standing.state === "stopped") {
    return <ReadingProgress standing={view.standing} />;
  }
  if (view.standing.state === "offline") {
    return (
      <Notice
        tone="failed"
        title={words.notReached}
        action={<Button onClick={onRefresh}>{words.again}</Button>}
      >
        {words.notReachedWhat}
      </Notice>
    );
  }
  return (
    <>
      <Waiting shape="balance" />
      <p class="quiet">{words.reading}</p>
      <Waiting shape="rows" />
    </>
  );
}

interface ActivityProps {
  readonly view: AccountView;
  readonly faucet: string | undefined;
}

function Activity({ view: { history }, faucet }: ActivityProps) {
  const toReceive = (
    <LinkButton kind={faucet === undefined ? "main" : "plain"} to="/receive">
      {words.toReceive}
    </LinkButton>
  );
  if (history.length === 0) {
    return (
      <Section title={words.activity}>
        {faucet === undefined ? (
          <Empty action={toReceive}>{words.nothingYet}</Empty>
        ) : (
          <Empty
            action={
              <Faucet url={faucet} isFirst>
                {toReceive}
              </Faucet>
            }
          >
            {words.nothingYetTest}
          </Empty>
        )}
      </Section>
    );
  }
  return (
    <Section title={words.activity} action={<Link to="/history">{words.all}</Link>}>
      <div>
        <EntryDays days={entryPage(history.slice(0, LATEST), 0)} />
      </div>
      {faucet !== undefined && <Faucet url={faucet} />}
    </Section>
  );
}
