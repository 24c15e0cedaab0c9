import type { Command } from "commander";
import { parseWholeNumber } from "../../../options/shared-options.ts";
import { printLine, printTable, type Terminal } from "../../../terminal/terminal.ts";
import { addServiceCall, callService, type RunningServiceOptions } from "./service-client.ts";

interface Approval {
  readonly id: number;
  readonly by: string;
  readonly expires_at: number;
  readonly payout: {
    readonly payees: readonly {
      readonly address: string;
      readonly amount: { readonly value: string; readonly token_id: string };
    }[];
  };
}

interface AuditPage {
  readonly entries: readonly { readonly position: number }[];
}

interface AuditOptions extends RunningServiceOptions {
  readonly from: number;
}

const parseId = parseWholeNumber(0, Number.MAX_SAFE_INTEGER);

/** Adds the commands for payments that need approval from a second API key, and for the audit log. */
export function addApprovalCommands(service: Command, terminal: Terminal): void {
  addServiceCall(service, "approvals", "list payments that are waiting for approval", "read").action(
    async (options: RunningServiceOptions) => {
      const { approvals } = await callService<{ readonly approvals: readonly Approval[] }>(
        options,
        "GET approvals/pending",
      );
      printTable(terminal, [
        ["id", "key", "until", "value", "token", "to"],
        ...approvals.flatMap(({ id, by, expires_at, payout }) =>
          payout.payees.map(({ address, amount }) => [
            ...[`${id}`, by, new Date(expires_at).toISOString()],
            ...[amount.value, amount.token_id, address],
          ]),
        ),
      ]);
    },
  );
  const addDecision = (name: string, description: string, approve: boolean) =>
    addServiceCall(service, name, description, "approve")
      .argument("<id>", "approval id, as listed by the approvals command", parseId)
      .action(async (id: number, options: RunningServiceOptions) => {
        await callService(options, "POST approvals", { id, approve });
      });
  addDecision("approve", "approve a payment requested by another API key", true);
  addDecision("refuse", "reject a payment requested by another API key", false);
  addServiceCall(service, "audit-log", "print the audit log, one JSON object per line", "manage")
    .option("--from <position>", "position of the first entry to print", parseId, 0)
    .action(async ({ from, ...options }: AuditOptions) => {
      for (let next = from; ;) {
        const { entries } = await callService<AuditPage>(options, `GET audit-log?from=${next}&limit=1000`);
        for (const entry of entries) printLine(terminal, JSON.stringify(entry));
        const last = entries.at(-1);
        if (last === undefined) return;
        next = last.position + 1;
      }
    });
}
