import { appendFileSync, existsSync, mkdirSync, readFileSync } from "node:fs";
import { join, relative } from "node:path";
import { z } from "zod";
import { readStages } from "../../../testkit/package/containerfile.ts";
import { ROOT } from "../paths.ts";
import { Container } from "../sandbox/container.ts";
import type { Sandbox } from "../sandbox/sandbox.ts";
import { addFile, baseImage, type Image, SOURCES } from "./image.ts";

/** The id of the user that servers run as. */
export const SERVICE_USER = 10_001;
const COMPILE_CACHE = "/var/cache/mobilecoin";
const AUTHORITIES = "/etc/public-authorities.pem";

/**
 * Builds the last stage of the Containerfile, as a container engine does by default. Installing the package adds a
 * `mobilecoin` command that runs the repository's sources.
 *
 * @param authority A PEM certificate that the command trusts, in place of a public certificate authority.
 * @throws Error if the stage has an instruction that this function does not understand.
 */
export function mobilecoinImage(sandbox: Sandbox, authority?: string): Image {
  const base = baseImage(sandbox.newDirectory());
  const cache = {
    source: join(ROOT, ".state/deployment-compile-cache"),
    target: COMPILE_CACHE,
    isWritable: true,
  };
  mkdirSync(cache.source, { recursive: true });
  let image: Image = { ...base, mounts: [...base.mounts, cache] };
  const { files } = image;
  const { name, version } = z
    .object({ name: z.string(), version: z.string() })
    .parse(JSON.parse(readFileSync(join(ROOT, "package.json"), "utf8")));
  const words = (text: string) => z.array(z.string()).parse(JSON.parse(text));

  const copy = (source = "", target = ""): void => {
    const isPackage = source === `dist/${name}-${version}.tgz`;
    addFile(files, target, isPackage ? "" : readFileSync(join(sandbox.deploy, relative("deploy", source))));
  };
  const run = (command: string): void => {
    const inputs = /^sh (\S+\/install\.sh) (\S+) \/usr\/local$/.exec(command)?.slice(1);
    const [, id, home, user] =
      /^useradd --uid (\d+) --user-group --create-home --home-dir (\S+) (\S+)$/.exec(command) ?? [];
    if (inputs?.every((path) => existsSync(join(files, path)))) installCommand(files, authority);
    else if (home !== undefined) {
      appendFileSync(join(files, "etc/passwd"), `${user}:x:${id}:${id}::${home}:/bin/sh\n`);
      mkdirSync(join(files, home), { recursive: true });
      image = { ...image, env: { ...image.env, HOME: home } };
    } else if (!command.startsWith("rm -r "))
      throw new Error(`cannot run this Containerfile command: ${command}`);
  };

  /** The instructions that the stand-in already satisfies, or that Kubernetes ignores. */
  const satisfied = [
    `FROM docker.io/library/node:${Number.parseInt(process.versions.node, 10)}.`,
    `USER ${SERVICE_USER}:${SERVICE_USER}`,
    "STOPSIGNAL SIGTERM",
    "HEALTHCHECK ",
  ];
  for (const { keyword, text } of readStages(join(sandbox.deploy, "container/Containerfile")).at(-1) ?? []) {
    if (keyword === "COPY") copy(...text.split(" "));
    else if (keyword === "RUN") text.split(" && ").forEach(run);
    else if (keyword === "WORKDIR") image = { ...image, workingDirectory: text };
    else if (keyword === "ENTRYPOINT") image = { ...image, entrypoint: words(text) };
    else if (keyword === "CMD") image = { ...image, cmd: words(text) };
    else if (!satisfied.some((start) => `${keyword} ${text}`.startsWith(start))) {
      throw new Error(`cannot build the last stage of the Containerfile: ${keyword} ${text}`);
    }
  }
  return image;
}

function installCommand(files: string, authority: string | undefined): void {
  if (authority !== undefined) addFile(files, AUTHORITIES, authority);
  const script = [
    "#!/bin/sh",
    `export NODE_COMPILE_CACHE=${COMPILE_CACHE}`,
    ...(authority === undefined ? [] : [`export NODE_EXTRA_CA_CERTS=${AUTHORITIES}`]),
    `exec node ${SOURCES}/apps/cli/src/main.ts "$@"`,
  ];
  addFile(files, "/usr/local/bin/mobilecoin", `${script.join("\n")}\n`);
}

/** Fills the compile cache once, because otherwise every server would compile the TypeScript sources as it starts. */
export function precompile(sandbox: Sandbox, image: Image): Promise<void> {
  const commands = `${SOURCES}/apps/cli/src/commands/*/{consensus-node,fog-*,ledger*,watcher,admin-*,key-image-store}`;
  const script = `for (const file of fs.globSync("${commands}/command.ts")) await import(file);`;
  return new Container(sandbox, {
    name: "precompile",
    image,
    command: ["node", "--eval", script],
    env: { NODE_COMPILE_CACHE: COMPILE_CACHE },
    mounts: [],
    user: SERVICE_USER,
    group: SERVICE_USER,
    workingDirectory: "/",
    isRootReadOnly: true,
  }).succeeded();
}
