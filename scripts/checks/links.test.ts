import { execFileSync } from "node:child_process";
import { existsSync, globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { githubSlug } from "../../.vitepress/markdown.ts";

const root = fileURLToPath(new URL("../..", import.meta.url));
const PAGES = [
  "*.md",
  "docs/**/*.md",
  "apps/*/*.md",
  "packages/*/*.md",
  "packages/*/*/*.md",
  "{bench,deploy,examples,scripts,test,test/*}/{*,*/*}.md",
];

/** The directories whose messages, scripts, alert rules and comments cite the manual. */
const SOURCE_DIRECTORIES = [
  "apps",
  "bench",
  "bin",
  "deploy",
  "examples",
  "packages",
  "scripts",
  "test/proofs",
  "test/simulations",
  "test/testkit",
];

/** Matches a page's path in the repository, with an optional anchor or a leading `"Section" in`. */
const CITATION =
  /(?:"(?<section>[^"\n]+)" (?:in|of) )?(?<![\w/.-])(?:\.\.\/|\$\w+\/)*(?<page>(?:apps|bench|docs|packages)\/[\w/-]+\.md)(?:#(?<anchor>[\w-]+))?/g;

/** Returns a page's headings. A shell comment in a code block is not a heading. */
function listHeadings(page: string): string[] {
  return page.replace(/^ *```[\s\S]*?^ *```/gm, "").match(/(?<=^#+ ).+$/gm) ?? [];
}

/** Returns a page's explicit anchors and those of its headings. Duplicate headings get a numeric suffix. */
function anchorsOf(page: string): ReadonlySet<string> {
  const seen = new Map<string, number>();
  const anchors = listHeadings(page).map((heading) => {
    const anchor = githubSlug(heading);
    const count = seen.get(anchor) ?? 0;
    seen.set(anchor, count + 1);
    return count === 0 ? anchor : `${anchor}-${count}`;
  });
  return new Set([...anchors, ...Array.from(page.matchAll(/<a id="(.+?)">/g), ([, id = ""]) => id)]);
}

test("links between pages resolve", () => {
  const pages = globSync(PAGES, { cwd: root });
  expect(pages.length).toBeGreaterThan(20);
  const broken = pages.flatMap((page) => {
    const text = readFileSync(join(root, page), "utf8").replace(/```[\s\S]*?```|`[^`\n]*`/g, "");
    return [...text.matchAll(/\]\((?!https?:|mailto:)([^()#\s]*)(?:#([^)\s]+))?\)/g)].flatMap(
      ([link, path = "", anchor]) => {
        const target = path === "" ? join(root, page) : join(root, dirname(page), path);
        if (!existsSync(target)) return [`${page}: ${link}`];
        if (anchor === undefined) return [];
        return anchorsOf(readFileSync(target, "utf8")).has(anchor) ? [] : [`${page}: ${link}`];
      },
    );
  });
  expect(broken).toEqual([]);
});

function listCitations(source: string): RegExpExecArray[] {
  const text = source
    // An alert's link starts with a template, whose default is the manual's directory.
    .replaceAll("{{ end }}/", "/")
    .replaceAll('\\"', '"')
    // A section's name can continue on the next line of a message or a comment.
    .replace(/\n\s*(?:(?:#|\*|\/\/) )?/g, " ");
  return [...text.matchAll(CITATION)];
}

function isResolved({ groups }: RegExpExecArray): boolean {
  const { page = "", anchor, section } = groups ?? {};
  if (!existsSync(join(root, page))) return false;
  const cited = anchor ?? (section === undefined ? undefined : githubSlug(section));
  return cited === undefined || anchorsOf(readFileSync(join(root, page), "utf8")).has(cited);
}

test("the pages and sections that messages, scripts and alert rules cite exist", () => {
  const files = execFileSync("git", ["ls-files", "-z", ...SOURCE_DIRECTORIES], {
    cwd: root,
    encoding: "utf8",
  })
    .split("\0")
    .filter((file) => !/^$|\.(md|test\.ts)$/.test(file) && existsSync(join(root, file)));
  const citations = files.flatMap((file) => {
    const source = readFileSync(join(root, file), "utf8");
    return source.includes(".md") ? listCitations(source).map((citation) => ({ file, citation })) : [];
  });
  expect(citations.filter(({ file }) => file === "deploy/monitoring/alerts.yaml").length).toBeGreaterThan(50);

  const broken = citations.filter(({ citation }) => !isResolved(citation));
  expect(broken.map(({ file, citation }) => `${file}: ${citation[0]}`)).toEqual([]);
});

test.each([
  ["See docs/overview.md.", true],
  ["See docs/absent.md.", false],
  ["manual=$current/docs/absent.md", false],
  ["See docs/overview.md#fog.", true],
  ["See docs/overview.md#absent.", false],
  ["{{ else }}docs{{ end }}/overview.md#fog", true],
  ["{{ else }}docs{{ end }}/overview.md#absent", false],
  ['See "Who learns\n  # what" in docs/overview.md.', true],
  ['See "Who learns\n  # nothing" in docs/overview.md.', false],
  ['echo "See \\"Absent\\" in docs/overview.md."', false],
])("whether %j resolves is %s", (source, expected) => {
  expect(listCitations(source).map(isResolved)).toEqual([expected]);
});
