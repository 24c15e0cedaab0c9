import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { Devnet, nodeArchiveFolder, nodeLedgerFolder } from "@mobilecoin-ts/devnet";
import { doorJobs, type ScrapeJob } from "../../../deploy/monitoring/scrape-config.ts";
import { freePorts } from "../../../packages/node/service/src/run/free-ports.ts";
import { startMobilecoin } from "../../testkit/cli/mobilecoin.ts";

const portOf = (url: string): number => Number(new URL(url).port);

/** A local network that runs every server that exports metrics. */
export class ObservedNetwork implements AsyncDisposable {
  readonly jobs: readonly ScrapeJob[];
  readonly #devnet: Devnet;
  readonly #parts: AsyncDisposableStack;

  private constructor(devnet: Devnet, jobs: readonly ScrapeJob[], parts: AsyncDisposableStack) {
    this.#devnet = devnet;
    this.jobs = jobs;
    this.#parts = parts;
  }

  /** Starts the network and stores all of its data in the given directory. */
  static async start(directory: string): Promise<ObservedNetwork> {
    await using parts = new AsyncDisposableStack();
    const network = join(directory, "network");
    const options = { topology: "dense3", fog: true, walletService: true, anyPorts: true } as const;
    const devnet = parts.use(await Devnet.start(network, options));
    const { nodes, services } = devnet.plan;
    const [watcher = 0, distribution = 0] = await freePorts(2);
    const sources = nodes.map((node) => `[[sources]]\ntx_source_url = "${nodeArchiveFolder(node)}"\n`);
    const watched = join(directory, "watcher.toml");
    writeFileSync(watched, sources.join(""));
    const admin = (port: number) => ["--admin-listen-uri", `insecure-mca://127.0.0.1:${port}/`];
    const others = [
      [
        ...["watcher", "serve", "--sources-path", watched, "--watcher-db", join(directory, "watcher")],
        ...["--client-listen-uri", "insecure-watcher://127.0.0.1:0/", ...admin(watcher)],
      ],
      [
        ...["ledger-distribution", "--ledger-path", nodeLedgerFolder(nodes[0]!)],
        ...["--dest", join(directory, "archive"), ...admin(distribution)],
      ],
    ];
    for (const words of others) await parts.use(startMobilecoin(words)).says(/insecure-mca:/);
    const { app, walletService = "" } = services!;
    const jobs: readonly ScrapeJob[] = [
      { job: "consensus", ports: nodes.map(({ adminPort }) => adminPort) },
      ...doorJobs(portOf(app)),
      { job: "wallet-service", ports: [portOf(walletService)] },
      { job: "watcher", ports: [watcher] },
      { job: "ledger-distribution", ports: [distribution] },
    ];
    return new ObservedNetwork(devnet, jobs, parts.move());
  }

  /**
   * Generates activity on every server: a wallet service payment, a new block, an explorer request and a Fog report
   * request.
   */
  async work(): Promise<void> {
    const { app, fogReport, walletService } = this.#devnet.plan.services!;
    const call = async (method: string, params: object) => {
      const body = JSON.stringify({ jsonrpc: "2.0", id: 1, method, params });
      const headers = { "content-type": "application/json" };
      const response = await (
        await fetch(`${walletService}/wallet/v2`, { method: "POST", headers, body })
      ).json();
      if (response.result === undefined) throw new Error(`${method}: ${JSON.stringify(response.error)}`);
      return response.result;
    };
    const { account_map: accounts } = await call("get_accounts", {});
    const [account] = Object.values<{ id: string; main_address: string }>(accounts);
    await call("build_and_submit_transaction", {
      account_id: account!.id,
      recipient_public_address: account!.main_address,
      amount: { value: "1", token_id: "0" },
    });
    await this.#devnet.run({ command: "make-block" });
    await fetch(`${app}/api/v1/status`);
    const report = { method: "POST", headers: { "content-type": "application/json" }, body: "{}" };
    await fetch(`${fogReport}/report.ReportAPI/GetReports`, report);
  }

  [Symbol.asyncDispose](): Promise<void> {
    return this.#parts.disposeAsync();
  }
}
