import { readTextFile } from "@mobilecoin-ts/documents/files";
import { UserError } from "@mobilecoin-ts/operations";
import { type Command, Option } from "commander";
import { z } from "zod";
import { parseWholeNumber } from "../../../options/shared-options.ts";
import { printLine, printTable, type Terminal } from "../../../terminal/terminal.ts";
import { addServiceCall, callService, type RunningServiceOptions } from "./service-client.ts";

interface Listed {
  readonly webhook: { readonly id: string; readonly topic: string; readonly url: string };
  readonly progress: {
    readonly delivered_at?: number;
    readonly last_failure?: string;
    readonly is_stopped: boolean;
  };
}

interface NewWebhookOptions extends RunningServiceOptions {
  readonly topic: string;
  readonly allowPrivate?: boolean;
  readonly redirects: number;
  readonly headersFile?: string;
  readonly all?: boolean;
  readonly after?: string;
}

const removal = z.object({
  undelivered: z.object({ count: z.number().nullable(), has_more: z.boolean(), after: z.string() }),
});

/** Adds the commands that manage the webhooks of a running service. */
export function addWebhookCommands(service: Command, terminal: Terminal): void {
  const add = (name: string, description: string) => addServiceCall(service, name, description, "manage");
  add("webhooks", "list webhooks and the status of their last delivery").action(
    async (options: RunningServiceOptions) => {
      const { webhooks } = await callService<{ readonly webhooks: readonly Listed[] }>(
        options,
        "GET webhooks",
      );
      printTable(terminal, [
        ["id", "topic", "last delivery", "url", ""],
        ...webhooks.map(({ webhook: { id, topic, url }, progress }) => {
          const { delivered_at: time } = progress;
          return [
            id,
            topic,
            time === undefined ? "none" : new Date(time).toISOString(),
            url,
            stateOf(progress),
          ];
        }),
      ]);
    },
  );
  add("new-webhook", "register a webhook and print its signing secret, which is shown only once")
    .argument("<url>", "https://… or http://…")
    .addOption(
      new Option("--topic <topic>", 'events to send; "accounts" is the full-service message format')
        .choices(["deposits", "withdrawals", "invoices", "approvals", "accounts"])
        .default("deposits"),
    )
    .option("--allow-private", "allow a receiver on a private network or on this machine")
    .option("--redirects <n>", "maximum number of redirects to follow", parseWholeNumber(0, 10), 0)
    .option(
      "--headers-file <file>",
      'file with the headers that the receiver requires, one "Name: value" on each line',
    )
    .option("--all", "send all past events as well as new ones")
    .addOption(
      new Option(
        "--after <cursor>",
        "send the events after this cursor, as printed by remove-webhook",
      ).conflicts("all"),
    )
    .action(
      async (
        url: string,
        { topic, allowPrivate = false, redirects, headersFile, all, after, ...options }: NewWebhookOptions,
      ) => {
        const { secret } = await callService<{ readonly secret: string }>(options, "POST webhooks", {
          url,
          topic,
          redirects,
          allow_private: allowPrivate,
          headers: headersFile === undefined ? undefined : readHeaders(headersFile),
          after: all === true ? "" : after,
        });
        printLine(terminal, secret);
      },
    );
  const addById = (name: string, description: string) =>
    add(name, description).argument("<id>", "webhook id, as listed by the webhooks command");
  addById(
    "rotate-webhook",
    "replace a webhook's signing secret and print the new one, without skipping events",
  )
    .option(
      "--overlap <seconds>",
      "how long the old secret also signs messages (default: one day)",
      parseWholeNumber(0, 2 ** 32 - 1),
    )
    .addHelpText(
      "after",
      `
Give the new secret to the receiver before the overlap ends. A leaked secret is dangerous until the receiver stops accepting it.
If deliveries were failing, run resume-webhook to retry immediately.

Up to three old secrets can overlap, so you can rotate again if you lose the response. A rotation never extends an overlap.
A restored service uses the secrets in its backup, so take a new backup after a rotation.
`,
    )
    .action(async (id: string, options: RunningServiceOptions & { readonly overlap?: number }) => {
      const response = await callService(options, "POST webhooks/rotate", {
        id,
        overlap_seconds: options.overlap,
      });
      printLine(terminal, z.object({ secret: z.string() }).parse(response).secret);
    });
  addById("resume-webhook", "resume a stopped webhook from where it left off").action(
    async (id: string, options: RunningServiceOptions) => {
      await callService(options, "POST webhooks/resume", { id });
    },
  );
  addById("remove-webhook", "remove a webhook and report its undelivered events").action(
    async (id: string, options: RunningServiceOptions) => {
      const { undelivered } = removal.parse(await callService(options, "POST webhooks/remove", { id }));
      const { count, has_more: hasMore, after } = undelivered;
      const start = after === "" ? "--all" : `--after ${after}`;
      printLine(
        terminal,
        `Removed the webhook. Undelivered events: ${hasMore ? "more than " : ""}${count ?? "unknown"}.`,
      );
      printLine(
        terminal,
        `To continue without skipping events, run new-webhook with the same --topic and with ${start}`,
      );
    },
  );
}

/**
 * Reads a file of headers. A file keeps their credentials out of the process list and the shell's history. Errors quote
 * neither its text nor its path, in whose place a header may have been pasted.
 */
function readHeaders(path: string): Record<string, string> {
  const reject = (problem: string) => new UserError(`--headers-file ${problem}`, { exitCode: 2 });
  const lines = readTextFile(path, { name: "--headers-file" }).split("\n");
  const headers = new Map<string, string>();
  for (const [i, line] of lines.entries()) {
    if (line.trim() === "") continue;
    const [, name, value] = /^([^:]+):(.*)$/s.exec(line.trim()) ?? [];
    if (name === undefined || value === undefined)
      throw reject(`must have "Name: value" on each line, but line ${i + 1} does not`);
    if (headers.has(name)) throw reject(`must have each name once, but line ${i + 1} repeats one`);
    headers.set(name, value.trim());
  }
  if (headers.size === 0) throw reject("must have at least one header, but the file is empty");
  return Object.fromEntries(headers);
}

function stateOf({ is_stopped: isStopped, last_failure: failure }: Listed["progress"]): string {
  if (failure === undefined) return "";
  return `${isStopped ? "stopped" : "failing"}: ${failure}`;
}
