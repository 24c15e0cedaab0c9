import { initLanguage } from "@mobilecoin-ts/ui/i18n";
import { render } from "preact";
import { catalogs } from "./locales/index.ts";
import { watchConfirmedLinks } from "./pay/confirmed-links.ts";
import { watchInstallState } from "./settings/install/install-state.ts";
import { App } from "./shell/app.tsx";

watchInstallState();
watchConfirmedLinks();

await initLanguage(catalogs);

// Render in a separate task from module evaluation, so that the page can respond to input in between.
setTimeout(() => render(<App />, document.getElementById("app")!));
