import type { Network } from "@mobilecoin-ts/sdk";
import { SdkError } from "@mobilecoin-ts/sdk/worker";
import { Button, Fold, TextArea } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { useSession } from "../../session/index.ts";
import { FileField } from "../file-field.tsx";
import { NetworkFacts } from "./network-facts.tsx";
import type { BroughtNetwork } from "./own-network.ts";
import { type ServerTexts, serverTextsOf } from "./server-texts.ts";
import { words } from "./words.ts";

export interface OwnNetworkProps {
  readonly onChoose: (network: Network) => Promise<void>;
}

/** Lets the user load a network file or override the current network's servers. */
export function OwnNetwork({ onChoose }: OwnNetworkProps) {
  return (
    <div class="stack">
      <NetworkFile onChoose={onChoose} />
      <Servers onChoose={onChoose} />
    </div>
  );
}

function NetworkFile({ onChoose }: OwnNetworkProps) {
  const [text, setText] = useState("");
  const [brought, setBrought] = useState<BroughtNetwork>();
  const [error, setError] = useState<string>();
  const read = async (next: string) => {
    setText(next);
    setBrought(undefined);
    setError(undefined);
    if (next.trim() === "") return;
    try {
      const { readBroughtNetwork } = await import("./own-network.ts");
      setBrought(readBroughtNetwork(next, new Date().toISOString().slice(0, 10)));
    } catch (cause) {
      setError(reasonOf(cause));
    }
  };
  return (
    <div class="stack">
      <FileField
        label={words.file}
        hint={words.fileHint}
        choose={words.chooseFile}
        accept=".json,application/json"
        value={text}
        error={error}
        onInput={(next) => void read(next)}
      />
      {brought !== undefined && (
        <>
          <NetworkFacts {...brought} />
          <div>
            <Button kind="main" onClick={() => void onChoose(brought.network)}>
              {words.use}
            </Button>
          </div>
        </>
      )}
    </div>
  );
}

function Servers({ onChoose }: OwnNetworkProps) {
  const { network } = useSession();
  const [texts, setTexts] = useState<ServerTexts>(() => serverTextsOf(network));
  const [error, setError] = useState<string>();
  const isUnreachable =
    location.protocol === "https:" && Object.values(texts).some((text) => /\binsecure-/.test(text));
  const field = (name: keyof ServerTexts, hint: string) => (
    <TextArea
      label={words[name]}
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
      const { withServers } = await import("./own-network.ts");
      await onChoose(withServers(network, texts, words.withServers(network.name)));
    } catch (cause) {
      setError(reasonOf(cause));
    }
  };
  return (
    <Fold title={words.servers}>
      <form
        class="stack"
        onSubmit={(event) => {
          event.preventDefault();
          void use();
        }}
      >
        <p class="quiet small">{words.serversMore(network.name)}</p>
        {field("consensus", words.consensusHint)}
        {field("fogView", words.fogViewHint)}
        {field("fogLedger", words.fogLedgerHint)}
        <div aria-live="polite" class="form-error">
          {error ?? (isUnreachable ? words.insecure : undefined)}
        </div>
        <div>
          <Button type="submit">{words.useServers}</Button>
        </div>
      </form>
    </Fold>
  );
}

function reasonOf(cause: unknown): string {
  if (!(cause instanceof SdkError)) throw cause;
  if (cause.data.reason === "signature") return words.notSigned;
  if (cause.data.reason === "expired") return words.expired;
  return `${words.notRead}: ${cause.message}`;
}
