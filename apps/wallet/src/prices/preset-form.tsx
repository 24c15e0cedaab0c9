import { Button, language, Select, toast } from "@mobilecoin-ts/ui";
import { useMemo, useState } from "preact/hooks";
import {
  defaultCurrency,
  isPreset,
  PRESET_CURRENCIES,
  PRESET_NAME,
  presetSource,
} from "../network/rates/rate-preset.ts";
import { chooseRateService } from "../network/rates/rate-service.ts";
import { type RateSource, useSession } from "../session/index.ts";
import { messages } from "./messages.ts";

/** Turns the preset price source on or off, and selects its currency. */
export function PresetForm({ onEnabled }: { readonly onEnabled?: () => void }) {
  const { settings } = useSession();
  const source = settings.values.value.rates;
  const isOn = source !== undefined && isPreset(source);
  const [selected, setSelected] = useState(() => defaultCurrency(navigator.language));
  const options = useMemo(() => {
    const names = new Intl.DisplayNames(language.value, { type: "currency" });
    return PRESET_CURRENCIES.map((value) => ({
      value,
      label: messages.currencyOption(value, names.of(value) ?? value),
    }));
  }, [language.value]);
  const save = async (rates: RateSource | undefined) => {
    try {
      await settings.change({ rates });
      chooseRateService(undefined);
    } catch {
      return toast(messages.saveFailed);
    }
    if (rates !== undefined) onEnabled?.();
  };
  return (
    <div class="stack">
      {(source === undefined || isOn) && (
        <Select
          label={messages.currency}
          options={options}
          value={isOn ? source.currency : selected}
          onChange={(currency) => {
            setSelected(currency);
            if (isOn) void save(presetSource(currency));
          }}
        />
      )}
      <p class="quiet small">{messages.disclosure(providerOf(source))}</p>
      {source === undefined ? (
        <Button kind="main" full onClick={() => void save(presetSource(selected))}>
          {messages.turnOn}
        </Button>
      ) : (
        <Button full onClick={() => void save(undefined)}>
          {messages.turnOff}
        </Button>
      )}
    </div>
  );
}

/** Returns the display name of a source. Defaults to the preset's. */
export function providerOf(source: RateSource | undefined): string {
  return source === undefined || isPreset(source) ? PRESET_NAME : new URL(source.url).host;
}
