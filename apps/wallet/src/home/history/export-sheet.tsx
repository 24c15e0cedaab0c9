import type { NumberFormat } from "@mobilecoin-ts/documents/internal";
import { Button, Choice, Sheet } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { describeEntry } from "../../activity/entry-title.ts";
import { messages as activityMessages } from "../../activity/messages.ts";
import { saveFile } from "../../browser/save-file.ts";
import { type HistoryEntry, tokenOf, useAccount, useSession } from "../../session/index.ts";
import { decimalSeparator } from "./decimal-separator.ts";
import { type ExportOptions, entriesToCsv, entriesToJson } from "./export-entries.ts";
import { messages } from "./messages.ts";

export interface ExportSheetProps {
  readonly open: boolean;
  readonly onClose: () => void;
  readonly entries: readonly HistoryEntry[];
  /** The number of entries before filtering. */
  readonly total: number;
}

/** Renders the sheet that exports the history as CSV or JSON. */
export function ExportSheet({ open, onClose, entries, total }: ExportSheetProps) {
  const { network } = useSession();
  const { name } = useAccount();
  const format = useSignal<"csv" | "json">("csv");
  const numbers = useSignal<NumberFormat>(decimalSeparator() === "," ? "comma" : "point");
  const save = () => {
    const day = new Date().toISOString().slice(0, 10);
    const file = `${name.replace(/[^\p{L}\p{N}]+/gu, "-")}-${day}.${format.value}`;
    const options: ExportOptions = {
      tokenOf: (id) => tokenOf(network, id),
      describe: (entry) => describeEntry(entry, network),
    };
    if (format.value === "json") saveFile(file, entriesToJson(entries, options));
    else {
      const labels = { columns: messages.columns, categories: activityMessages.categories };
      saveFile(file, entriesToCsv(entries, { ...options, numbers: numbers.value, labels }));
    }
    onClose();
  };
  return (
    <Sheet
      open={open}
      onClose={onClose}
      title={messages.export}
      actions={
        <Button kind="main" icon="download" full onClick={save}>
          {messages.download}
        </Button>
      }
    >
      <div class="stack">
        <p>
          {entries.length < total
            ? messages.exportFiltered(entries.length, total)
            : messages.exportAll(total)}
        </p>
        <Choice
          label={messages.format}
          value={format.value}
          options={[
            { value: "csv", label: "CSV" },
            { value: "json", label: "JSON" },
          ]}
          hint={format.value === "csv" ? messages.csvHint : messages.jsonHint}
          onChange={(value) => {
            format.value = value;
          }}
        />
        {format.value === "csv" && (
          <Choice
            label={messages.numberFormat}
            value={numbers.value}
            options={[
              { value: "point", label: "1234.5" },
              { value: "comma", label: "1234,5" },
            ]}
            onChange={(value) => {
              numbers.value = value;
            }}
          />
        )}
        <p class="quiet">{messages.exportWarning}</p>
      </div>
    </Sheet>
  );
}
