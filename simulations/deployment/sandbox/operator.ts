import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { text } from "node:stream/consumers";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { readProcedure } from "../../../testkit/cli/procedure.ts";
import type { Image, Mount } from "../images/image.ts";
import { Container } from "./container.ts";
import type { Sandbox } from "./sandbox.ts";

const STEP_FINISHED = "@@ step finished";

export interface OperatorOptions {
  /** The image that provides the `mobilecoin` command. */
  readonly image: Image;
  /** A shell command that this process implements, such as `kubectl`. `run` returns the command's output. */
  readonly tool: { readonly name: string; run(args: readonly string[]): Promise<string> };
  /** The working directory, in which `deploy` leads to the deployment files. */
  readonly directory: string;
  readonly mounts?: readonly Mount[];
  readonly env?: Readonly<Record<string, string>>;
}

/** The root shell of an operator who follows the manual. A command that fails ends the shell and fails the check. */
export class Operator {
  readonly #shell: Container;
  readonly #lines: AsyncIterator<string>;

  constructor(sandbox: Sandbox, { image, tool, directory, mounts = [], env = {} }: OperatorOptions) {
    const sockets = sandbox.newDirectory();
    createServer(async (request, response) => {
      const args = (await text(request)).split("\0").slice(0, -1);
      const output = await tool.run(args).catch((error: unknown) => {
        sandbox.fail(new Error(`${tool.name} ${args.join(" ")}: ${reasonOf(error)}`));
      });
      if (output !== undefined) response.end(output);
    }).listen(join(sockets, "socket"));
    const relay = `printf '%s\\0' "$@" | curl -sS --unix-socket /run/tool/socket --data-binary @- http://localhost/`;
    writeFileSync(join(sockets, tool.name), `#!/bin/bash\n${relay}\n`, { mode: 0o755 });

    mkdirSync(join(directory, "deploy"));
    this.#shell = new Container(sandbox, {
      name: "operator",
      image,
      command: ["bash", "-e", "-o", "pipefail"],
      env: { ...env, PATH: `/run/tool:${image.env.PATH}`, HOME: "/root" },
      mounts: [
        { source: directory, target: "/root", isWritable: true },
        { source: sandbox.deploy, target: "/root/deploy" },
        { source: sockets, target: "/run/tool" },
        ...mounts,
      ],
      user: 0,
      group: 0,
      workingDirectory: "/root",
      isRootReadOnly: false,
    }).keepRunning();
    this.#lines = createInterface(this.#shell.process.stdout)[Symbol.asyncIterator]();
  }

  /** Runs shell commands to completion. */
  async #run(commands: string): Promise<void> {
    this.#shell.process.stdin.write(`{\n${commands}\n} < /dev/null\necho "${STEP_FINISHED}"\n`);
    for (;;) {
      const line = await this.#lines.next();
      if (line.done === true) return this.#shell.succeeded();
      if (line.value.endsWith(STEP_FINISHED)) return;
    }
  }

  /** Creates the keys, certificates and origin block that every deployment starts from. */
  async createNetworkFiles(): Promise<void> {
    await this.follow("tasks/02-certificates.md#create-the-certificates");
    await this.follow("deployment.md#create-the-networks-files");
  }

  /** Runs the `sh` blocks of a page in the operator manual, up to the first one that starts a server in a terminal. */
  async follow(page: string): Promise<void> {
    for (const { isServer, commands } of readProcedure(page).steps) {
      if (isServer) return;
      await this.#run(commands);
    }
  }
}
