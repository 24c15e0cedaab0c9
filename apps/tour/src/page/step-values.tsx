import { RING_SIZE } from "@mobilecoin-ts/transaction";
import { amount, CopyButton } from "@mobilecoin-ts/ui";
import { linkToEnclave, linkToKeyImage, linkToOutput } from "../payment/explorer-links.ts";
import type { Progress, Step } from "../payment/progress.ts";
import { MOB, Value } from "./values.tsx";

interface StepValuesProps {
  readonly step: Step;
  readonly progress: Progress;
  readonly validatorCount: number;
}

/** Renders the values that were observed in a completed step, under the explorer's terms. */
export function StepValues({ step, progress, validatorCount }: StepValuesProps) {
  const { report, transaction, output, received } = progress;
  if (step === "block") {
    const link = output && linkToOutput(output, "targetKey");
    return (
      <>
        <dl class="values values-public">
          <Value name="From">Not recorded</Value>
          <CodeValue name="To (one-time key)" value={output?.targetKey} link={link} />
          <CodeValue
            name="Amount (masked value)"
            value={output?.maskedAmount}
            link={output && linkToOutput(output, "maskedAmount/value")}
          />
        </dl>
        <p class="values">
          <span>{`Signed by ${output?.signatureCount} of ${validatorCount} ${validatorCount === 1 ? "validator" : "validators"}`}</span>
          {link !== undefined && <a href={link}>Open in the explorer</a>}
        </p>
      </>
    );
  }
  const rings = transaction?.keyImages.map((keyImage) => (
    <span key={keyImage} class="ring" style={{ "--members": RING_SIZE }} />
  ));
  const value = {
    report: <CodeValue name="Ingress key" value={report?.ingressKey} />,
    ledger: <Value name={`Ring of ${RING_SIZE}`}>{rings}</Value>,
    // A key image has a row in the explorer only once its block exists.
    validators: transaction?.keyImages.map((keyImage) => (
      <CodeValue
        key={keyImage}
        name="Key image"
        value={keyImage}
        link={output && linkToKeyImage(output.blockIndex, keyImage)}
      />
    )),
    ingest: (
      <CodeValue
        name="Fog hint (encrypted)"
        value={output?.fogHint}
        link={output && linkToOutput(output, "fogHint")}
      />
    ),
    view: <Value name="Decrypted by Bob">{received !== undefined && amount(received, MOB)}</Value>,
  }[step];
  const enclave = progress.enclaves?.[step];
  return (
    <dl class="values">
      {value}
      {enclave !== undefined && (
        <CodeValue
          name="Attested enclave"
          value={enclave}
          link={step === "validators" ? linkToEnclave(enclave) : undefined}
        />
      )}
    </dl>
  );
}

interface CodeValueProps {
  readonly name: string;
  readonly value: string | undefined;
  /** The URL of the value's row in the explorer, if it has one. */
  readonly link?: string | undefined;
}

/** Renders a long value with a copy button. Only its style shortens it, so selecting it also copies all of it. */
function CodeValue({ name, value, link }: CodeValueProps) {
  if (value === undefined) return null;
  const term =
    link === undefined ? (
      name
    ) : (
      <a href={link} title="Show in the explorer">
        {name}
      </a>
    );
  return (
    <Value name={term}>
      <span class="copyable">
        <code title={value}>{value}</code>
        <CopyButton text={value} label={name} />
      </span>
    </Value>
  );
}
