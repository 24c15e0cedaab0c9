import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { amount } from "@mobilecoin-ts/ui";
import type { Progress, Step } from "../payment/progress.ts";
import type { Session } from "../payment/session.ts";
import { Hex, MOB, Value } from "./values.tsx";

interface StepValuesProps {
  readonly step: Step;
  readonly progress: Progress;
  readonly session: Session;
}

/** Renders the values that were observed in a completed step. */
export function StepValues({ step, progress, session }: StepValuesProps) {
  const { report, transaction, output, received } = progress;
  const attested = session.alice.enclaves.value;
  const { validatorCount } = session.description;
  switch (step) {
    case "report":
      return (
        <dl class="values">
          <HexValue name="Ingress key" value={report?.ingressKey} />
          <HexValue name="Attested enclave" value={attested.fogIngest} />
        </dl>
      );
    case "ledger":
      return (
        <dl class="values">
          <Value name={`Ring of ${RING_SIZE}`}>
            {transaction?.keyImages.map((keyImage) => (
              <span key={keyImage} class="ring" style={{ "--members": RING_SIZE }} />
            ))}
          </Value>
          <HexValue name="Attested enclave" value={attested.fogLedger} />
        </dl>
      );
    case "validators":
      return (
        <dl class="values">
          <HexValue name="Key image" value={transaction?.keyImages[0]} />
          <HexValue name="Attested enclave" value={attested.consensus} />
        </dl>
      );
    case "block":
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
    case "ingest":
      return (
        <dl class="values">
          <HexValue name="Fog hint, encrypted for the ingress key" value={output?.fogHint} />
        </dl>
      );
    case "view":
      return (
        <dl class="values">
          <Value name="Decrypted by Bob">{received !== undefined && amount(received, MOB)}</Value>
          <HexValue name="Attested enclave" value={session.bob.enclaves.value.fogView} />
        </dl>
      );
  }
}

function HexValue({ name, value }: { readonly name: string; readonly value: string | undefined }) {
  return <Value name={name}>{value !== undefined && <Hex value={value} />}</Value>;
}
