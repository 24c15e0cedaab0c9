import { readFileSync } from "node:fs";
import { join } from "node:path";
import { CONDITIONS } from "@mobilecoin-ts/operations/health";
import { expect, test } from "vitest";
import { alertRules } from "../../deploy/monitoring/alerts.ts";
import { buildAlertPages } from "./alerts-page.ts";

const pages = buildAlertPages();

test.each([...pages.keys()])("%s is up to date", (path) => {
  const committed = readFileSync(join(import.meta.dirname, "../..", path), "utf8");
  expect(committed, "the page is out of date; run: npm run generate").toBe(pages.get(path));
});

test.each([...pages.keys()])("%s contains no Prometheus template expressions", (path) => {
  expect(pages.get(path)?.match(/\{\{.*?\}\}/g)).toBeNull();
});

test("every alert rule and every condition of doctor cites a page that has its runbook entry", () => {
  const links = [...JSON.stringify(alertRules()).matchAll(/\}\}\/([\w-]+\.md)#(\w+)/g)];
  expect(links.length).toBeGreaterThan(50);
  const citations = [
    ...links.map(([, page, name]) => ({ page, name })),
    ...Object.entries(CONDITIONS).map(([name, { isFogAlert }]) => ({
      page: isFogAlert ? "fog-alerts.md" : "alerts.md",
      name,
    })),
  ];
  const broken = citations.filter(
    ({ page, name }) => !new RegExp(`^### ${name}$`, "im").test(pages.get(`docs/reference/${page}`) ?? ""),
  );
  expect(broken).toEqual([]);
});
