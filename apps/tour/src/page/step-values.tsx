import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { amount } from "@mobilecoin-ts/ui";
import type { Progress, Step } from "../payment/progress.ts";
import type { Session } from "../payment/session.ts";
import { MOB, Value } from "./values.tsx";

interface StepValuesProps {
  readonly step: Step;
  readonly progress: Progress;
  readonly session: Session;
}

/** Renders the values that were observed in a completed step. */
export function StepValues({ step, progress, session }: StepValuesProps) {
  const { report, transaction, output, received } = progress;
  const { fogIngest, fogLedger, consensus } = session.alice.enclaves.value;
  const { fogView } = session.bob.enclaves.value;
  const { validatorCount } = session.description;
  if (step === "block") {
    return (
      <>
        <dl class="values values-public">
          <Value name="From">Not recorded</Value>
          <HexValue name="To (one-time key)" value={output?.targetKey} />
          <Value name="Amount (masked)">
            <code>{output?.maskedAmount}</code>
          </Value>
        </dl>
        <p class="values">
          <span>{`Signed by ${output?.signatureCount} of ${validatorCount} ${validatorCount === 1 ? "validator" : "validators"}`}</span>
          <a href={`/explorer/#/blocks/${output?.blockIndex}`}>Open in the explorer</a>
        </p>
      </>
    );
  }
  const rings = transaction?.keyImages.map((keyImage) => (
    <span key={keyImage} class="ring" style={{ "--members": RING_SIZE }} />
  ));
  const value = {
    report: <HexValue name="Ingress key" value={report?.ingressKey} />,
    ledger: <Value name={`Ring of ${RING_SIZE}`}>{rings}</Value>,
    validators: <HexValue name="Key image" value={transaction?.keyImages[0]} />,
    ingest: <HexValue name="Encrypted Fog hint" value={output?.fogHint} />,
    view: <Value name="Decrypted by Bob">{received !== undefined && amount(received, MOB)}</Value>,
  }[step];
  const enclaves = { report: fogIngest, ledger: fogLedger, validators: consensus, view: fogView };
  return (
    <dl class="values">
      {value}
      {step !== "ingest" && <HexValue name="Attested enclave" value={enclaves[step]} />}
    </dl>
  );
}

/** Renders the start of a hex value. The whole value is its tooltip. */
function HexValue({ name, value }: { readonly name: string; readonly value: string | undefined }) {
  return (
    <Value name={name}>
      <code class="hex" title={value}>
        {value && `${value.slice(0, 4)} ${value.slice(4, 8)}…`}
      </code>
    </Value>
  );
}
