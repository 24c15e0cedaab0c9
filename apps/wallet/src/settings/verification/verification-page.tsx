import { Button, date, Facts, Icon, type IconName, Page, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useAccount, useSession } from "../../session/index.ts";
import { formatNetworkName } from "../network/network-name.ts";
import { CertificateFold } from "./certificate.tsx";
import { certificatesOf, type Verdict, verdictOf } from "./certificates.ts";
import { messages } from "./messages.ts";
import "./certificate.css";

const VERDICT_STYLES: Readonly<Record<Verdict, { readonly icon: IconName; readonly tone: string }>> = {
  verified: { icon: "seal", tone: "certificate-green" },
  rejected: { icon: "warning", tone: "certificate-red" },
  simulated: { icon: "warning", tone: "certificate-amber" },
  unchecked: { icon: "clock", tone: "quiet" },
};

/** Shows a combined attestation report for the enclaves that the wallet uses. */
export function VerificationPage() {
  const { network, enclaves } = useSession();
  const certificates = certificatesOf(network, enclaves.value);
  const verdict = verdictOf(network, certificates);
  const root = network.developmentRoot === undefined ? "intel" : "development";
  const { icon, tone } = VERDICT_STYLES[verdict];
  return (
    <Page title={messages.title} back="/settings">
      <article class="certificate">
        <div class={`certificate-verdict ${tone}`} role="status">
          <Icon name={icon} size={24} />
          <div>
            <h2>{messages.verdict[verdict]}</h2>
            <p>{messages.verdictDetail[verdict]}</p>
            {(verdict === "rejected" || verdict === "unchecked") && <RetryButton />}
          </div>
        </div>
        <div class="certificate-list">
          {certificates.map((certificate) => (
            <CertificateFold key={`${certificate.enclave} ${certificate.host}`} {...certificate} />
          ))}
        </div>
      </article>
      <Section title={messages.howItWorks}>
        <p>{messages.intro}</p>
        <Facts
          isText
          facts={[
            { name: messages.measured, value: messages.measuredBy[root] },
            { name: messages.issuer, value: messages.issuedBy[root] },
            {
              name: messages.compared,
              value: messages.comparedWith(formatNetworkName(network), date(new Date(network.asOf))),
            },
            { name: messages.checked, value: messages.checkedBefore },
          ]}
        />
      </Section>
      <Section title={messages.ifFailed}>
        <p>{messages.ifFailedDetail}</p>
      </Section>
    </Page>
  );
}

function RetryButton() {
  const { refresh } = useAccount();
  const [busy, setBusy] = useState(false);
  const retry = async () => {
    setBusy(true);
    await refresh();
    setBusy(false);
  };
  return (
    <Button busy={busy} onClick={() => void retry()}>
      {messages.retry}
    </Button>
  );
}
