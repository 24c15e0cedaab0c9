/**
 * Selects the pages and deployment files that a package installs. Apart from the package's README, each keeps its path in
 * the repository, because messages, alerts and procedures cite those paths.
 */
import { globSync, readFileSync, statSync } from "node:fs";
import { join, posix } from "node:path";
import { COMMANDS_FOLDER } from "./manifests.ts";
import { BUILT_FOLDER } from "./published.ts";
import { locateFile, type Release } from "./release.ts";
import { readManifest, type WorkspacePackage } from "./workspace.ts";

const README = "README.md";

/** The pages for app developers, who may have only the client package. */
const CLIENT_PAGES = [
  "docs/sdk/*.md",
  "docs/wallet-service/{accept-payments,access,deposits,exchange,invoices,withdrawals}.md",
  "docs/reference/sdk/{README,errors,tasks/*,service/*}.md",
];

/** Matches code, which must stay unchanged, or a relative link or image. A link's label may be an image. */
const CODE_OR_LINK =
  /```[\s\S]*?```|`[^`\n]*`|(!?)\[((?:[^[\]]|\[[^[\]]*\])*)\]\((?![a-z]+:)([^()#\s]+)(#[^)\s]+)?\)/g;

interface Link {
  /** An exclamation mark for an image, and otherwise empty. */
  readonly prefix: string;
  readonly label: string;
  /** The linked file's path in the repository. */
  readonly target: string;
  readonly anchor: string;
}

export interface Document {
  /** The file's path in the repository. */
  readonly source: string;
  /** A page's text with its links adjusted. Other files are copied unchanged. */
  readonly text: string | undefined;
}

/**
 * Returns the documentation of the `client` package, or by default of the combined package, by installed path. In a
 * release, the README links to the tagged source, because npmjs.com resolves a relative link against the repository's
 * default branch instead of the package.
 */
export function collectDocumentation(
  root: string,
  client?: WorkspacePackage,
  release?: Release,
): ReadonlyMap<string, Document> {
  // npm reads this list for installs from git, so they get the same files as the tarball.
  const { name, files = [] } = readManifest(root);
  const manual = listFiles(
    root,
    files.filter((entry) => entry !== BUILT_FOLDER && entry !== COMMANDS_FOLDER),
    // Ansible leaves these next to the playbook's plugins.
    ["**/__pycache__"],
  );

  const sources = client === undefined ? manual : ["LICENSE", ...listFiles(root, CLIENT_PAGES)];
  const paths = new Map(sources.map((source) => [source, source]));
  paths.delete(README);
  paths.set(posix.join(client?.folder.replaceAll("\\", "/") ?? "", README), README);

  const describeLocation = (target: string) =>
    manual.includes(target) ? `the \`${name}\` package` : "the source repository";
  return new Map(
    Array.from(paths, ([source, path]): [string, Document] => {
      if (!source.endsWith(".md")) return [path, { source, text: undefined }];
      const page = readFileSync(join(root, source), "utf8");
      const text =
        release !== undefined && path === README
          ? linkToRelease(page, source, release)
          : relinkPage(page, source, paths, describeLocation);
      return [path, { source, text }];
    }),
  );
}

/**
 * Returns a page whose relative links point to installed files. Any other relative link becomes text that says where
 * its target is. `paths` maps the repository's paths to installed ones.
 */
export function relinkPage(
  text: string,
  source: string,
  paths: ReadonlyMap<string, string>,
  describeLocation: (target: string) => string,
): string {
  const directory = posix.dirname(paths.get(source) ?? source);
  return replaceLinks(text, source, ({ prefix, label, target, anchor }) => {
    const isDirectory = [...paths.values()].some((path) => path.startsWith(`${target}/`));
    const installed = isDirectory ? target : paths.get(target);
    if (installed === undefined) return `${label} (\`${target}\` in ${describeLocation(target)})`;
    return `${prefix}[${label}](${posix.relative(directory, installed) || "."}${anchor})`;
  });
}

/** Returns the repository paths that a page's relative links and images point to. */
export function listLinkTargets(text: string, source: string): string[] {
  const targets: string[] = [];
  replaceLinks(text, source, ({ label, target }) => {
    targets.push(target);
    return label;
  });
  return targets;
}

function linkToRelease(text: string, source: string, release: Release): string {
  return replaceLinks(
    text,
    source,
    ({ prefix, label, target, anchor }) =>
      `${prefix}[${label}](${locateFile(release, target, prefix === "!")}${anchor})`,
  );
}

/** Returns the page at `source` with each relative link and image replaced by the result of `format`. */
export function replaceLinks(text: string, source: string, format: (link: Link) => string): string {
  return text.replace(
    CODE_OR_LINK,
    (code, prefix: string, label: string, href?: string, anchor: string = "") => {
      if (href === undefined) return code;
      const target = posix.join(posix.dirname(source), href).replace(/\/$/, "");
      return format({ prefix, label: replaceLinks(label, source, format), target, anchor });
    },
  );
}

function listFiles(root: string, patterns: readonly string[], exclude: readonly string[] = []): string[] {
  return globSync(patterns, { cwd: root, exclude })
    .filter((path) => statSync(join(root, path)).isFile())
    .map((path) => path.replaceAll("\\", "/"));
}
