import { Button, Field, language, Page, Section, Select, Switch } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { typedAmount } from "../../pay/amount/read-amount.ts";
import { tokenOf, useSession } from "../../session/index.ts";
import { readLimit } from "./read-limit.ts";
import { words } from "./words.ts";

const MINUTES = [1, 5, 10, 30, 60, 0];

/** The suggested password threshold: 100 MOB, in smallest units. */
const FIRST_LIMIT = 100n * 10n ** 12n;

export function LockPage() {
  const { settings, lock } = useSession();
  const { lockAfterMinutes, askAgainFrom, hidesBalances } = settings.values.value;
  const choices = MINUTES.includes(lockAfterMinutes) ? MINUTES : [lockAfterMinutes, ...MINUTES];
  return (
    <Page title={words.title} back="/settings">
      <Section title={words.lock}>
        <p>{words.lockMore}</p>
        <Select
          label={words.after}
          value={String(lockAfterMinutes)}
          options={choices.map((minutes) => ({ value: String(minutes), label: words.minutes(minutes) }))}
          onChange={(value) => void settings.change({ lockAfterMinutes: Number(value) })}
          hint={lockAfterMinutes === 0 ? words.never : undefined}
        />
        <div>
          <Button icon="lock" onClick={() => void lock()}>
            {words.now}
          </Button>
        </div>
      </Section>
      <Section title={words.payments}>
        <Switch
          checked={askAgainFrom !== undefined}
          onChange={(isOn) => void settings.change({ askAgainFrom: isOn ? FIRST_LIMIT : undefined })}
          hint={words.askMore}
        >
          {words.ask}
        </Switch>
        {askAgainFrom !== undefined && <Limit key="limit" value={askAgainFrom} />}
      </Section>
      <Section title={words.sight}>
        <Switch
          checked={hidesBalances}
          onChange={(isOn) => void settings.change({ hidesBalances: isOn })}
          hint={words.hideMore}
        >
          {words.hide}
        </Switch>
      </Section>
    </Page>
  );
}

function Limit({ value }: { readonly value: bigint }) {
  const { settings, network } = useSession();
  const token = tokenOf(network, 0n);
  const [text, setText] = useState(() => typedAmount(value, token, language.value));
  const isWrong = readLimit(text, token, language.value) === undefined;
  return (
    <Field
      label={words.from}
      inputMode="decimal"
      value={text}
      suffix={token.symbol}
      hint={words.fromHint}
      error={isWrong && words.fromWrong}
      onInput={(next) => {
        setText(next);
        const askAgainFrom = readLimit(next, token, language.value);
        if (askAgainFrom !== undefined) void settings.change({ askAgainFrom });
      }}
    />
  );
}
