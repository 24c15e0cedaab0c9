import {
  Button,
  Choice,
  CopyButton,
  chooseTheme,
  Field,
  LanguageSelect,
  Link,
  Section,
  theme,
  toast,
} from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { ExplorerPage } from "../shell/explorer-page.tsx";
import { readAddress } from "../source/api-address.ts";
import { useExplorer } from "../source/explorer.ts";
import { Hidden } from "./hidden.tsx";
import { messages } from "./messages.ts";

export interface AboutPageProps {
  /** The default API URL. */
  readonly servedAddress: string;
  /** Switches the explorer to the API at `address`. */
  readonly onAddress: (address: string) => void;
}

/** Explains which data is private and how to query the API directly. */
export function AboutPage(props: AboutPageProps) {
  return (
    <ExplorerPage title={messages.title}>
      <Hidden />
      <ApiPart {...props} />
      <LookPart />
      <p class="small quiet">
        <Link to="licences.txt">{messages.licenses}</Link>
      </p>
    </ExplorerPage>
  );
}

function ApiPart({ servedAddress, onAddress }: AboutPageProps) {
  const { address } = useExplorer().api;
  const examples = [
    [messages.examples.status, "/status"],
    [messages.examples.block, "/blocks/1"],
    [messages.examples.archive, "/blocks/1/archive"],
    [messages.examples.events, "/events"],
  ] as const;
  return (
    <Section title={messages.api}>
      <p>{messages.apiDetail}</p>
      <ul>
        {examples.map(([what, path]) => (
          <li key={path} class="api-example">
            <span>{what}</span>
            <code>
              {address}
              {path}
            </code>
            <CopyButton text={`${address}${path}`} label={what} />
          </li>
        ))}
      </ul>
      <p>
        <Link to={`${address}/openapi.json`}>{messages.document}</Link>
      </p>
      <AddressForm key={address} servedAddress={servedAddress} onAddress={onAddress} />
    </Section>
  );
}

function AddressForm({ servedAddress, onAddress }: AboutPageProps) {
  const { address } = useExplorer().api;
  const text = useSignal(address);
  const isWrong = useSignal(false);
  const use = (wanted: string) => {
    onAddress(wanted);
    toast(messages.saved);
  };
  return (
    <form
      class="stack stack-close"
      onSubmit={(event) => {
        event.preventDefault();
        const wanted = readAddress(text.value);
        isWrong.value = wanted === undefined;
        if (wanted !== undefined) use(wanted);
      }}
    >
      <Field
        label={messages.address}
        type="text"
        inputMode="url"
        value={text.value}
        onInput={(value) => {
          text.value = value;
          isWrong.value = false;
        }}
        hint={messages.addressHint}
        error={isWrong.value && messages.invalidUrl}
        spellcheck={false}
        autocomplete="url"
      />
      <div class="about-buttons">
        <Button type="submit">{messages.save}</Button>
        {address !== servedAddress && (
          <Button kind="quiet" onClick={() => use(servedAddress)}>
            {messages.reset}
          </Button>
        )}
      </div>
    </form>
  );
}

function LookPart() {
  return (
    <Section title={messages.appearance}>
      <LanguageSelect />
      <Choice
        label={messages.theme}
        value={theme.value}
        options={(["system", "light", "dark"] as const).map((value) => ({
          value,
          label: messages.themes[value],
        }))}
        onChange={chooseTheme}
      />
    </Section>
  );
}
