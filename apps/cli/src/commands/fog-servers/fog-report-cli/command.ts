import { readFileSync } from "node:fs";
import { Code, ConnectError } from "@connectrpc/connect";
import { AccountKey, type PublicAddress, parsePubFile } from "@mobilecoin-ts/account";
import { bytesToHex } from "@mobilecoin-ts/crypto";
import { FogError, type FogReportList, ReportResolver, unverifiedIngressKey } from "@mobilecoin-ts/fog";
import { fetchReportList } from "@mobilecoin-ts/fog/client";
import { UserError } from "@mobilecoin-ts/operations";
import { readIdentities, readRoot } from "@mobilecoin-ts/operations/trust";
import { sleep } from "@mobilecoin-ts/runtime";
import { grpcTransport } from "@mobilecoin-ts/service/client";
import { ServiceUri } from "@mobilecoin-ts/wire";
import { type Command, Option } from "commander";
import type { CommandContext } from "../../../context/command-context.ts";
import { required, uriOf } from "../../../options/service-options.ts";
import { examples, parseSeconds } from "../../../options/shared-options.ts";
import type { Terminal } from "../../../terminal/terminal.ts";

interface ReportCliOptions {
  readonly chainId: string;
  readonly publicAddress?: string;
  readonly fogUrl?: ServiceUri;
  readonly fogReportId?: string;
  readonly fogSpki?: string;
  readonly retrySeconds: number;
  readonly showExpiry?: boolean;
  /** False if `--no-validate` is passed. */
  readonly validate: boolean;
  readonly identities?: string;
  readonly root?: string;
}

const PAUSE_MS = 500;

/**
 * Adds `mobilecoin fog-report-cli`, which prints the public key that a sender would use to encrypt the Fog hint for an
 * address. Its options and output match the reference implementation.
 */
export function addFogReportCliCommand(program: Command, { terminal }: CommandContext): void {
  program
    .command("fog-report-cli")
    .description("fetch the ingress key from a Fog report server and validate it as a sender would")
    .addOption(required("--chain-id <id>", "chain id of the network", "MC_CHAIN_ID"))
    .addOption(
      new Option("-p, --public-address <file>", ".pub file with the recipient's address")
        .env("MC_PUBLIC_ADDRESS")
        .conflicts(["fogUrl", "fogReportId", "fogSpki"]),
    )
    .addOption(
      new Option("-u, --fog-url <uri>", "report server to query if no address is specified")
        .env("MC_FOG_URL")
        .argParser(uriOf("fogReport")),
    )
    .addOption(
      new Option("-i, --fog-report-id <id>", "report to use (default: the report with an empty id)").env(
        "MC_FOG_REPORT_ID",
      ),
    )
    .addOption(
      new Option(
        "-s, --fog-spki <base64>",
        "Fog authority key (the root certificate's SubjectPublicKeyInfo), which each Fog address signs",
      ).env("MC_FOG_SPKI"),
    )
    .addOption(
      new Option("-r, --retry-seconds <s>", "how long to wait for the first report, in seconds")
        .env("MC_RETRY_SECONDS")
        .default(10)
        .argParser(parseSeconds),
    )
    .addOption(
      new Option("-v, --show-expiry", "print JSON that includes the block at which the key expires").env(
        "MC_SHOW_EXPIRY",
      ),
    )
    .addOption(
      new Option("-n, --no-validate", "trust the server's response without validating it").env(
        "MC_NO_VALIDATE",
      ),
    )
    .option("--identities <file>", "JSON file of trusted ingest enclaves")
    .option("--root <file>", "root certificate to trust instead of Intel's, in PEM or DER (development only)")
    .addHelpText(
      "after",
      examples(
        "mobilecoin fog-report-cli --chain-id main --public-address alice.pub --identities trusted-identities.json",
        "mobilecoin fog-report-cli --chain-id local --fog-url insecure-fog://localhost:6200 --no-validate --show-expiry",
      ),
    )
    .action((options: ReportCliOptions) => show(options, terminal));
}

async function show(options: ReportCliOptions, terminal: Terminal): Promise<void> {
  const address = addressOf(options);
  const url = address?.fogReportUrl ?? options.fogUrl?.href;
  if (url === undefined || url === "") {
    throw new UserError("no report server was specified", { advice: "pass --public-address or --fog-url" });
  }
  if (options.validate && address === undefined) {
    throw new UserError("cannot validate the server's key without an address or a Fog authority", {
      advice: "pass --public-address or --fog-spki, or skip validation with --no-validate",
    });
  }
  const list = await fetchReports(url, options);
  const { key, expiry } =
    options.validate && address !== undefined
      ? await verified(address, list, options)
      : unverified(list, address?.fogReportId ?? options.fogReportId ?? "");
  // Scripts use the output verbatim, so omit the trailing newline.
  terminal.out.write(
    options.showExpiry === true
      ? `{"pubkey":"${bytesToHex(key)}","pubkey_expiry":${expiry}}`
      : bytesToHex(key),
  );
}

/** Returns the specified address, or a random address that uses the specified Fog service. */
function addressOf(options: ReportCliOptions): PublicAddress | undefined {
  const { publicAddress, fogUrl, fogSpki, fogReportId: reportId = "" } = options;
  if (publicAddress !== undefined) return readPubFile(publicAddress);
  if (fogSpki === undefined || fogUrl === undefined) return undefined;
  const authoritySpki = new Uint8Array(Buffer.from(fogSpki, "base64"));
  return AccountKey.random().withFog({ reportUrl: fogUrl.href, reportId, authoritySpki }).defaultSubaddress;
}

function readPubFile(file: string): PublicAddress {
  try {
    return parsePubFile(new Uint8Array(readFileSync(file)));
  } catch (cause) {
    throw new UserError(`cannot read an address from ${file}`, { cause, advice: "pass a .pub file" });
  }
}

async function fetchReports(
  url: string,
  { chainId, retrySeconds }: ReportCliOptions,
): Promise<FogReportList> {
  using transport = grpcTransport(new ServiceUri("fogReport", url), { chainId });
  for (const end = performance.now() + retrySeconds * 1000; ;) {
    const list = await fetchReportList(transport).catch((error: unknown) => {
      if (error instanceof ConnectError && error.code === Code.Unavailable) return undefined;
      throw new UserError(`the report server at ${url} rejected the request`, { cause: error });
    });
    if (list !== undefined && list.reports.length > 0) return list;
    if (performance.now() >= end) {
      throw new UserError(
        list === undefined ? `the report server at ${url} is not responding` : `${url} has no report yet`,
        {
          advice:
            "a report is published once an ingest server is active: mobilecoin fog-ingest-client activate; if one is active, give the report server the same DATABASE_URL",
        },
      );
    }
    await sleep(PAUSE_MS);
  }
}

async function verified(address: PublicAddress, list: FogReportList, options: ReportCliOptions) {
  if (options.identities === undefined) {
    throw new UserError("no trusted enclave identity was specified", {
      advice: "pass --identities <file>, or skip validation with --no-validate",
    });
  }
  const resolver = new ReportResolver({
    identities: readIdentities(options.identities, "fog-ingest"),
    root: await readRoot(options.root),
  });
  resolver.add(address.fogReportUrl, list);
  try {
    const { ingressPublicKey, expiry } = resolver.resolve(address);
    return { key: ingressPublicKey.encode(), expiry };
  } catch (cause) {
    if (!(cause instanceof FogError)) throw cause;
    throw new UserError("the key failed validation, so senders would reject it", { cause });
  }
}

function unverified({ reports }: FogReportList, reportId: string) {
  const report = reports.find(({ fogReportId }) => fogReportId === reportId);
  if (report?.evidence === undefined)
    throw new UserError(`the server has no report with the id "${reportId}"`);
  return { key: unverifiedIngressKey(report.evidence), expiry: report.publicKeyExpiry };
}
