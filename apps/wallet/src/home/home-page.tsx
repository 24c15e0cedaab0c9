import { Button, Empty, Later, Link, LinkButton, Notice, Page, Section, Waiting } from "@mobilecoin-ts/ui";
import { EntryDays } from "../activity/entry-days.tsx";
import { entryPage } from "../activity/entry-pages.ts";
import { messages as activityMessages } from "../activity/messages.ts";
import { UnverifiedFunds } from "../ledger-device/unverified-funds.tsx";
import { DueGifts } from "../pay/gifts/due-gifts.tsx";
import { Outbox } from "../payments/outbox.tsx";
import { type AccountView, useAccount } from "../session/index.ts";
import { useIntents } from "../session/payments/use-intents.ts";
import { isChainChanged } from "../session/resync.ts";
import { seemsOffline } from "../session/seems-offline.ts";
import { isClockSuspect } from "../session/wrong-clock.ts";
import { ScanOffer, SubaddressOffer } from "../settings/accounts/scan-offer.tsx";
import { InstallHint } from "../settings/install/install-hint.tsx";
import { ClockNotice } from "../sync/clock-notice.tsx";
import { messages as syncMessages } from "../sync/messages.ts";
import { ResyncNotice } from "../sync/resync-notice.tsx";
import { ScanProgress } from "../sync/scan-progress.tsx";
import { AccountSwitch } from "./accounts.tsx";
import { Balances, HideButton, OtherBalances } from "./balances.tsx";
import { Faucet } from "./faucet.tsx";
import { useLocalServices } from "./local-services.ts";
import { messages } from "./messages.ts";
import { BackupReminder, NoticeStack, OtherAccountNotices, OtherDeviceNotice } from "./notices.tsx";
import { SyncStatusLine } from "./sync-status-line.tsx";
import "./home-page.css";

/** The number of history entries shown on the home page. */
const RECENT_COUNT = 8;

export function HomePage() {
  return <Home faucet={useLocalServices().faucet} />;
}

/** Shows balances, pending payments and recent activity. */
export function Home({ faucet }: { readonly faucet?: string | undefined }) {
  const account = useAccount();
  const view = account.view.value;
  const intents = useIntents();
  // Until the account has something to lose, the recovery phrase reminder comes last.
  const hasHistory = view.history.length > 0;
  const refresh = () => void account.refresh();
  return (
    <Page title={messages.title} hideTitle>
      <header class="home-head">
        <div class="home-account">
          <AccountSwitch />
          <HideButton />
        </div>
        <HomeBalance view={view} onRefresh={refresh} />
        <MainActions view={view} />
        {!isChainChanged(view.syncStatus) && <OtherBalances view={view} />}
      </header>
      <NoticeStack key={account.id}>
        <OtherDeviceNotice view={view} />
        <OtherAccountNotices />
        {(view.hasUnsavedRecords || intents.hasFailed.value) && (
          <Notice tone="failed" title={syncMessages.saveFailed}>
            {messages.saveFailedAdvice}
          </Notice>
        )}
        <UnverifiedFunds />
        <DueGifts />
        {view.blockIndex !== undefined && <SubaddressOffer />}
        {view.blockIndex !== undefined && <ScanOffer />}
        {hasHistory && <BackupReminder />}
      </NoticeStack>
      <Outbox view={view} />
      {view.blockIndex === undefined && view.syncStatus.state === "loading" && <Waiting shape="rows" />}
      <Later>
        {view.blockIndex !== undefined && (
          <>
            <Activity view={view} faucet={faucet} />
            {!hasHistory && <BackupReminder />}
          </>
        )}
        <InstallHint />
      </Later>
    </Page>
  );
}

/** Renders Send and Receive. Receive is the primary action while the account is known to be empty. */
function MainActions({ view: { blockIndex, balances } }: { readonly view: AccountView }) {
  const isEmpty = blockIndex !== undefined && [...balances.values()].every(({ total }) => total === 0n);
  return (
    <div class="home-actions">
      <LinkButton kind={isEmpty ? "plain" : "main"} icon="pay" full to="/pay">
        {messages.send}
      </LinkButton>
      <LinkButton kind={isEmpty ? "main" : "plain"} icon="receive" full to="/receive">
        {messages.receive}
      </LinkButton>
    </div>
  );
}

interface HomeBalanceProps {
  readonly view: AccountView;
  readonly onRefresh: () => void;
}

function HomeBalance({ view, onRefresh }: HomeBalanceProps) {
  if (isChainChanged(view.syncStatus)) return <ResyncNotice />;
  if (view.blockIndex !== undefined) {
    return (
      <Balances view={view}>
        <SyncStatusLine view={view} onRefresh={onRefresh} />
      </Balances>
    );
  }
  if (view.syncStatus.state === "reading" || view.syncStatus.state === "stopped") {
    return <ScanProgress syncStatus={view.syncStatus} />;
  }
  if (isClockSuspect(view.syncStatus)) return <ClockNotice onRetry={onRefresh} />;
  if (view.syncStatus.state === "offline") {
    return (
      <Notice
        tone="failed"
        title={messages.unreachable}
        action={<Button onClick={onRefresh}>{messages.tryAgain}</Button>}
      >
        {messages.unreachableAdvice} {seemsOffline(view.syncStatus) && messages.checkConnection}
      </Notice>
    );
  }
  return (
    <>
      <Waiting shape="balance" />
      <p class="quiet">{messages.loading}</p>
    </>
  );
}

interface ActivityProps {
  readonly view: AccountView;
  readonly faucet: string | undefined;
}

function Activity({ view: { history, historyState }, faucet }: ActivityProps) {
  if (historyState === "failed") return <Empty>{activityMessages.historyFailed}</Empty>;
  if (history.length === 0) {
    return (
      <Section title={messages.activity}>
        {faucet === undefined ? (
          <Empty>{messages.empty}</Empty>
        ) : (
          <Empty action={<Faucet url={faucet} />}>{messages.emptyTestNetwork}</Empty>
        )}
      </Section>
    );
  }
  return (
    <Section title={messages.activity} action={<Link to="/history">{messages.seeAll}</Link>}>
      <div>
        <EntryDays days={entryPage(history.slice(0, RECENT_COUNT), 0)} />
      </div>
      {faucet !== undefined && (
        <div class="stack stack-close">
          <Faucet url={faucet} />
          <p class="quiet small">{messages.faucetExplanation}</p>
        </div>
      )}
    </Section>
  );
}
