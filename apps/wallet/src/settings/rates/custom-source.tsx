import { Button, Field, Form, Notice } from "@mobilecoin-ts/ui";
import { useEffect, useState } from "preact/hooks";
import { allowConnections, servicesOf } from "../../network/allow-connections.ts";
import { fetchPrices, RateError } from "../../network/rates/rate-response.ts";
import { chooseRateService } from "../../network/rates/rate-service.ts";
import { type RateSource, useSession } from "../../session/index.ts";
import { RestartPrompt } from "../restart-prompt.tsx";
import { messages } from "./messages.ts";
import { PriceChoice } from "./price-choice.tsx";

/** The state of a request to the exchange rate source. */
type PriceRequest =
  | { readonly state: "loading" }
  /** The service was not on the allowlist when the page loaded. */
  | { readonly state: "needsReload" }
  | { readonly state: "loaded"; readonly response: unknown }
  | { readonly state: "failed"; readonly error: RateError };

export interface CustomSourceProps {
  /** The custom source in use, if any. */
  readonly source: RateSource | undefined;
  /** Fetches a source immediately. */
  readonly load?: (url: string) => Promise<unknown>;
  /** Returns whether the page may connect to the services now. If not, it may after the next reload. */
  readonly allow?: (services: readonly string[]) => boolean;
}

/** Lets the user enter a price URL and select the price from its response. */
export function CustomSource({ source, load = fetchPrices, allow = allowConnections }: CustomSourceProps) {
  const { settings, network } = useSession();
  const [url, setUrl] = useState(source?.url ?? "");
  const [isInvalid, setInvalid] = useState(false);
  const [request, setRequest] = useState<PriceRequest>();

  const loadFrom = async (address: string) => {
    chooseRateService(address);
    if (!allow([...servicesOf(network), address])) return setRequest({ state: "needsReload" });
    setRequest({ state: "loading" });
    try {
      setRequest({ state: "loaded", response: await load(address) });
    } catch (error) {
      if (!(error instanceof RateError)) throw error;
      setRequest({ state: "failed", error });
    }
  };
  useEffect(() => {
    if (source !== undefined) void loadFrom(source.url);
  }, []);

  const submit = async () => {
    const address = url.trim();
    if (!isSecureUrl(address)) return setInvalid(true);
    if (source?.url !== address) await settings.change({ rates: { url: address, path: [], currency: "" } });
    await loadFrom(address);
  };
  // The response belongs to the saved source, so it is not shown for another URL.
  const shown = url.trim() === source?.url ? request : undefined;
  const host = source && new URL(source.url).host;
  return (
    <div class="stack">
      <Form class="stack" onSubmit={() => void submit()}>
        <Field
          type="url"
          inputMode="url"
          label={messages.url}
          hint={messages.urlHint}
          error={isInvalid && messages.urlInvalid}
          spellcheck={false}
          autocomplete="off"
          value={url}
          onInput={(next) => {
            setInvalid(false);
            setUrl(next);
          }}
        />
        <div>
          <Button type="submit" busy={request?.state === "loading"}>
            {messages.load}
          </Button>
        </div>
      </Form>
      {shown?.state === "needsReload" && host !== undefined && (
        <RestartPrompt title={messages.reload(host)}>{messages.reloadAdvice}</RestartPrompt>
      )}
      {shown?.state === "failed" && <Failure error={shown.error} />}
      {shown?.state === "loaded" && source !== undefined && (
        <PriceChoice key={source.url} source={source} response={shown.response} />
      )}
    </div>
  );
}

function Failure({ error }: { readonly error: RateError }) {
  const { code, data } = error;
  return (
    <Notice tone="failed" title={messages.failed}>
      {code === "HttpError" ? messages.httpError(Number(data.status)) : messages.errors[code]}
    </Notice>
  );
}

function isSecureUrl(text: string): boolean {
  if (!URL.canParse(text)) return false;
  const { protocol, hostname } = new URL(text);
  // The host becomes part of the content security policy.
  if (!/^[\w.-]+$/.test(hostname)) return false;
  return protocol === "https:" || (protocol === "http:" && /^(?:localhost|127\.0\.0\.1)$/.test(hostname));
}
