import { Code, Icon, type IconName, number } from "@mobilecoin-ts/ui";
import { lastTitle } from "../blocks/field-title.ts";
import { Fact, Facts } from "../components/facts.tsx";
import { bindDetails, useExpanded } from "../components/visit-state.ts";
import type { Check, EvidenceCheck, MetadataCheck, Outcome, SignatureCheck } from "../verify/report.ts";
import { Compared } from "./compared.tsx";
import { messages } from "./messages.ts";

const OUTCOME_ICONS: Readonly<Record<Outcome, IconName>> = {
  holds: "check",
  false: "warning",
  open: "info",
};

/** Renders one check as a row that expands to show the method, the compared values and anything left unverified. */
export function CheckRow({ check }: { readonly check: Check }) {
  const { subject, outcome, compared, reason } = check;
  const isOpen = useExpanded(`${subject} ${detailOf(check)}`);
  return (
    <li>
      <details class={`check check-${outcome}`} {...bindDetails(isOpen)}>
        <summary class="check-line">
          <Icon name={OUTCOME_ICONS[outcome]} size={16} />
          <span class="check-title">
            {messages.subjects[subject]}
            <span class="check-detail" translate={false}>
              {detailOf(check)}
            </span>
          </span>
          <span class="check-outcome">{messages.outcomes[outcome]}</span>
        </summary>
        <div class="check-content">
          <p>
            {check.subject === "file"
              ? messages.how.file(number(check.byteLength))
              : messages.how[check.subject]}
          </p>
          {reason !== undefined && <p>{messages.reasons[reason]}</p>}
          {compared.map(({ field, stated, found }) => (
            <Compared key={field} name={lastTitle(field)} stated={stated} found={found} />
          ))}
          {check.subject === "unique" && check.repeated.length > 0 && (
            <Facts>
              {check.repeated.map(({ field, blockIndex }) => (
                <Fact key={field} name={lastTitle(field)}>
                  {messages.alreadyIn(number(BigInt(blockIndex)))}
                </Fact>
              ))}
            </Facts>
          )}
          {check.subject === "signature" && <SignatureFacts check={check} />}
          {check.subject === "metadata" && <MetadataFacts check={check} />}
          {check.subject === "evidence" && <EvidenceFacts check={check} />}
          {"refusal" in check && check.refusal !== undefined && (
            <p>
              {messages.error}: <code>{check.refusal}</code>
            </p>
          )}
        </div>
      </details>
    </li>
  );
}

/** Strips the port from a node's address to save space. */
function hostOf(node: string): string {
  return node.replace(/:\d+$/, "");
}

function detailOf(check: Check): string {
  switch (check.subject) {
    case "signature":
      return hostOf(check.source ?? "");
    case "metadata":
      return hostOf(check.node);
    case "evidence":
      return check.program?.mrEnclave.slice(0, 8) ?? "";
    default:
      return "";
  }
}

function SignatureFacts({ check }: { readonly check: SignatureCheck }) {
  return (
    <Facts>
      <Fact name={messages.source}>{check.source ?? messages.inFile}</Fact>
      <Fact name={messages.signer}>
        <Code value={check.signer} label={messages.signer} />
      </Fact>
      <Fact name={messages.digest}>
        <Code value={check.digest} label={messages.digest} />
      </Fact>
      <Fact name={messages.signature}>
        <Code value={check.signature} label={messages.signature} folded />
      </Fact>
    </Facts>
  );
}

function MetadataFacts({ check }: { readonly check: MetadataCheck }) {
  return (
    <Facts>
      <Fact name={messages.nodeKey}>
        <Code value={check.nodeKey} label={messages.nodeKey} />
      </Fact>
      <Fact name={messages.digest}>
        <Code value={check.digest} label={messages.digest} />
      </Fact>
    </Facts>
  );
}

function EvidenceFacts({ check }: { readonly check: EvidenceCheck }) {
  const { program, outcome, platform, advisories, signer, isSigner } = check;
  return (
    <>
      {outcome === "holds" && <p>{messages.genuine}</p>}
      {program?.isDebug && <p>{messages.debug}</p>}
      {signer !== undefined && <p>{isSigner ? messages.isSigner : messages.isNotSigner}</p>}
      {program !== undefined && (
        <Facts>
          <Fact name={messages.mrEnclave}>
            <Code value={program.mrEnclave} label={messages.mrEnclave} />
          </Fact>
          <Fact name={messages.mrSigner}>
            <Code value={program.mrSigner} label={messages.mrSigner} />
          </Fact>
          <Fact name={messages.version}>
            {messages.productVersion(program.productId, program.securityVersion)}
          </Fact>
          {platform !== undefined && (
            <Fact name={messages.platform}>
              {[platform === "UpToDate" ? messages.upToDate : platform, ...advisories].join(", ")}
            </Fact>
          )}
        </Facts>
      )}
      <p class="quiet">{messages.offline}</p>
    </>
  );
}
