import {
  Button,
  Choice,
  CopyButton,
  chooseLanguage,
  chooseTheme,
  Field,
  LANGUAGES,
  Link,
  language,
  Page,
  Section,
  theme,
  toast,
} from "@mobilecoin-ts/ui";
import { useSignal } from "@preact/signals";
import { readAddress } from "../source/api-address.ts";
import { useExplorer } from "../source/explorer.ts";
import { Hidden } from "./hidden.tsx";
import { words } from "./words.ts";

export interface AboutPageProps {
  /** The default API URL. */
  readonly servedAddress: string;
  /** Switches the explorer to the API at `address`. */
  readonly onAddress: (address: string) => void;
}

/** Explains which data is private and how to query the API directly. */
export function AboutPage(props: AboutPageProps) {
  return (
    <Page title={words.title}>
      <Hidden />
      <ApiPart {...props} />
      <LookPart />
      <p class="small quiet">
        <Link to="licences.txt">{words.licences}</Link>
      </p>
    </Page>
  );
}

function ApiPart({ servedAddress, onAddress }: AboutPageProps) {
  const { address } = useExplorer().api;
  const examples = [
    [words.examples.status, "/status"],
    [words.examples.block, "/blocks/1"],
    [words.examples.archive, "/blocks/1/archive"],
    [words.examples.events, "/events"],
  ] as const;
  return (
    <Section title={words.api}>
      <p>{words.apiDetail}</p>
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
        <Link to={`${address}/openapi.json`}>{words.document}</Link>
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
    toast(words.using);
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
        label={words.address}
        type="text"
        inputMode="url"
        value={text.value}
        onInput={(value) => {
          text.value = value;
          isWrong.value = false;
        }}
        hint={words.addressHint}
        error={isWrong.value && words.wrongAddress}
        spellcheck={false}
        autocomplete="url"
      />
      <div class="about-buttons">
        <Button type="submit">{words.use}</Button>
        {address !== servedAddress && (
          <Button kind="quiet" onClick={() => use(servedAddress)}>
            {words.useServed}
          </Button>
        )}
      </div>
    </form>
  );
}

function LookPart() {
  return (
    <Section title={words.look}>
      <Choice
        label={words.language}
        value={language.value}
        options={LANGUAGES.map((value) => ({ value, label: words.languages[value] }))}
        onChange={chooseLanguage}
      />
      <Choice
        label={words.theme}
        value={theme.value}
        options={(["system", "light", "dark"] as const).map((value) => ({
          value,
          label: words.themes[value],
        }))}
        onChange={chooseTheme}
      />
    </Section>
  );
}
