import { type Command, Option } from "commander";
import { parseWholeNumber } from "../../options/shared-options.ts";
import { printLine, printTable, type Terminal } from "../../terminal/terminal.ts";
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
  readonly all?: boolean;
}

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
    .option("--all", "send all past events as well as new ones")
    .action(
      async (url: string, { topic, allowPrivate = false, redirects, all, ...options }: NewWebhookOptions) => {
        const { secret } = await callService<{ readonly secret: string }>(options, "POST webhooks", {
          ...{ url, topic, redirects, allow_private: allowPrivate },
          ...(all === true ? { after: "" } : {}),
        });
        printLine(terminal, secret);
      },
    );
  for (const [verb, description] of [
    ["resume", "resume a stopped webhook from where it left off"],
    ["remove", "remove a webhook"],
  ] as const) {
    add(`${verb}-webhook`, description)
      .argument("<id>", "webhook id, as listed by the webhooks command")
      .action(async (id: string, options: RunningServiceOptions) => {
        await callService(options, `POST webhooks/${verb}`, { id });
      });
  }
}

function stateOf({ is_stopped: isStopped, last_failure: failure }: Listed["progress"]): string {
  if (failure === undefined) return "";
  return `${isStopped ? "stopped" : "failing"}: ${failure}`;
}
