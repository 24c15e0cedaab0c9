import type { Network } from "@mobilecoin-ts/sdk";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import { Button, Fold, TextArea } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useCheckedText } from "../../errors/use-checked-text.ts";
import { useSession } from "../../session/index.ts";
import { FileField } from "../file-field.tsx";
import type { ImportedNetwork } from "./custom-network.ts";
import { messages } from "./messages.ts";
import { NetworkFacts } from "./network-facts.tsx";
import { formatNetworkName } from "./network-name.ts";
import { type ServerTexts, serverTextsOf } from "./server-texts.ts";

export interface CustomNetworkProps {
  readonly onChoose: (network: Network) => Promise<void>;
}

/** Lets the user load a network file or override the current network's servers. */
export function CustomNetwork({ onChoose }: CustomNetworkProps) {
  return (
    <div class="stack">
      <NetworkFile onChoose={onChoose} />
      <Servers onChoose={onChoose} />
    </div>
  );
}

function NetworkFile({ onChoose }: CustomNetworkProps) {
  const { text, result, setText, check } = useCheckedText<ImportedNetwork | string>();
  const imported = typeof result === "string" ? undefined : result;
  const error = typeof result === "string" ? result : undefined;
  const read = async (next: string) => {
    setText(next);
    if (next.trim() === "") return;
    await check(async () => {
      try {
        const { readImportedNetwork } = await import("./custom-network.ts");
        return readImportedNetwork(next, new Date().toISOString().slice(0, 10));
      } catch (cause) {
        return reasonOf(cause, messages.invalidFile);
      }
    });
  };
  return (
    <div class="stack">
      <FileField
        label={messages.file}
        hint={messages.fileHint}
        choose={messages.chooseFile}
        accept=".json,application/json"
        value={text}
        error={error}
        onInput={(next) => void read(next)}
      />
      {imported !== undefined && (
        <>
          <NetworkFacts {...imported} />
          <div>
            <Button kind="main" onClick={() => void onChoose(imported.network)}>
              {messages.use}
            </Button>
          </div>
        </>
      )}
    </div>
  );
}

function Servers({ onChoose }: CustomNetworkProps) {
  const { network } = useSession();
  const [texts, setTexts] = useState<ServerTexts>(() => serverTextsOf(network));
  const [error, setError] = useState<string>();
  const isUnreachable =
    location.protocol === "https:" && Object.values(texts).some((text) => /\binsecure-/.test(text));
  const field = (name: keyof ServerTexts, hint: string) => (
    <TextArea
      label={messages[name]}
      hint={hint}
      rows={1}
      spellcheck={false}
      value={texts[name]}
      onInput={(text) => {
        setError(undefined);
        setTexts({ ...texts, [name]: text });
      }}
    />
  );
  const use = async () => {
    try {
      const { withServers } = await import("./custom-network.ts");
      // Drop the suffix from an earlier change, which may be in another language.
      const name = messages.withServers(network.name.replace(/ \([^()]*\)$/, ""));
      await onChoose(withServers(network, texts, name));
    } catch (cause) {
      setError(reasonOf(cause, messages.invalidServers));
    }
  };
  return (
    <Fold title={messages.servers}>
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          void use();
        }}
      >
        <p class="quiet small">{messages.serversDetail(formatNetworkName(network))}</p>
        {field("consensus", messages.consensusHint)}
        {field("fogView", messages.fogViewHint)}
        {field("fogLedger", messages.fogLedgerHint)}
        <div aria-live="polite" class="form-error">
          {error ?? (isUnreachable ? messages.insecure : undefined)}
        </div>
        <div>
          <Button type="submit">{messages.useServers}</Button>
        </div>
      </form>
    </Fold>
  );
}

function reasonOf(cause: unknown, invalid: (detail: string) => string): string {
  if (!(cause instanceof SdkError)) throw cause;
  if (cause.data.reason === "signature") return messages.notSigned;
  if (cause.data.reason === "expired") return messages.expired;
  return invalid(cause.message);
}
