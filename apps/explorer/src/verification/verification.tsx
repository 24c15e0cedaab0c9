import { Button, Icon, type IconName, Notice } from "@mobilecoin-ts/ui";
import { fieldTitle, fieldTitles } from "../blocks/field-title.ts";
import { bindDetails, useExpanded } from "../components/visit-state.ts";
import type { BlockReport, Verdict, WrongField } from "../verify/report.ts";
import { CheckRow } from "./check-row.tsx";
import { Compared } from "./compared.tsx";
import { messages } from "./messages.ts";
import { summaryOf } from "./summary.ts";
import "./verification.css";

/** The state of a block's verification. */
export type Verification =
  | { readonly state: "checking" }
  | { readonly state: "failed"; readonly again: () => void }
  | { readonly state: "done"; readonly report: BlockReport };

/** Renders the verification summary at the top of a block. Each check expands to show the compared values. */
export function VerificationLine({ verification }: { readonly verification: Verification }) {
  if (verification.state === "checking") {
    return (
      <p class="verification-line verification-checking" role="status">
        <Icon name="clock" />
        {messages.checking}
      </p>
    );
  }
  if (verification.state === "failed") {
    return (
      <Notice
        tone="lagging"
        title={messages.failed}
        action={<Button onClick={verification.again}>{messages.retry}</Button>}
      >
        {messages.failedDetail}
      </Notice>
    );
  }
  return <Report report={verification.report} />;
}

function Report({ report }: { readonly report: BlockReport }) {
  const isOpen = useExpanded(`verification ${report.verdict}`, report.verdict === "false");
  return (
    <details class={`verification verification-${report.verdict}`} {...bindDetails(isOpen)}>
      <summary class="verification-line">
        <Icon name={VERDICT_ICONS[report.verdict]} />
        <span class="verification-label">
          <strong>{messages[report.verdict]}</strong>
          {`: ${report.verdict === "false" ? fieldTitles(topFields(report.wrongFields)) : summaryOf(report)}`}
        </span>
        <span class="verification-more">
          <Icon name="down" size={16} />
        </span>
      </summary>
      <div class="verification-content">
        {report.verdict === "partly" && <p>{isUnread(report) ? messages.unread : messages.unsigned}</p>}
        <WrongFields fields={report.wrongFields} />
        <ul class="checks">
          {report.checks.map((check, i) => (
            <CheckRow key={i} check={check} />
          ))}
        </ul>
      </div>
    </details>
  );
}

const VERDICT_ICONS: Readonly<Record<Verdict, IconName>> = {
  verified: "seal",
  partly: "info",
  false: "warning",
};

function isUnread({ checks }: BlockReport): boolean {
  return checks.some(({ subject, outcome }) => subject === "file" && outcome === "open");
}

/** Returns the first two invalid fields for the summary. The details list the rest. */
function topFields(fields: readonly WrongField[]): string[] {
  return fields.length === 0 ? ["file"] : fields.slice(0, 2).map(({ field }) => field);
}

function WrongFields({ fields }: { readonly fields: readonly WrongField[] }) {
  const known = fields.filter(({ stated, right }) => stated !== undefined && right !== undefined);
  return known.map(({ field, stated = "", right = "" }) => (
    <Compared key={field} name={fieldTitle(field)} stated={stated} found={right} />
  ));
}
