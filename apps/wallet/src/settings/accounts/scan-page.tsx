import { Button, Fold, go, Notice, number, Page } from "@mobilecoin-ts/ui";
import { useEffect } from "preact/hooks";
import { OtherWallets } from "../../credentials/other-wallets.tsx";
import { useTask } from "../../errors/use-task.ts";
import { accountPath } from "../../navigation/account-paths.ts";
import { PartyKnowledge } from "../../privacy/party-knowledge.tsx";
import { useAccount, useSession } from "../../session/index.ts";
import { messages as syncMessages } from "../../sync/messages.ts";
import { ScanStartForm } from "../../sync/scan-start.tsx";
import { messages } from "./messages.ts";
import { MoveFunds } from "./move-funds.tsx";
import { RecoveryScan } from "./recovery-scan.ts";
import { useMissingNotice } from "./scan-offer.tsx";
import { SubaddressSearch } from "./subaddress-search.tsx";
import { useCoverage } from "./use-coverage.ts";
import "./accounts.css";

/** Renders `#/settings/accounts/scan`, which scans the ledger for funds that the current account does not show yet. */
export function ScanPage() {
  const { id, name } = useAccount();
  const coverage = useCoverage();
  const text = messages.scan;
  return (
    <Page
      title={coverage.kind === "fromBlock" ? syncMessages.scanStart.earlier : text.title}
      back={accountPath(id)}
    >
      <p class="quiet">{messages.accountLabel(name)}</p>
      <SubaddressSearch key={id} />
      {coverage.kind === "allBlocks" && coverage.untrackedSubaddresses.length === 0 && (
        <Notice title={text.notNeeded}>{text.notNeededText}</Notice>
      )}
      {coverage.kind === "fromBlock" && (
        <>
          <p>{syncMessages.scanStart.earlierText(number(coverage.firstBlock))}</p>
          <StartForm before={coverage.firstBlock} onStored={() => go("/")} />
        </>
      )}
      <Recovery key={`recovery ${id}`} />
      {(coverage.kind === "fogOnly" || coverage.kind === "recovered") && <OtherWallets />}
    </Page>
  );
}

/** Asks for the account's scan start and stores it. The session then reopens an account that syncs by scanning. */
function StartForm(props: { readonly before?: bigint; readonly onStored: (firstBlock: bigint) => void }) {
  const { vault, network, refreshAccounts } = useSession();
  const { id } = useAccount();
  return (
    <ScanStartForm
      plan={(since, signal) => vault.planScan(network, since, signal)}
      before={props.before}
      action={messages.scan.start}
      onSubmit={async (firstBlock) => {
        await vault.setScanStart(id, { chainId: network.chainId, firstBlock });
        await refreshAccounts();
        props.onStored(firstBlock);
      }}
    />
  );
}

function Recovery() {
  const { vault, network, refreshAccounts } = useSession();
  const { run, error } = useTask();
  const { id, wallet, refresh, scanStart } = useAccount();
  const scan = RecoveryScan.of(wallet);
  const { status, progress } = scan.state.value;
  useEffect(() => scan.acknowledge(), [status]);
  const coverage = useCoverage();
  const text = messages.scan;
  const missing = useMissingNotice();
  const chosen = scanStart?.chainId === network.chainId ? scanStart.firstBlock : undefined;
  const start = (firstBlock: bigint | undefined) => void scan.start(firstBlock).then(refresh);
  const scanAll = async () => {
    // Store the start, so that a paused scan does not resume from a later block.
    await vault.setScanStart(id, { chainId: network.chainId, firstBlock: 0n });
    await refreshAccounts();
    start(0n);
  };
  const isIdle = status === "idle" || status === "complete";
  const repair = (
    <Fold title={text.repair}>
      <p>{text.cost}</p>
      <Button onClick={() => start("firstBlock" in coverage ? coverage.firstBlock : 0n)}>{text.start}</Button>
    </Fold>
  );
  if (isIdle && coverage.kind === "recovered") {
    return (
      <>
        {coverage.hasMissingRecords ? (
          <Notice
            tone="warning"
            title={missing.title}
            action={<Button onClick={() => void run(scanAll)}>{text.start}</Button>}
          >
            {missing.text}
            {error !== undefined && <p role="alert">{error}</p>}
          </Notice>
        ) : (
          <Notice
            tone="good"
            title={text.complete}
            action={<Button onClick={() => start(undefined)}>{text.scanAgain}</Button>}
          >
            {coverage.untrackedSubaddresses.length === 0 &&
              text.completeText(number(coverage.blockCount - coverage.firstBlock))}
          </Notice>
        )}
        <MoveFunds scannedCount={coverage.blockCount} />
        {coverage.firstBlock > 0n && (
          <Fold title={syncMessages.scanStart.earlier}>
            <StartForm before={coverage.firstBlock} onStored={start} />
          </Fold>
        )}
        {repair}
      </>
    );
  }
  if (isIdle && coverage.kind !== "fogOnly") return repair;
  // Passing the first block again would turn a scan of new blocks into a full one.
  const resume = () => start(coverage.kind === "fogOnly" ? chosen : undefined);
  const isRunning = status === "running";
  return (
    <>
      <p>{text.intro}</p>
      {isIdle && chosen === undefined ? (
        <StartForm onStored={start} />
      ) : (
        <div class="recovery-scan">
          <strong role="status">{text[isIdle ? "paused" : status]}</strong>
          {progress !== undefined && (
            <>
              <progress value={Number(progress.blocks)} max={Number(progress.of)} aria-label={text.title} />
              <p class="quiet small">{text.progress(number(progress.blocks), number(progress.of))}</p>
            </>
          )}
          {progress === undefined && isRunning && <p class="quiet small">{text.starting}</p>}
          {status === "failed" && <p role="alert">{text.failedText}</p>}
          <Button kind={isRunning ? "plain" : "main"} onClick={() => (isRunning ? scan.pause() : resume())}>
            {isRunning ? text.pause : text.resume}
          </Button>
        </div>
      )}
      <ul class="plain-list quiet small">
        <li>{text.cost}</li>
        <li>{text.pausing}</li>
      </ul>
      <Fold title={text.privacy}>
        <PartyKnowledge name={text.server} action="scan" party="fog" />
      </Fold>
      {chosen !== undefined && !isRunning && coverage.kind === "fogOnly" && (
        <Fold title={syncMessages.scanStart.change}>
          <StartForm onStored={start} />
        </Fold>
      )}
    </>
  );
}
