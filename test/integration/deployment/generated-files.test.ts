import { globSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { deploymentFiles, GENERATED } from "../../../deploy/files.ts";
import { CONDITIONS } from "../../../packages/operations/src/health/conditions.ts";

const root = fileURLToPath(new URL("../../..", import.meta.url));

test.each(["alerts.md", "fog-alerts.md"])("%s contains no Prometheus template expressions", (page) => {
  const text = deploymentFiles().get(`docs/operators/${page}`);
  expect(text?.match(/\{\{.*?\}\}/g)).toBeNull();
});

test("every alert rule and every condition of doctor cites a page that has its runbook entry", () => {
  const files = deploymentFiles();
  const links = [...(files.get("deploy/monitoring/alerts.yaml") ?? "").matchAll(/\}\}\/([\w-]+\.md)#(\w+)/g)];
  expect(links.length).toBeGreaterThan(50);
  const citations = [
    ...links.map(([, page, name]) => ({ page, name })),
    ...Object.entries(CONDITIONS).map(([name, { isFogAlert }]) => ({
      page: isFogAlert ? "fog-alerts.md" : "alerts.md",
      name,
    })),
  ];
  const broken = citations.filter(
    ({ page, name }) => !new RegExp(`^### ${name}$`, "im").test(files.get(`docs/operators/${page}`) ?? ""),
  );
  expect(broken).toEqual([]);
});

test("the generated files are up to date (regenerate them with: npm run generate)", () => {
  const files = deploymentFiles();
  const outdated = [...files].filter(([path, text]) => readFileSync(join(root, path), "utf8") !== text);
  expect(outdated.map(([path]) => path)).toEqual([]);
  const strays = globSync(GENERATED, { cwd: root }).filter((path) => !files.has(path));
  expect(strays).toEqual([]);
});
