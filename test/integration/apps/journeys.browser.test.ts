import { findChromium } from "../../../scripts/find-program.ts";
import { startChromium } from "../../testkit/browser/chromium.ts";
import { describeJourneys } from "./journeys.ts";

const chromium = findChromium();

describeJourneys([
  { name: "Chromium", needs: "CHROMIUM_PATH", start: chromium && (() => startChromium(chromium)) },
]);
