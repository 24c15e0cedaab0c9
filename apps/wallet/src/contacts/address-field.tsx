import { Button, Field } from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { readTextFile } from "../browser/read-text-file.ts";
import { explainFileError } from "../errors/explain-file-error.ts";
import { CodeReader } from "../pay/scan/reader.ts";
import { ScanSheet } from "../pay/scan/scan-sheet.tsx";
import { messages } from "./messages.ts";

/** The maximum number of characters read from a file when looking for an address. */
const MAX_TEXT_LENGTH = 100_000;

export interface AddressFieldProps {
  readonly value: string;
  readonly onInput: (value: string) => void;
  readonly optional: boolean;
  readonly hint: string;
  readonly error: string | undefined;
}

/** Accepts an address that is typed, pasted, scanned, or dropped as an image or text file. */
export function AddressField({ value, onInput, optional, hint, error }: AddressFieldProps) {
  const isScanning = useSignal(false);
  const fileError = useSignal<string | undefined>(undefined);
  const setText = (text: string) => {
    fileError.value = undefined;
    onInput(text);
  };
  const readFile = async (file: File) => {
    if (!file.type.startsWith("image/")) return setText((await readTextFile(file)).slice(0, MAX_TEXT_LENGTH));
    using reader = new CodeReader();
    const found = await reader.readFile(file).catch(() => undefined);
    if (found === undefined) fileError.value = messages.errors.noQrCode;
    else setText(found);
  };
  const acceptFile = (event: Event, data: DataTransfer | null) => {
    const [file] = data?.files ?? [];
    if (file === undefined) return;
    event.preventDefault();
    readFile(file).catch((cause) => {
      fileError.value = explainFileError(cause);
    });
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: users who cannot drag and drop can paste into the field
    <div
      onDragOver={(event) => event.preventDefault()}
      onDrop={(event) => acceptFile(event, event.dataTransfer)}
    >
      <Field
        label={messages.address}
        value={value}
        optional={optional}
        spellcheck={false}
        autocomplete="off"
        hint={hint}
        error={fileError.value ?? error}
        onInput={setText}
        onPaste={(event) => acceptFile(event, event.clipboardData)}
        suffix={
          <Button
            kind="quiet"
            icon="scan"
            label={messages.scan}
            onClick={() => {
              isScanning.value = true;
            }}
          />
        }
      />
      {isScanning.value && (
        <ScanSheet
          onClose={() => {
            isScanning.value = false;
          }}
          onCode={(code) => {
            isScanning.value = false;
            setText(code);
          }}
        />
      )}
    </div>
  );
}
