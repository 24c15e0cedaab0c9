import { fromBinary } from "@bufbuild/protobuf";
import { type ConnectRouter, createRouterTransport, type Transport } from "@connectrpc/connect";
import type { FogInfo } from "@mobilecoin-ts/account";
import {
  createDevelopmentRoot,
  type DevelopmentAuthority,
  parseCertificate,
  reportDataHash,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedReportBody,
  simulatedSigStruct,
} from "@mobilecoin-ts/attestation";
import { ReportAPI, ReportResponseSchema } from "@mobilecoin-ts/wire/gen/report_pb";
import { createDevelopmentReportSigner, type ReportSigner } from "../development-report-signer.ts";
import { type FogReport, reportListCodec, signReportList } from "../report-list.ts";
import type { ReportResolverOptions } from "../report-resolver.ts";

const { mrEnclave, mrSigner } = simulatedMeasurement(new Uint8Array(32).fill(1), 1);

/** An in-memory report server with valid certificates and evidence, for testing payments to Fog addresses. */
export class MemoryReports {
  readonly #now: Date;
  /** The attestation authority for the reports' enclave. */
  readonly authority: DevelopmentAuthority;
  readonly signer: ReportSigner;
  /** The reports to serve. */
  reports: readonly FogReport[] = [];

  private constructor(now: Date, authority: DevelopmentAuthority, signer: ReportSigner) {
    this.#now = now;
    this.authority = authority;
    this.signer = signer;
  }

  static async create(now = new Date()): Promise<MemoryReports> {
    return new MemoryReports(
      now,
      await createDevelopmentRoot({ now }),
      await createDevelopmentReportSigner(now),
    );
  }

  /** The resolver options under which these reports verify. */
  get trust(): ReportResolverOptions {
    const identity = { kind: "mrEnclave", mrEnclave, configAdvisories: [], hardeningAdvisories: [] } as const;
    return { identities: [identity], root: this.authority.root, time: () => this.#now };
  }

  /** The SIGSTRUCT of the reports' enclave. */
  get sigStruct(): Uint8Array {
    return simulatedSigStruct({ mrEnclave, productId: 1, securityVersion: 10 });
  }

  /** Returns the Fog parameters for accounts that use this server. */
  fogAt(reportUrl: string, reportId = ""): FogInfo {
    return { reportUrl, reportId, authoritySpki: parseCertificate(this.signer.chain.at(-1)!).spki };
  }

  /** Creates a report for an ingest enclave with the given 32-byte ingress public key. */
  async reportOf(
    ingressPublicKey: Uint8Array,
    publicKeyExpiry: bigint,
    fogReportId = "",
  ): Promise<FogReport> {
    const reportData = {
      nonce: new Uint8Array(16),
      key: new Uint8Array(32).fill(2),
      customIdentity: ingressPublicKey,
    };
    const data = new Uint8Array(64);
    data.set(reportDataHash(reportData));
    const body = simulatedReportBody({
      mrEnclave,
      mrSigner,
      productId: 1,
      securityVersion: 10,
      debug: false,
      reportData: data,
    });
    const enclave = new SimulatedQuotingEnclave({ authority: this.authority, now: () => this.#now });
    const quote = await enclave.quote(body);
    return {
      fogReportId,
      publicKeyExpiry,
      evidence: { case: "dcapEvidence", value: { ...quote, reportData } },
    };
  }

  /** Registers the service on a router. */
  readonly routes = (router: ConnectRouter): void => {
    router.service(ReportAPI, {
      getReports: () => {
        const { chain, privateKey } = this.signer;
        const list = signReportList(this.reports, chain, privateKey);
        return fromBinary(ReportResponseSchema, reportListCodec.encode(list));
      },
    });
  };
  readonly transport: Transport = createRouterTransport(this.routes);
}
