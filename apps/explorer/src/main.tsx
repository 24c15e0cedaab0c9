import { go, route } from "@mobilecoin-ts/ui";
import { initLanguage } from "@mobilecoin-ts/ui/i18n";
import { beginWithNewest } from "@mobilecoin-ts/ui/newest-version";
import { signal } from "@preact/signals";
import { render } from "preact";
import { catalogs } from "./locales/index.ts";
import { Frame } from "./shell/frame.tsx";
import { TourLink } from "./shell/tour-link.tsx";
import { findServed, storeApiUrl, storedApiUrl } from "./source/api-address.ts";
import { ExplorerContext, openExplorer } from "./source/explorer.ts";
import { httpApi } from "./source/explorer-api.ts";
import { Verifier } from "./verify/verifier.ts";
import { startWorker } from "./verify/worker/start-worker.ts";

const [{ address: served, tour }] = await Promise.all([
  findServed(document.baseURI),
  beginWithNewest(),
  initLanguage(catalogs),
]);
const verifier = new Verifier(startWorker);
const explorer = signal(openExplorer(httpApi(storedApiUrl() ?? served), verifier));

function readFrom(address: string): void {
  storeApiUrl(address === served ? undefined : address);
  explorer.value = openExplorer(httpApi(address), verifier);
}

function App() {
  return (
    <ExplorerContext value={explorer.value.value}>
      {tour !== undefined && <TourLink url={tour} />}
      <Frame servedAddress={served} onAddress={readFrom} />
    </ExplorerContext>
  );
}

// Redirect the root to the home page's canonical URL.
if (route.value.parts.length === 0) go("/blocks", { replace: true });

const place = document.getElementById("app");
if (place !== null) render(<App />, place);
