/** Writes the reference of Fog's settings. */
import { writeFileSync } from "node:fs";
import { buildFogSettingsPage, FOG_SETTINGS_PAGE } from "./fog-settings-page.ts";

writeFileSync(FOG_SETTINGS_PAGE, buildFogSettingsPage());
