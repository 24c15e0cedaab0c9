/** The pages that explain why the wallet did not open. */
import type { Network } from "@mobilecoin-ts/sdk";
import { Button, Facts, Fold, list, Notice } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { explainError } from "../errors/explain-error.ts";
import { useTask } from "../errors/use-task.ts";
import { networkKind } from "../network/network-kind.ts";
import { chooseNetwork, isSameChain, type NetworkChange } from "../session/chosen-network.ts";
import { reloadPage } from "../session/reload-guard.ts";
import { StartPage } from "../start/start-page.tsx";
import { VaultError } from "../vault/error.ts";
import type { Vault } from "../vault/vault.ts";
import type { BrowserProblem } from "./browser-support.ts";
import { messages } from "./messages.ts";
import { providerFacts } from "./provider-facts.ts";

const reloadAfter = (prepare: () => unknown) => void reloadPage({ prepare });

interface BrowserProblemProps {
  readonly problem: BrowserProblem;
  /** Extra actions, shown below the advice. */
  readonly children?: ComponentChildren;
}

export function BrowserProblemPage({ problem, children }: BrowserProblemProps) {
  const { title, detail, advice } = messages.browser[problem.kind];
  return (
    <StartPage hasLogo title={title}>
      <p>{detail}</p>
      <p>{advice}</p>
      {problem.kind === "storageBlocked" && <RetryButton />}
      {children}
      {problem.kind === "unsupported" && <p class="quiet">{messages.missing(list(problem.features))}</p>}
    </StartPage>
  );
}

export function NetworkUnknownPage() {
  return (
    <StartPage hasLogo title={messages.networkUnknown}>
      <p>{messages.networkUnknownDetail}</p>
      <RetryButton />
      {/* Some static hosts respond to every missing file with a 403 or an HTML page, so retrying cannot help. */}
      <Fold title={messages.stillFailing}>
        <div class="stack stack-close">
          <p>{messages.useMainDetail}</p>
          <div>
            <Button onClick={() => reloadAfter(() => chooseNetwork("mainnet"))}>{messages.useMain}</Button>
          </div>
        </div>
      </Fold>
    </StartPage>
  );
}

export function NetworkChangedPage({ previous, next, isPreviousCutOff, source, accept }: NetworkChange) {
  const isFogChange = isSameChain(previous, next);
  const text = isFogChange ? messages.fogChange : messages.networkChange;
  const describe = (network: Network) => {
    const kind = networkKind(network);
    return kind === "custom" ? messages.customChain(network.chainId) : messages.networks[kind];
  };
  const { isBusy, run, error } = useTask();
  const switchNetwork = () => void run(() => reloadPage({ prepare: accept }));
  return (
    <StartPage hasLogo title={source === undefined ? text.title : messages.otherFog[source]}>
      <p>{text.detail}</p>
      <Facts
        isText
        facts={
          isFogChange
            ? providerFacts(previous.fog, next.fog)
            : [
                { name: text.previous, value: describe(previous) },
                { name: text.next, value: describe(next) },
              ]
        }
      />
      {isPreviousCutOff && <Notice title={messages.cutOff}>{messages.cutOffDetail}</Notice>}
      {error !== undefined && <Notice tone="failed" title={error} />}
      <Button kind="main" full busy={isBusy} onClick={switchNetwork}>
        {text.accept}
      </Button>
      <Button full onClick={() => reloadAfter(() => chooseNetwork(previous))}>
        {messages.keepNetwork}
      </Button>
      <p class="quiet small">{messages.keepNetworkDetail}</p>
    </StartPage>
  );
}

interface StartupFailedProps {
  readonly error: unknown;
  readonly vault?: Vault | undefined;
}

export function StartupFailedPage({ error, vault }: StartupFailedProps) {
  const [rescue, setRescue] = useState<ComponentChildren>();
  useEffect(() => {
    if (!vault?.isOpen) return;
    import("./rescue-keys.tsx").then(
      ({ RescueKeys }) => setRescue(<RescueKeys vault={vault} />),
      // The page already asks the user to check the connection.
      () => {},
    );
  }, [vault]);
  // Browsers report a script that failed to download as a TypeError.
  const isAccountFailure = vault?.isOpen && !(error instanceof TypeError);
  const detail = isAccountFailure ? messages.accountFailedDetail : messages.openFailedDetail;
  return (
    <StartPage hasLogo title={messages.openFailed}>
      <p>{error instanceof VaultError ? explainError(error) : detail}</p>
      <RetryButton />
      {rescue}
      <Fold title={messages.technicalDetails}>
        <p class="quiet">{error instanceof Error ? error.message : String(error)}</p>
      </Fold>
    </StartPage>
  );
}

function RetryButton() {
  return (
    <Button kind="main" full onClick={() => void reloadPage()}>
      {messages.retry}
    </Button>
  );
}
