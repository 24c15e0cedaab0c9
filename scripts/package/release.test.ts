import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { z } from "zod";
import { packagesOf } from "../checks/layers.ts";
import { createClientManifest, findClient } from "./client.ts";
import { collectDocumentation } from "./documentation.ts";
import { packedRootManifest } from "./manifests.ts";
import { createReleaseFields, parseRelease } from "./release.ts";
import { readManifest, readWorkspace } from "./workspace.ts";

const root = join(import.meta.dirname, "../..");
const REPOSITORY = "https://github.example/owner/name";
const release = parseRelease(REPOSITORY, "1.2.3");
const workspace = readWorkspace(root);
const client = findClient(workspace);

test("the release workflow supplies the repository, and uploads only the two documented packages", () => {
  const workflow = readFileSync(join(root, ".github/workflows/release.yml"), "utf8");
  expect(workflow).toContain('npm run package -- --repository "$GITHUB_SERVER_URL/$GITHUB_REPOSITORY"');
  expect(workflow.match(/(?<=\bpath: ).*/g)).toEqual(["dist/release"]);
  expect(
    workflow
      .match(/(?<=\bcp ).*/g)
      ?.join(" ")
      .match(/[^\s"]+\.tgz/g),
  ).toEqual(["mobilecoin-ts-$version.tgz", "mobilecoin-ts-client-$version.tgz"]);
});

test("every other workspace is private, so that npm refuses to publish it", () => {
  const publishable = packagesOf(root).filter(({ folder }) => !readManifest(join(root, folder)).private);
  expect(publishable.map(({ name }) => name)).toEqual([client.name]);
});

test("neither published package depends on a name from this repository", () => {
  const manifest = readManifest(root);
  const names = z.record(z.string(), z.string()).default({}).transform(Object.keys);
  const schema = z.object({ dependencies: names, peerDependencies: names, optionalDependencies: names });
  const peers = Object.keys(manifest.peerDependencies ?? {});
  const required = [packedRootManifest(manifest), createClientManifest(client, manifest, peers)].flatMap(
    (packed) => Object.values(schema.parse(packed)).flat(),
  );
  expect(required).toContain("zod");
  expect(required.filter((name) => /^@?mobilecoin-ts\b/.test(name))).toEqual([]);
});

test("a published manifest has the repository and public access", () => {
  expect(createReleaseFields(release, client.folder)).toEqual({
    repository: { type: "git", url: `git+${REPOSITORY}.git`, directory: "packages/wallet/client" },
    publishConfig: { access: "public" },
  });
});

test.each([
  "",
  "/",
  "owner/name",
  `${REPOSITORY}/`,
  `${REPOSITORY}.git`,
  "https://user:secret@github.example/a/b",
])("rejects the repository %j", (repository) =>
  expect(() => parseRelease(repository, "1.2.3")).toThrow("expected https://HOST/OWNER/NAME"),
);

test.each([
  ["combined", undefined],
  ["client", client],
])("the %s package's README links to existing files at the release's tag", (_, own) => {
  const text = collectDocumentation(root, own, release).get("README.md")?.text ?? "";
  const prose = text.replace(/```[\s\S]*?```|`[^`\n]*`/g, "");
  const urls: readonly string[] = prose.match(/(?<=\]\(|^\[.+\]: |\b(?:src|href)=")[^\s)"#]+/gm) ?? [];
  expect(urls.filter((url) => !url.startsWith("https://"))).toEqual([]);

  const sources = urls.filter((url) => url.startsWith(REPOSITORY));
  expect(sources).not.toEqual([]);
  for (const url of sources) {
    const base = `${REPOSITORY}/${/\.(?:png|svg)$/.test(url) ? "raw" : "blob"}/v1.2.3/`;
    expect(existsSync(join(root, url.replace(base, ""))), url).toBe(true);
  }
});
