import type { ScanPlan } from "@mobilecoin-ts/sdk";
import { Button, Notice, Select } from "@mobilecoin-ts/ui";
import { locale } from "@mobilecoin-ts/ui/i18n";
import { useEffect, useState } from "preact/hooks";
import { useTask } from "../errors/use-task.ts";
import { messages } from "./messages.ts";

/** The main network started in December 2020, so earlier months cannot shorten a scan. */
const FIRST_MONTH = Date.UTC(2021, 0);

export interface ScanStartFormProps {
  /** Runs the SDK's `planScan`. */
  readonly plan: (since: string, signal: AbortSignal) => Promise<ScanPlan>;
  /** Whether the account may never have been used. */
  readonly offersNew?: boolean;
  /** The current start, if only an earlier one is acceptable. */
  readonly before?: bigint | undefined;
  /** The label of the submit button. */
  readonly action: string;
  readonly onSubmit: (firstBlock: bigint) => Promise<unknown>;
}

/** Asks when an account was first paid, and shows the size of the resulting scan before it starts. */
export function ScanStartForm({ plan, offersNew, before, action, onSubmit }: ScanStartFormProps) {
  const text = messages.scanStart;
  // The default is the only choice that cannot hide funds. Each new object starts a request.
  const [request, setRequest] = useState({ since: "all" });
  const [response, setResponse] = useState<{ request: object; planned?: ScanPlan }>();
  const { isBusy, run, error } = useTask();
  useEffect(() => {
    const outdated = new AbortController();
    plan(request.since, outdated.signal).then(
      (planned) => outdated.signal.aborted || setResponse({ request, planned }),
      () => outdated.signal.aborted || setResponse({ request }),
    );
    return () => outdated.abort();
  }, [request]);
  const isPlanning = response?.request !== request;
  const planned = isPlanning ? undefined : response.planned;
  const firstBlock = request.since === "all" ? 0n : planned?.firstBlock;
  const isCovered = firstBlock !== undefined && before !== undefined && firstBlock >= before;
  const canStart = firstBlock !== undefined && !isCovered;
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault();
        if (canStart) void run(() => onSubmit(firstBlock));
      }}
    >
      <Select
        label={text.label}
        hint={request.since === "all" ? text.allHint : text.hint}
        value={request.since}
        options={[
          { value: "all", label: text.all },
          ...(offersNew ? [{ value: "new", label: text.unused }] : []),
          ...listMonths(),
        ]}
        onChange={(since) => setRequest({ since })}
      />
      {isPlanning || planned !== undefined ? (
        <p role="status">
          {isPlanning && text.estimating}
          {planned &&
            (isCovered ? text.covered : <strong>{text.estimate(formatSize(planned.bytes))}</strong>)}
        </p>
      ) : (
        <Notice
          tone="warning"
          title={text.failed}
          action={<Button onClick={() => setRequest({ ...request })}>{text.retry}</Button>}
        />
      )}
      {error !== undefined && <Notice tone="failed" title={error} />}
      <Button type="submit" kind="main" full busy={isBusy} disabled={!canStart}>
        {action}
      </Button>
    </form>
  );
}

/** Returns the selectable months, newest first. */
function listMonths() {
  const format = new Intl.DateTimeFormat(locale.value, { month: "long", year: "numeric", timeZone: "UTC" });
  const months = [];
  for (
    const month = new Date(FIRST_MONTH);
    +month <= Date.now();
    month.setUTCMonth(month.getUTCMonth() + 1)
  ) {
    months.unshift({ value: month.toISOString().slice(0, 7), label: format.format(month) });
  }
  return months;
}

function formatSize(bytes: number): string {
  const [unit, value] = bytes < 1e9 ? ["megabyte", Math.max(0.1, bytes / 1e6)] : ["gigabyte", bytes / 1e9];
  return value.toLocaleString(locale.value, { style: "unit", unit, maximumSignificantDigits: 2 });
}
