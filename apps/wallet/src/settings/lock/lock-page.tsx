import { Button, Field, language, Notice, Page, Section, Select, Switch } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { ConfirmPassword } from "../../credentials/confirm-password.tsx";
import { useTask } from "../../errors/use-task.ts";
import { typedAmount } from "../../pay/amount/read-amount.ts";
import { tokenOf, useSession } from "../../session/index.ts";
import { messages } from "./messages.ts";
import { PasskeySection } from "./passkey-section.tsx";
import { readLimit } from "./read-limit.ts";
import { type SecuritySettings, weakensSecurity } from "./weakens-security.ts";

const MINUTES = [1, 5, 10, 30, 60, 0];

/** The suggested password threshold: 100 MOB, in smallest units. */
const DEFAULT_LIMIT = 100n * 10n ** 12n;

/** Renders the security settings. Any change that weakens them requires the password. */
export function LockPage() {
  const { settings, lock } = useSession();
  const { lockAfterMinutes, passwordThreshold, hidesBalances } = settings.values.value;
  const [unconfirmed, setUnconfirmed] = useState<Partial<SecuritySettings>>();
  const { run, error } = useTask();
  const request = (change: Partial<SecuritySettings>) => {
    if (weakensSecurity(settings.values.value, change)) setUnconfirmed(change);
    else void run(() => settings.change(change));
  };
  const choices = MINUTES.includes(lockAfterMinutes) ? MINUTES : [lockAfterMinutes, ...MINUTES];
  return (
    <Page title={messages.title} back="/settings">
      {error !== undefined && <Notice tone="failed" title={error} />}
      <PasskeySection />
      <Section title={messages.autoLock}>
        <Select
          label={messages.lockAfter}
          value={String(lockAfterMinutes)}
          options={choices.map((minutes) => ({ value: String(minutes), label: messages.duration(minutes) }))}
          onChange={(value) => request({ lockAfterMinutes: Number(value) })}
          hint={lockAfterMinutes === 0 ? messages.neverLockWarning : messages.autoLockText}
        />
        <div>
          <Button icon="lock" onClick={() => void lock()}>
            {messages.lockNow}
          </Button>
        </div>
      </Section>
      <Section title={messages.largePayments}>
        <Switch
          checked={passwordThreshold !== undefined}
          onChange={(isOn) => request({ passwordThreshold: isOn ? DEFAULT_LIMIT : undefined })}
          hint={messages.requirePasswordHint}
        >
          {messages.requirePassword}
        </Switch>
        {passwordThreshold !== undefined && (
          <LimitForm
            key={String(passwordThreshold)}
            value={passwordThreshold}
            onSave={(limit) => request({ passwordThreshold: limit })}
          />
        )}
      </Section>
      <Section title={messages.privacy}>
        <Switch
          checked={hidesBalances}
          onChange={(isOn) => void run(() => settings.change({ hidesBalances: isOn }))}
          hint={messages.hideBalancesHint}
        >
          {messages.hideBalances}
        </Switch>
      </Section>
      {unconfirmed !== undefined && (
        <ConfirmPassword
          reason={messages.passwordReason}
          onConfirm={() => settings.change(unconfirmed)}
          onClose={() => setUnconfirmed(undefined)}
        />
      )}
    </Page>
  );
}

interface LimitFormProps {
  readonly value: bigint;
  readonly onSave: (limit: bigint) => void;
}

function LimitForm({ value, onSave }: LimitFormProps) {
  const token = tokenOf(useSession().network, 0n);
  const [text, setText] = useState(() => typedAmount(value, token, language.value));
  const limit = readLimit(text, token, language.value);
  const isChanged = limit !== undefined && limit !== value;
  return (
    <form
      class="stack stack-close"
      onSubmit={(event) => {
        event.preventDefault();
        if (isChanged) onSave(limit);
      }}
    >
      <Field
        label={messages.limit}
        inputMode="decimal"
        value={text}
        suffix={token.symbol}
        hint={messages.limitHint}
        error={limit === undefined && messages.limitInvalid}
        onInput={setText}
      />
      {isChanged && (
        <div>
          <Button type="submit" kind="main">
            {messages.saveLimit}
          </Button>
        </div>
      )}
    </form>
  );
}
