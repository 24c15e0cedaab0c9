import { Button, Field, language } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { readTextFile } from "../browser/read-text-file.ts";
import { explainFileError } from "../errors/explain-file-error.ts";
import { contactsNamed, type Payee, type Understood, understand } from "../recipients/payee.ts";
import { listTestRecipients } from "../recipients/test-recipient.ts";
import { tokenOf, useAccount, useSession } from "../session/index.ts";
import { typedAmount } from "./amount/read-amount.ts";
import { messages } from "./messages.ts";
import { useOtherAccounts } from "./own-accounts.ts";
import { recentFirst } from "./recent-first.ts";
import { RecipientList } from "./recipient-list.tsx";
import { CodeReader } from "./scan/reader.ts";
import { ScanSheet } from "./scan/scan-sheet.tsx";
import "./recipient-field.css";

export interface RecipientFieldProps {
  /** The initial text, for example from a link. */
  readonly text?: string | undefined;
  /** The recipient of the payment that the user came back from. The field shows it, and waits for Continue. */
  readonly chosenCode?: string | undefined;
  /** Called with the recipient. `typed` is the requested amount, if any. */
  readonly onPayee: (payee: Payee, typed: string) => void;
  readonly onGift: (code: string) => void;
  readonly onOffer: (bytes: Uint8Array) => void;
}

/** Accepts a recipient in any supported form and shows how the input was interpreted. */
export function RecipientField(props: RecipientFieldProps) {
  const { chosenCode, onPayee, onGift, onOffer } = props;
  const { people, network } = useSession();
  const { wallet, view } = useAccount();
  const { history } = view.value;
  const [{ text, isWaiting }, setEntry] = useState({
    text: chosenCode ?? props.text ?? "",
    isWaiting: chosenCode !== undefined,
  });
  const setText = (entered: string) => setEntry({ text: entered, isWaiting: false });
  const [isScanning, setScanning] = useState(false);
  const [problem, setProblem] = useState<string>();
  const [isDragOver, setDragOver] = useState(false);
  const [name, setName] = useState<string>();
  const search = isWaiting ? "" : text;
  const isSearch = search.trim() !== "";
  const contacts = contactsNamed(search, recentFirst(people.all.value, history));
  const accounts = contactsNamed(search, useOtherAccounts());
  const testRecipients = contactsNamed(search, listTestRecipients(network));
  const firstMatch = contacts[0] ?? accounts[0] ?? testRecipients[0];

  const handleInput = (input: Understood) => {
    // A name may look like a piece of a code.
    const isProblem = input.kind === "problem" && firstMatch === undefined;
    setProblem(isProblem ? messages.problems[input.problem] : undefined);
    if (input.kind === "people") setName(text);
    if (input.kind === "gift") onGift(input.code);
    if (input.kind === "offer") onOffer(input.bytes);
    if (input.kind !== "payee") return;
    const { payee } = input;
    const { amount, tokenId = 0n } = payee.asked ?? {};
    onPayee(
      payee,
      amount === undefined ? "" : typedAmount(amount, tokenOf(network, tokenId), language.value),
    );
  };
  useEffect(() => {
    if (isWaiting) return;
    let isCurrent = true;
    understand(text, wallet, []).then(
      (input) => isCurrent && handleInput(input),
      () => isCurrent && setProblem(messages.problems.unreadable),
    );
    return () => {
      isCurrent = false;
    };
  }, [text, isWaiting]);

  const readFile = async (file: File) => {
    // Codes can also be saved in text files.
    if (!file.type.startsWith("image/")) return setText((await readTextFile(file)).slice(0, 100_000));
    using reader = new CodeReader();
    const found = await reader.readFile(file).catch(() => undefined);
    if (found === undefined) setProblem(messages.problems.noQrCode);
    else setText(found);
  };
  const handleTransfer = (event: Event, data: DataTransfer | null): void => {
    const [file] = data?.files ?? [];
    if (file === undefined) return;
    event.preventDefault();
    readFile(file).catch((cause) => setProblem(explainFileError(cause)));
  };

  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: anything that can be dropped here can also be pasted
    <div
      class="recipient-field"
      data-over={isDragOver || undefined}
      onDragOver={(event) => {
        event.preventDefault();
        setDragOver(true);
      }}
      onDragLeave={(event) =>
        event.currentTarget.contains(event.relatedTarget as Node | null) || setDragOver(false)
      }
      onDrop={(event) => {
        event.preventDefault();
        setDragOver(false);
        handleTransfer(event, event.dataTransfer);
        if (event.dataTransfer?.files.length === 0) setText(event.dataTransfer.getData("text"));
      }}
    >
      <Field
        label={messages.to}
        value={text}
        onInput={setText}
        placeholder={messages.toPlaceholder}
        error={problem}
        autocomplete="off"
        spellcheck={false}
        autoFocus={matchMedia("(hover: hover)").matches}
        onKeyDown={({ key }) => {
          if (key !== "Enter") return;
          if (isWaiting) setText(text);
          else if (isSearch && firstMatch !== undefined) setText(firstMatch.code);
        }}
        onPaste={(event) => handleTransfer(event, event.clipboardData)}
        suffix={<Button kind="quiet" icon="scan" label={messages.scan} onClick={() => setScanning(true)} />}
      />
      {isWaiting && (
        <Button kind="main" full onClick={() => setText(text)}>
          {messages.continue}
        </Button>
      )}
      {problem === undefined && (
        <RecipientList
          {...{ contacts, accounts, testRecipients, isSearch }}
          isName={name === text}
          onSelect={setText}
        />
      )}
      {isScanning && (
        <ScanSheet
          onClose={() => setScanning(false)}
          onCode={(code) => {
            setScanning(false);
            setText(code);
          }}
        />
      )}
    </div>
  );
}
