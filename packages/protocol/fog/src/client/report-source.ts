import { toBinary } from "@bufbuild/protobuf";
import { ConnectError, createClient, type Transport } from "@connectrpc/connect";
import type { PublicAddress } from "@mobilecoin-ts/account";
import type { FogResolver } from "@mobilecoin-ts/transaction";
import { WireError } from "@mobilecoin-ts/wire";
import { ReportAPI, ReportResponseSchema } from "@mobilecoin-ts/wire/gen/report_pb";
import { FogError } from "../error.ts";
import { type FogReportList, reportListCodec } from "../report-list.ts";
import { ReportResolver, type ReportResolverOptions } from "../report-resolver.ts";
import { normalReportUrl } from "../report-url.ts";
import type { CallOptions } from "./enclave-call.ts";

export interface ReportSourceOptions extends ReportResolverOptions {
  /**
   * Creates a transport to the report server at a URL such as `fog://host:443/` or `insecure-fog://host:3225/`. The
   * transport is used for one call and then disposed of, if it is disposable.
   */
  readonly connect: (reportUrl: string) => Transport & Partial<Disposable>;
}

/** Fetches a report server's reports without verifying them. @throws ConnectError, or WireError if they are malformed. */
export async function fetchReportList(
  transport: Transport,
  { signal }: CallOptions = {},
): Promise<FogReportList> {
  const response = await createClient(ReportAPI, transport).getReports(
    {},
    signal === undefined ? {} : { signal },
  );
  return reportListCodec.decode(toBinary(ReportResponseSchema, response));
}

/** Fetches the Fog reports of payment recipients and caches them until their keys expire (07 section 2.6). */
export class ReportSource {
  readonly #connect: ReportSourceOptions["connect"];
  readonly #resolver: ReportResolver;

  constructor(options: ReportSourceOptions) {
    this.#connect = options.connect;
    this.#resolver = new ReportResolver(options);
  }

  /**
   * Returns a resolver with the hint keys for these addresses. Addresses without Fog need none. A cached key is reused
   * if it passes all checks and does not expire before `tombstoneBlock`.
   *
   * @throws FogError `Url`, `Rpc` or `NoReports`. All other checks run when the resolver is used.
   */
  async resolverFor(
    addresses: readonly PublicAddress[],
    tombstoneBlock: bigint,
    options: CallOptions = {},
  ): Promise<FogResolver> {
    const byUrl = Map.groupBy(
      addresses.filter(({ fogReportUrl }) => fogReportUrl !== ""),
      ({ fogReportUrl }) => normalReportUrl(fogReportUrl),
    );
    await Promise.all(
      [...byUrl].map(async ([url, sharing]) => {
        if (sharing.every((address) => this.#isValidUntil(address, tombstoneBlock))) return;
        this.#resolver.add(url, await this.#fetch(url, options));
      }),
    );
    return this.#resolver;
  }

  #isValidUntil(address: PublicAddress, tombstoneBlock: bigint): boolean {
    try {
      return this.#resolver.resolve(address).expiry >= tombstoneBlock;
    } catch (error) {
      if (error instanceof FogError) return false;
      throw error;
    }
  }

  async #fetch(url: string, { signal }: CallOptions): Promise<FogReportList> {
    const transport = this.#connect(url);
    try {
      const list = await fetchReportList(transport, { signal });
      if (list.reports.length > 0) return list;
      throw new FogError("NoReports", "the Fog server has no key yet");
    } catch (cause) {
      signal?.throwIfAborted();
      if (!(cause instanceof ConnectError || cause instanceof WireError)) throw cause;
      throw new FogError(
        "Rpc",
        `cannot fetch the key from the Fog server at ${url}: ${cause.message}`,
        cause,
      );
    } finally {
      transport[Symbol.dispose]?.();
    }
  }
}
