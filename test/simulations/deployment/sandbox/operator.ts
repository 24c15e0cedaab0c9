import { mkdirSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { join } from "node:path";
import { text } from "node:stream/consumers";
import { reasonOf } from "@mobilecoin-ts/runtime";
import { checkInputs, readProcedure } from "../../../testkit/cli/procedure.ts";
import type { Image, Mount } from "../images/image.ts";
import { Container, type ContainerOptions } from "./container.ts";
import type { Sandbox } from "./sandbox.ts";

export interface OperatorOptions {
  /** The image that provides the `mobilecoin` command. */
  readonly image: Image;
  /** The shell commands that this process implements, such as `kubectl`, by name. Each returns the command's output. */
  readonly tools: Readonly<Record<string, (args: readonly string[]) => Promise<string>>>;
  /** The working directory, in which `deploy` leads to the deployment files. */
  readonly directory: string;
  readonly mounts?: readonly Mount[];
}

/** An operator who follows each procedure of the manual as root, in a new `set -eu` shell. */
export class Operator {
  readonly #sandbox: Sandbox;
  readonly #shell: Omit<ContainerOptions, "command">;

  constructor(sandbox: Sandbox, { image, tools, directory, mounts = [] }: OperatorOptions) {
    this.#sandbox = sandbox;
    const sockets = sandbox.newDirectory();
    for (const [name, run] of Object.entries(tools)) {
      createServer(async (request, response) => {
        const args = (await text(request)).split("\0").slice(0, -1);
        const output = await run(args).catch((error: unknown) => {
          sandbox.fail(new Error(`${name} ${args.join(" ")}: ${reasonOf(error)}`));
        });
        if (output !== undefined) response.end(output);
      }).listen(join(sockets, `${name}.socket`));
      const relay = `printf '%s\\0' "$@" | curl -sS --unix-socket /run/tool/${name}.socket --data-binary @- http://localhost/`;
      writeFileSync(join(sockets, name), `#!/bin/bash\n${relay}\n`, { mode: 0o755 });
    }

    mkdirSync(join(directory, "deploy"));
    this.#shell = {
      name: "operator",
      image,
      env: { PATH: `/run/tool:${image.env.PATH}`, HOME: "/root" },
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
    };
  }

  /** Creates the keys, certificates and origin block that every deployment starts from. */
  async createNetworkFiles(): Promise<void> {
    await this.follow("fog-certificates.md#create-report-certificates");
    await this.follow("deployment.md#create-the-networks-files");
  }

  /** Runs a procedure's `sh` blocks. Throws if a command fails, or if the page does not declare an input. */
  async follow(link: string, inputs: Readonly<Record<string, string>> = {}): Promise<void> {
    const procedure = readProcedure(link);
    checkInputs(procedure, inputs);
    const script = procedure.steps.map(({ commands }) => commands).join("");
    const shell = new Container(this.#sandbox, {
      ...this.#shell,
      command: ["bash", "--norc", "-euo", "pipefail", "-c", script],
      env: { ...this.#shell.env, ...inputs },
    });
    shell.process.stdin.end();
    await shell.succeeded();
  }
}
