import { Empty, Field, language, Notice } from "@mobilecoin-ts/ui";
import { useState } from "preact/hooks";
import { sanitizeText } from "../../codes/untrusted-text.ts";
import { type FoundNumber, numbersIn } from "../../network/rates/rate-response.ts";
import { currencyIn, isCurrency } from "../../prices/fiat-text.ts";
import { type RateSource, useSession } from "../../session/index.ts";
import { Options } from "../options.tsx";
import { messages } from "./messages.ts";

export interface PriceChoiceProps {
  readonly source: RateSource;
  readonly response: unknown;
}

const keyOf = (path: readonly string[]): string => JSON.stringify(path);

/** Lets the user select the price from the numbers in a response, and its currency. */
export function PriceChoice({ source, response }: PriceChoiceProps) {
  const { settings } = useSession();
  const found = numbersIn(response);
  const chosen =
    source.currency === "" ? undefined : found.find(({ path }) => keyOf(path) === keyOf(source.path));
  const [picked, setPicked] = useState<FoundNumber | undefined>(chosen);
  const [currency, setCurrency] = useState(source.currency);
  const isKnown = isCurrency(currency);

  const select = async (pick: FoundNumber, code: string) => {
    setPicked(pick);
    setCurrency(code);
    const isComplete = isCurrency(code);
    await settings.change({
      rates: { url: source.url, path: isComplete ? pick.path : [], currency: isComplete ? code : "" },
    });
  };
  if (found.length === 0) return <Empty>{messages.noNumbers}</Empty>;
  return (
    <>
      {source.currency !== "" && chosen === undefined && (
        <Notice tone="lagging" title={messages.errors.NoNumber} />
      )}
      <Options
        label={messages.selectPrice}
        value={picked && keyOf(picked.path)}
        options={found.map(({ path, value }) => ({
          value: keyOf(path),
          label: new Intl.NumberFormat(language.value, { maximumSignificantDigits: 12 }).format(value),
          detail: sanitizeText(path.join(" › ")),
        }))}
        onChange={(key) => {
          const pick = found.find(({ path }) => keyOf(path) === key);
          if (pick !== undefined) void select(pick, currencyIn(pick.path) ?? currency);
        }}
      />
      {picked !== undefined && (
        <Field
          label={messages.currencyCode}
          hint={messages.currencyHint}
          error={currency.length >= 3 && !isKnown && messages.currencyInvalid}
          maxLength={3}
          spellcheck={false}
          autocomplete="off"
          value={currency}
          onInput={(text) => void select(picked, text.toUpperCase())}
        />
      )}
    </>
  );
}
