import { Button, Field, number, TextArea } from "@mobilecoin-ts/ui";
import type { ComponentChildren } from "preact";
import { useRef, useState } from "preact/hooks";
import { readTextFile } from "../browser/read-text-file.ts";
import { explainFileError } from "../errors/explain-file-error.ts";
import { messages } from "./messages.ts";
import "./file-field.css";

/** The maximum number of characters displayed. Longer files are not meant to be read and take seconds to lay out. */
const MAX_DISPLAYED_LENGTH = 4000;

export interface FileFieldProps {
  readonly label: string;
  readonly hint?: ComponentChildren;
  readonly error?: ComponentChildren;
  /** The label of the file picker button, such as `Choose a file`. */
  readonly choose: string;
  /** The allowed file types, in the format of an input's `accept` attribute. */
  readonly accept: string;
  readonly value: string;
  readonly onInput: (text: string) => void;
}

/** Accepts text that is pasted or read from a selected or dropped file. */
export function FileField({ label, hint, error, choose, accept, value, onInput }: FileFieldProps) {
  const input = useRef<HTMLInputElement>(null);
  const [isOver, setOver] = useState(false);
  const [fileError, setFileError] = useState<string>();
  const setText = (text: string) => {
    setFileError(undefined);
    onInput(text);
  };
  const readFile = async (file: File | undefined) => {
    if (file === undefined) return;
    await readTextFile(file).then(setText, (cause) => {
      // Remove the previous file's text, so that the user cannot mistake it for this file's.
      onInput("");
      setFileError(explainFileError(cause));
    });
  };
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: dropping a file is only an alternative to the button
    <div
      class="file-field"
      data-over={isOver || undefined}
      onDragOver={(event) => {
        event.preventDefault();
        setOver(true);
      }}
      onDragLeave={() => setOver(false)}
      onDrop={(event) => {
        event.preventDefault();
        setOver(false);
        void readFile(event.dataTransfer?.files[0]);
      }}
    >
      {value.length > MAX_DISPLAYED_LENGTH ? (
        <Field
          label={label}
          error={error}
          readOnly
          value={messages.fileLoaded(number(Math.ceil(value.length / 1000)))}
          suffix={
            <Button kind="quiet" icon="close" label={messages.removeFile} onClick={() => onInput("")} />
          }
          onInput={onInput}
        />
      ) : (
        <TextArea
          label={label}
          hint={hint}
          error={fileError ?? error}
          rows={3}
          spellcheck={false}
          value={value}
          onInput={setText}
          onPaste={(event) => {
            const text = event.clipboardData?.getData("text") ?? "";
            if (text.length <= MAX_DISPLAYED_LENGTH) return;
            event.preventDefault();
            setText(text);
          }}
        />
      )}
      <input
        ref={input}
        type="file"
        accept={accept}
        hidden
        onChange={({ currentTarget }) => {
          void readFile(currentTarget.files?.[0]);
          // Reset the input so that selecting the same file fires another change event.
          currentTarget.value = "";
        }}
      />
      <div>
        <Button onClick={() => input.current?.click()}>{choose}</Button>
      </div>
    </div>
  );
}
