import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { describe, expect, test } from "vitest";
import { catalogs as explorer } from "../../../apps/explorer/src/locales/index.ts";
import { catalogs as wallet } from "../../../apps/wallet/src/locales/index.ts";

describe.each(Object.entries({ wallet, explorer }))("the %s's translations", (app, catalogs) => {
  const files = globSync(join(import.meta.dirname, `../../../apps/{${app},ui}/src/**/messages.ts`));
  const sections = files.flatMap(
    (file) => /defineMessages\("([^"]+)"/.exec(readFileSync(file, "utf8"))?.slice(1) ?? [],
  );

  test.each(Object.entries(catalogs))("cover every section in %s", async (_, load) => {
    const { catalog } = await load();
    expect(Object.keys(catalog).sort()).toEqual(sections.toSorted());
  });
});

test.each(Object.entries(wallet))("each of the wallet's tabs has its page's title in %s", async (_, load) => {
  const { catalog } = await load();
  const read = (section: string, key: string): unknown => Reflect.get(catalog[section] ?? {}, key);
  expect(catalog.shell).toMatchObject({
    home: read("home", "title"),
    send: read("pay", "send"),
    receive: read("receive", "title"),
    contacts: read("contacts", "title"),
    settings: read("settings", "title"),
  });
});
