import { bytesToHex } from "@mobilecoin-ts/crypto";
import type { EnclaveCheck, EnclaveProof, EnclaveRefusal } from "@mobilecoin-ts/sdk";
import { Code, Facts, Fold, Icon, When } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { type Certificate, reasonOf } from "./certificates.ts";
import { messages } from "./messages.ts";

/** Shows one enclave's role and attestation status, with expandable details. */
export function CertificateFold({ enclave, check, host }: Certificate) {
  const name = messages.name[enclave];
  return (
    <Fold
      open={check?.outcome.isProven === false}
      title={
        <>
          <strong>{messages.role[enclave]}</strong>
          <span class="certificate-name">{host === undefined ? name : messages.at(name, host)}</span>
          <CheckStatus check={check} />
        </>
      }
    >
      {check === undefined ? (
        <p class="quiet">{messages.uncheckedDetail[enclave]}</p>
      ) : check.outcome.isProven ? (
        <Evidence check={check} proof={check.outcome.proof} />
      ) : (
        <Rejection check={check} refusal={check.outcome.refusal} />
      )}
    </Fold>
  );
}

const ICONS = { red: "warning", green: "seal", amber: "info" } as const;

function CheckStatus({ check }: Pick<Certificate, "check">) {
  if (check === undefined) return <span class="certificate-status quiet">{messages.unchecked}</span>;
  const tone = !check.outcome.isProven ? "red" : check.root === "intel" ? "green" : "amber";
  const status = { red: messages.rejected, green: messages.verified, amber: messages.simulated }[tone];
  return (
    <span class={`certificate-status certificate-${tone}`}>
      <Icon name={ICONS[tone]} size={16} />
      <span>
        {status} · <When time={check.time} />
      </span>
    </span>
  );
}

function Evidence({ check, proof }: { readonly check: EnclaveCheck; readonly proof: EnclaveProof }) {
  const { identity, advisories, tcbStatus } = proof;
  return (
    <div class="stack">
      <Facts
        isText
        facts={[
          {
            name: messages.software,
            value: identity.kind === "mrEnclave" ? messages.exactRelease : messages.signedRelease,
          },
          {
            name: messages.hardware,
            value: tcbStatus === "UpToDate" ? messages.upToDate : messages.mitigated(advisories.length),
          },
        ]}
      />
      <dl class="certificate-details">
        <Detail title={messages.measurement} codes={[bytesToHex(proof.mrEnclave)]} />
        {identity.kind === "mrSigner" && (
          <Detail title={messages.expected} codes={[bytesToHex(identity.mrSigner)]} />
        )}
        <Detail title={messages.signer} codes={[bytesToHex(proof.mrSigner)]} />
        <Detail title={messages.version}>
          {proof.productId} / {proof.securityVersion}
        </Detail>
        {advisories.length > 0 && <Detail title={messages.advisories}>{advisories.join(", ")}</Detail>}
        <Detail title={messages.address}>{check.uri}</Detail>
      </dl>
    </div>
  );
}

function Rejection({ check, refusal }: { readonly check: EnclaveCheck; readonly refusal: EnclaveRefusal }) {
  const { code, step, found } = refusal;
  const reason = reasonOf(refusal);
  return (
    <div class="stack">
      <div class="stack stack-close">
        <p>{messages.reasons[reason]}</p>
        {reason !== "time" && <p class="quiet">{messages.rejectionAdvice}</p>}
      </div>
      <dl class="certificate-details">
        <Detail title={messages.step}>
          {step} ({code})
        </Detail>
        {found !== undefined && <Detail title={messages.found}>{found}</Detail>}
        <Detail
          title={messages.expected}
          codes={check.trusted.map((identity) =>
            bytesToHex(identity.kind === "mrEnclave" ? identity.mrEnclave : identity.mrSigner),
          )}
        />
        <Detail title={messages.address}>{check.uri}</Detail>
      </dl>
    </div>
  );
}

interface DetailProps {
  readonly title: string;
  readonly codes?: readonly string[];
  readonly children?: ComponentChildren;
}

/** Shows a labeled technical value for manual comparison. */
function Detail({ title, codes = [], children }: DetailProps) {
  return (
    <div>
      <dt class="quiet small">{title}</dt>
      {codes.map((code) => (
        <dd key={code}>
          <Code value={code} label={title} folded />
        </dd>
      ))}
      {children !== undefined && <dd class="certificate-text">{children}</dd>}
    </div>
  );
}
