import { Button, date, Facts, Icon, type IconName, Page, Section } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useAccount, useSession } from "../../session/index.ts";
import { ProgramFold } from "./certificate.tsx";
import { certificatesOf, type Verdict, verdictOf } from "./certificates.ts";
import { words } from "./words.ts";
import "./certificate.css";

const LOOKS: Readonly<Record<Verdict, { readonly icon: IconName; readonly tone: string }>> = {
  proven: { icon: "seal", tone: "certificate-green" },
  refused: { icon: "warning", tone: "certificate-red" },
  simulated: { icon: "warning", tone: "certificate-amber" },
  unasked: { icon: "clock", tone: "quiet" },
};

/** Shows a combined attestation report for the enclaves that the wallet uses. */
export function ProgramsPage() {
  const { network, enclaves } = useSession();
  const certificates = certificatesOf(network, enclaves.value);
  const verdict = verdictOf(network, certificates);
  const root = network.developmentRoot === undefined ? "intel" : "development";
  const { icon, tone } = LOOKS[verdict];
  return (
    <Page title={words.title} back="/settings">
      <p>{words.lead}</p>
      <article class="certificate">
        <div class={`certificate-verdict ${tone}`} role="status">
          <Icon name={icon} size={24} />
          <div>
            <h2>{words.verdict[verdict]}</h2>
            <p>{words.verdictMore[verdict]}</p>
            {(verdict === "refused" || verdict === "unasked") && <AskAgain />}
          </div>
        </div>
        <Facts
          isText
          facts={[
            { name: words.measured, value: words.measuredBy[root] },
            { name: words.voucher, value: words.vouchedBy[root] },
            { name: words.compared, value: words.comparedWith(network.name, date(new Date(network.asOf))) },
            { name: words.checked, value: words.checkedBefore },
          ]}
        />
        <div class="certificate-programs">
          {certificates.map((certificate) => (
            <ProgramFold key={`${certificate.enclave} ${certificate.host}`} {...certificate} />
          ))}
        </div>
      </article>
      <Section title={words.ifFailed}>
        <p>{words.ifFailedMore}</p>
      </Section>
    </Page>
  );
}

function AskAgain() {
  const { refresh } = useAccount();
  const [busy, setBusy] = useState(false);
  const ask = async () => {
    setBusy(true);
    await refresh();
    setBusy(false);
  };
  return (
    <Button busy={busy} onClick={() => void ask()}>
      {words.retry}
    </Button>
  );
}
