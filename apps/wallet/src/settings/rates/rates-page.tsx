import { amount, Fold, Notice, Page, time } from "@mobilecoin-ts/ui";
import { isPreset } from "../../network/rates/rate-preset.ts";
import { fiatTextOf } from "../../prices/fiat-text.ts";
import { TestFundsNote } from "../../prices/fiat-value.tsx";
import { messages as priceMessages } from "../../prices/messages.ts";
import { PresetForm, providerOf } from "../../prices/preset-form.tsx";
import { tokenOf, useSession } from "../../session/index.ts";
import { CustomSource, type CustomSourceProps } from "./custom-source.tsx";
import { messages } from "./messages.ts";

/** Renders the local currency settings. */
export function RatesPage(props: Omit<CustomSourceProps, "source">) {
  const { settings, network, rate } = useSession();
  const source = settings.values.value.rates;
  const custom = source === undefined || isPreset(source) ? undefined : source;
  const mob = tokenOf(network, 0n);
  const one = 10n ** BigInt(mob.decimals);
  return (
    <Page title={priceMessages.title} back="/settings">
      <p>{messages.intro}</p>
      {rate.value !== undefined ? (
        <Notice tone="good" title={messages.price(amount(one, mob), fiatTextOf(one, rate.value))}>
          {messages.priceTime(time(rate.value.at))} <TestFundsNote />
        </Notice>
      ) : (
        source !== undefined &&
        source.currency !== "" && (
          <Notice title={messages.waiting}>{messages.waitingAdvice(providerOf(source))}</Notice>
        )
      )}
      <PresetForm />
      <Fold title={messages.custom} open={custom !== undefined}>
        <CustomSource {...props} source={custom} />
      </Fold>
    </Page>
  );
}
