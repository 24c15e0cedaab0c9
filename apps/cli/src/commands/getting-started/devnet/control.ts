import type { commandDevnet, FogFault, NetworkCommand } from "@mobilecoin-ts/devnet";
import {
  DEFAULT_SNAPSHOT_NAME,
  FOG_FAULTS,
  MAX_MINED_BLOCKS,
} from "@mobilecoin-ts/devnet/internal/constants";
import { UserError } from "@mobilecoin-ts/operations";
import { type Command, Option } from "commander";
import { type CommandContext, dataDirFor } from "../../../context/command-context.ts";
import {
  addDataDirOption,
  addJsonOption,
  examples,
  parseWholeNumber,
  type SharedOptions,
} from "../../../options/shared-options.ts";
import { Progress } from "../../../terminal/progress.ts";
import { printJson, printLine } from "../../../terminal/terminal.ts";
import { STATUS_COLUMNS, showStatus, statusLines } from "./status.ts";

const DELAY_HINT =
  "Waiting for the network, which may still be starting. If you suspended it with Ctrl-Z, run fg or bg there.\n";
const DELAY_HINT_MS = 3_000;

const STOP_NOTES = `
It also succeeds if no network is running. Use it in scripts, because npm does not always forward SIGTERM.
`;

const MINE_NOTES = `
Mined blocks bypass consensus, so the nodes restart and forget their pending transactions. The command
finishes once Fog wallets can see the blocks. Ctrl-C keeps the blocks mined so far.
`;

const SNAPSHOT_NOTES = {
  snapshot: `
A snapshot contains the ledgers, Fog, the explorer, the wallet service, the fees and the block version.
Taking one restarts the network and clears its faults. It is not possible with --database.
`,
  revert: `
The network restarts, and its faults are cleared. All snapshots remain available.

The data directory's accounts forget payments that are not in the ledger, the devnet's wallet service
forgets later accounts, and the web wallet resyncs. Any other wallet that has synced a discarded block
needs a new store. Restart a wallet service of your own, with a new --wallet-db if it reports ledgerMismatch.
`,
};

interface StatusOptions extends SharedOptions {
  readonly watch?: boolean;
}

/** Adds `mobilecoin devnet status` and the subcommands that control a running network. */
export function addDevnetControlCommands(devnet: Command, context: CommandContext): void {
  const { terminal } = context;
  /**
   * Returns a subcommand's options merged with those of its parent command. Merging is necessary because the parent
   * parses any shared option that appears before the subcommand name.
   */
  const optionsOf = <Options extends SharedOptions>(command: Command) => {
    const options = command.optsWithGlobals<Options>();
    return { ...options, dataDir: dataDirFor(context, options.dataDir) };
  };
  const explainDelay = <Result>(request: Promise<Result>): Promise<Result> => {
    const timer = setTimeout(() => terminal.err.write(DELAY_HINT), DELAY_HINT_MS);
    return request.finally(() => clearTimeout(timer));
  };
  /** Sends a command. It can take long on a healthy network, so only a slow response to a probe is reported. */
  const send: typeof commandDevnet = async (dataDir, ...request) => {
    const { findNode } = await import("@mobilecoin-ts/devnet/internal");
    await explainDelay(findNode(dataDir));
    return (await import("@mobilecoin-ts/devnet")).commandDevnet(dataDir, ...request);
  };

  addJsonOption(addDataDirOption(devnet.command("status")))
    .description("show the status of each node in the running network")
    .addOption(new Option("--watch", "refresh continuously until Ctrl-C").conflicts("json"))
    .addHelpText("after", `${STATUS_COLUMNS}${examples("mobilecoin devnet status --watch")}`)
    .action(async (_options: StatusOptions, command: Command) => {
      const { dataDir, watch, json } = optionsOf<StatusOptions>(command);
      const { DevnetError, devnetStatus } = await import("@mobilecoin-ts/devnet");
      const { interruptible } = await import("../../../core/interruptible.ts");
      const nodes = await explainDelay(devnetStatus(dataDir));
      if (json === true) return printJson(terminal, nodes);
      if (watch !== true) {
        for (const line of statusLines(nodes)) printLine(terminal, line);
        return;
      }
      const stopped = new AbortController();
      const statusNow = async () => {
        try {
          return await explainDelay(devnetStatus(dataDir));
        } catch (error) {
          if (!(error instanceof DevnetError)) throw error;
          stopped.abort();
          return undefined;
        }
      };
      await interruptible("the network is still running", (signal) =>
        showStatus(terminal, statusNow, AbortSignal.any([signal, stopped.signal]), [
          "Press Ctrl-C to exit. The network keeps running.",
        ]),
      );
      if (stopped.signal.aborted) printLine(terminal, "The network has stopped.");
    });

  addDataDirOption(devnet.command("stop"))
    .description("stop the running network and wait until its ports are free; its data is kept")
    .addHelpText("after", `${STOP_NOTES}${examples("mobilecoin devnet stop")}`)
    .action(async (_options: SharedOptions, command: Command) => {
      const { dataDir } = optionsOf(command);
      // At the network's own prompt, this command must finish before the network can stop.
      if (context.running?.dataDir === dataDir) return void process.emit("SIGTERM");
      const { stopDevnet } = await import("@mobilecoin-ts/devnet/internal");
      const wasRunning = await explainDelay(stopDevnet(dataDir));
      printLine(terminal, wasRunning ? "The network has stopped." : `No network is running in ${dataDir}.`);
    });

  addJsonOption(addDataDirOption(devnet.command("mine")))
    .description("append blocks that contain no payments, for example to let a payment expire")
    .argument("<count>", `number of blocks, 1 to ${MAX_MINED_BLOCKS}`, parseWholeNumber(1, MAX_MINED_BLOCKS))
    .addHelpText("after", `${MINE_NOTES}${examples("mobilecoin devnet mine 1000")}`)
    .action(async (count: number, _options: SharedOptions, command: Command) => {
      const { dataDir, json } = optionsOf(command);
      const { interruptible } = await import("../../../core/interruptible.ts");
      const blockIndex = await interruptible(
        "the blocks mined so far remain in the ledger",
        async (signal) => {
          using progress = new Progress();
          return await send(
            dataDir,
            { command: "mine", count },
            {
              signal,
              onProgress: ({ stage, done }) =>
                progress.show(`${stage === "fog" ? "Fog has read" : "Mined"} ${done} of ${count} blocks`),
            },
          );
        },
      );
      if (json === true) return printJson(terminal, { blockIndex });
      printLine(
        terminal,
        `Mined ${count} ${count === 1 ? "block" : "blocks"}. The latest block is ${blockIndex}.`,
      );
    });

  const addSnapshotCommand = (verb: "snapshot" | "revert", description: string, done: string): void => {
    addJsonOption(addDataDirOption(devnet.command(verb)))
      .description(description)
      .argument("[name]", "name of the snapshot, up to 200 characters", DEFAULT_SNAPSHOT_NAME)
      .addHelpText(
        "after",
        `${SNAPSHOT_NOTES[verb]}${examples(`mobilecoin devnet ${verb} "before checkout"`)}`,
      )
      .action(async (name: string, _options: SharedOptions, command: Command) => {
        const { dataDir, json } = optionsOf(command);
        const { interruptible } = await import("../../../core/interruptible.ts");
        if (json !== true) terminal.err.write(`A ${verb} restarts the network. Please wait.\n`);
        const blockIndex = await interruptible(
          `the network finishes the ${verb} if it has started it`,
          (signal) => send(dataDir, { command: verb, name }, { signal }),
        );
        if (json === true) return printJson(terminal, { name, blockIndex });
        printLine(terminal, `${done} ${JSON.stringify(name)}. The latest block is ${blockIndex}.`);
      });
  };
  addSnapshotCommand(
    "snapshot",
    "save the network's state, replacing any snapshot with the same name",
    "Saved the snapshot",
  );
  addSnapshotCommand("revert", "restore a snapshot, discarding all later blocks", "Reverted to the snapshot");

  const add = (
    name: string,
    description: string,
    commandOf: (nodes: string[]) => NetworkCommand,
    done: (nodes: string[]) => string,
  ): void => {
    addDataDirOption(devnet.command(name))
      .description(description)
      .action(async (...args: unknown[]) => {
        const command = args.at(-1) as Command;
        await send(optionsOf(command).dataDir, commandOf(command.args));
        printLine(terminal, done(command.args));
      });
  };
  const one =
    (command: "stop-node" | "kill-node" | "start-node") =>
    ([node = ""]: string[]): NetworkCommand => ({ command, node });
  add("stop-node <node>", "stop a node gracefully", one("stop-node"), ([node]) => `${node} has stopped.`);
  add(
    "kill-node <node>",
    "kill a node abruptly (with SIGKILL if nodes run in separate processes)",
    one("kill-node"),
    ([node]) => `${node} was killed.`,
  );
  add("start-node <node>", "restart a stopped node", one("start-node"), ([node]) => `${node} is running.`);
  add(
    "partition <nodes...>",
    "disconnect these nodes from the rest of the network; they stay connected to each other",
    (nodes) => ({ command: "partition", nodes }),
    (nodes) =>
      `Partitioned from the other nodes: ${nodes.join(", ")}. To reconnect them, run: mobilecoin devnet heal`,
  );
  add(
    "fail-fog <fault>",
    `inject a Fog fault: ${FOG_FAULTS.join(", ")}`,
    ([fault]) => ({ command: "fail-fog", fault: faultOf(fault) }),
    ([fault]) => `Injected the Fog fault ${fault}. To clear it, run: mobilecoin devnet heal`,
  );
  add(
    "rotate-fog-key",
    "rotate the ingress key used to encrypt Fog hints",
    () => ({ command: "rotate-fog-key" }),
    () => "Reports now publish the new key. Blocks are scanned with both keys until the old one expires.",
  );
  add(
    "heal",
    "reconnect all nodes and clear Fog faults",
    () => ({ command: "heal" }),
    () => "All nodes are connected again.",
  );
}

function faultOf(text: string | undefined): FogFault {
  const fault = FOG_FAULTS.find((name) => name === text);
  if (fault !== undefined) return fault;
  throw new UserError(`unknown Fog fault "${text}"`, { advice: `expected one of: ${FOG_FAULTS.join(", ")}` });
}
