import { readFileSync } from "node:fs";
import { expect, test } from "vitest";
import { parse } from "yaml";
import { buildFogSettingsPage, FOG_SETTINGS_PAGE } from "./fog-settings-page.ts";

test("the reference of Fog's settings is current", () => {
  expect(readFileSync(FOG_SETTINGS_PAGE, "utf8"), "the page is out of date; run: npm run generate").toBe(
    buildFogSettingsPage(),
  );
});

test("the page describes each variable that the playbook accepts, once", () => {
  const variables = readFileSync(new URL("../../deploy/fog/playbook/vars.yaml", import.meta.url), "utf8");
  const described = buildFogSettingsPage().match(/(?<=^### `)fog_\w+/gm);
  expect(described?.toSorted()).toEqual(parse(variables).fog_known_settings);
});
