import { Button, LinkButton, Notice } from "@mobilecoin-ts/ui";
import { useTask } from "../../errors/use-task.ts";
import { SCAN_PATH } from "../../navigation/account-paths.ts";
import { fogProviderOf } from "../../network/network-kind.ts";
import { useAccount, useSession } from "../../session/index.ts";
import { perAccount } from "../../session/per-account.ts";
import { dismissedScansShape } from "../../vault/records/dismissed-scans.ts";
import { openNetworkRecord, type ProviderUse, usedUnder } from "../../vault/records/network-record.ts";
import { VaultRecord } from "../../vault/records/vault-record.ts";
import { messages } from "./messages.ts";
import { RecoveryScan, scanReason } from "./recovery-scan.ts";
import { useCoverage } from "./use-coverage.ts";

const useDismissed = perAccount("scans", ({ vault }) =>
  VaultRecord.open(vault, "dismissed recovery scans", dismissedScansShape, []),
);

const useNetworkRecord = perAccount("scans", ({ vault, network }) =>
  openNetworkRecord(vault, network.chainId),
);

function useProviderUse(): ProviderUse {
  const { network } = useSession();
  const { id } = useAccount();
  return usedUnder(useNetworkRecord()?.value.value.accounts.get(id), fogProviderOf(network));
}

/** Returns the explanation for a coverage with missing records, which a change of the provider causes too. */
export function useMissingNotice(): { readonly title: string; readonly text: string } {
  const text = messages.scan;
  return useProviderUse().changes > 0n
    ? { title: text.providerTitle, text: text.providerText }
    : { title: text.missingTitle, text: text.missingText };
}

/** Offers a recovery scan if Fog may miss funds, and links to a scan whose result the user has not seen. */
export function ScanOffer() {
  const account = useAccount();
  const { wallet } = account;
  const coverage = useCoverage();
  const use = useProviderUse();
  const missing = useMissingNotice();
  const { status } = RecoveryScan.of(wallet).state.value;
  const text = messages.scan;
  if (status !== "idle") {
    return <Notice title={text[status]} action={<LinkButton to={SCAN_PATH}>{text.view}</LinkButton>} />;
  }
  if (coverage.hasMissingRecords) {
    return (
      <Notice title={missing.title} action={<LinkButton to={SCAN_PATH}>{text.offerAction}</LinkButton>}>
        {missing.text}
      </Notice>
    );
  }
  const reason = scanReason(account, use);
  if (reason && coverage.kind === "fogOnly") {
    const isRestored = reason.kind === "restored";
    return (
      <Offer ids={[reason.key]} title={isRestored ? text.offerTitle : text.providerTitle}>
        {isRestored ? text.offerText : text.providerText}
      </Offer>
    );
  }
  return null;
}

/** Offers the search for an unknown subaddress. Any sender can cause this offer, so it can be dismissed. */
export function SubaddressOffer() {
  const { untrackedSubaddresses } = useCoverage();
  return (
    <Offer ids={untrackedSubaddresses} title={messages.scan.missingTitle}>
      {messages.subaddressSearch.offer}
    </Offer>
  );
}

/** Renders an offer unless all of its ids have been dismissed. */
function Offer({
  ids,
  title,
  children,
}: {
  readonly ids: readonly string[];
  readonly title: string;
  readonly children: string;
}) {
  const dismissed = useDismissed();
  const { run, error } = useTask();
  if (dismissed === undefined || ids.every((id) => dismissed.value.value.includes(id))) return null;
  const text = messages.scan;
  return (
    <Notice
      title={title}
      action={
        <div class="button-row">
          <LinkButton to={SCAN_PATH}>{text.offerAction}</LinkButton>
          <Button
            kind="quiet"
            onClick={() => void run(() => dismissed.change((keys) => [...new Set([...keys, ...ids])]))}
          >
            {text.dismiss}
          </Button>
        </div>
      }
    >
      {children}
      {error !== undefined && <p role="alert">{error}</p>}
    </Notice>
  );
}
