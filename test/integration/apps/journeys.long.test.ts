import { findProgram } from "../../../scripts/find-program.ts";
import { startFirefox } from "../../testkit/browser/firefox.ts";
import { startWebKit } from "../../testkit/browser/webkit.ts";
import { describeJourneys } from "./journeys.ts";

const firefox = findProgram("FIREFOX_PATH", ["firefox-esr", "firefox"]);
const webKit = findProgram("WEBKIT_DRIVER_PATH", ["WebKitWebDriver"]);
const xvfb = findProgram("XVFB_PATH", ["Xvfb"]);

describeJourneys([
  { name: "Firefox", needs: "FIREFOX_PATH", start: firefox && (() => startFirefox(firefox)) },
  {
    name: "WebKit",
    needs: "WEBKIT_DRIVER_PATH and XVFB_PATH",
    start: webKit && xvfb && (() => startWebKit(webKit, xvfb)),
  },
]);
