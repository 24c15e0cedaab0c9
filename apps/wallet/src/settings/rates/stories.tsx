import type { ComponentChildren } from "preact";
import { presetSource } from "../../network/rates/rate-preset.ts";
import { RateError } from "../../network/rates/rate-response.ts";
import { EnablePricesSheet } from "../../prices/enable-prices-sheet.tsx";
import { SessionProvider } from "../../session/index.ts";
import {
  SAMPLE_NOW,
  type SampleSessionOptions,
  sampleSession,
} from "../../session/testing/sample-session.ts";
import { RatesPage } from "./rates-page.tsx";

const rate = { value: 0.0841, currency: "EUR", at: SAMPLE_NOW };
const preset = { rates: presetSource("EUR") };
const custom = { rates: { url: "https://rates.example/v1/mob", path: ["mob", "eur"], currency: "EUR" } };
const response = { mob: { eur: 0.0841, usd: 0.0902 } };
const allow = () => true;

const story =
  (children: ComponentChildren, options: SampleSessionOptions = {}) =>
  () => <SessionProvider value={sampleSession(options)}>{children}</SessionProvider>;

export const stories = {
  "rates/off": story(<RatesPage />),
  "rates/on": story(<RatesPage />, { settings: preset, rate }),
  "rates/no-price": story(<RatesPage />, { settings: preset }),
  "rates/sheet": story(<EnablePricesSheet onClose={() => {}} />),
  "rates/custom": story(<RatesPage load={async () => response} allow={allow} />, { settings: custom, rate }),
  "rates/custom-reload": story(<RatesPage allow={() => false} />, { settings: custom }),
  "rates/custom-failed": story(
    <RatesPage load={() => Promise.reject(new RateError("Unreachable", ""))} allow={allow} />,
    { settings: custom },
  ),
};
