import {
  AttestedClient,
  type AttestedMessage,
  createDevelopmentRoot,
  evidenceVerifier,
  ownIdentity,
  type QuotingPlatform,
  SimulatedQuotingEnclave,
  simulatedMeasurement,
  simulatedPlatform,
} from "@mobilecoin-ts/attestation";
import { concat, equalBytes } from "@mobilecoin-ts/crypto";
import type { Sealing, TaskPool } from "@mobilecoin-ts/enclave/trusted";
import { blockVersion, DEFAULT_FEE_MAP, type Tx, txCodec } from "@mobilecoin-ts/transaction";
import { ConsensusProgram, type ConsensusProgramOptions } from "../enclave/consensus-program.ts";
import { WORKER_TASKS } from "../enclave/tasks.ts";
import type { EnclaveInit } from "../enclave-api/index.ts";

const NOW = new Date("2026-11-21T08:00:00Z");
const authority = createDevelopmentRoot({ now: NOW });

export const TEST_CLIENT_ID = "node.test:443";

export const TEST_INIT: EnclaveInit = {
  peerResponderId: "node.test:8443",
  clientResponderId: TEST_CLIENT_ID,
  config: { fees: DEFAULT_FEE_MAP, governors: new Map(), blockVersion: blockVersion(4) },
};

/** Returns a fake `Sealing` that prepends the measurement to the data instead of encrypting it. */
function testSealing({ mrEnclave }: QuotingPlatform): Sealing {
  return {
    seal: (plaintext) => concat(mrEnclave, plaintext),
    unseal(sealed) {
      if (!equalBytes(sealed.slice(0, 32), mrEnclave)) throw new Error("sealed by a different enclave");
      return sealed.slice(32);
    },
  };
}

/** Returns a pool that serves encoded tasks in this thread, and records their names. */
export function testPool(size: number): TaskPool & { readonly jobs: string[] } {
  const jobs: string[] = [];
  return {
    size,
    jobs,
    async run(task, input) {
      jobs.push(task);
      return WORKER_TASKS[task]!(input);
    },
  };
}

/**
 * Creates an uninitialized enclave program on a simulated platform in this thread. Pass a different `measurement` to
 * simulate a different program.
 */
export async function blankProgram(
  options: Partial<ConsensusProgramOptions> = {},
  measurement = 1,
): Promise<{ readonly program: ConsensusProgram; readonly platform: QuotingPlatform }> {
  const { root } = await authority;
  const bundle = new Uint8Array(32).fill(measurement);
  const platform = simulatedPlatform({
    ...simulatedMeasurement(bundle, 1),
    productId: 1,
    securityVersion: 10,
    root,
  });
  return {
    program: new ConsensusProgram({ platform, sealing: testSealing(platform), ...options }),
    platform,
  };
}

/** An enclave program that is initialized and has attestation evidence. */
export class TestProgram {
  readonly program: ConsensusProgram;
  readonly platform: QuotingPlatform;

  private constructor(program: ConsensusProgram, platform: QuotingPlatform) {
    this.program = program;
    this.platform = platform;
  }

  static async start(
    init: Partial<EnclaveInit> = {},
    options: Partial<ConsensusProgramOptions> = {},
    measurement = 1,
  ): Promise<TestProgram> {
    const { program, platform } = await blankProgram(options, measurement);
    program.init({ ...TEST_INIT, ...init });
    const { report, contents } = program.sessions.newReport();
    const quoting = new SimulatedQuotingEnclave({ authority: await authority, now: () => NOW });
    program.sessions.cacheEvidence({ ...(await quoting.quote(report)), reportData: contents });
    return new TestProgram(program, platform);
  }

  /** Returns a client with an attested session. */
  client(): TestClient {
    return new TestClient(this);
  }

  /** Connects to another program as a peer and returns the session id. */
  connect(responderId: string, peer: TestProgram): Uint8Array {
    const { response } = peer.program.sessions.peerAccept(this.program.sessions.peerInit({ responderId }));
    return this.program.sessions.peerConnect({ responderId, response }).channelId;
  }
}

export class TestClient {
  readonly #session: AttestedClient;

  constructor({ program, platform }: TestProgram) {
    this.#session = new AttestedClient({
      responderId: TEST_CLIENT_ID,
      verify: evidenceVerifier({
        identities: [ownIdentity(platform.mrEnclave)],
        root: platform.attestationRoot,
        time: () => NOW,
      }),
    });
    this.#session.processAuthResponse(program.sessions.clientAccept(this.#session.authRequest()).response);
  }

  get channelId(): Uint8Array {
    return this.#session.channelId;
  }

  encrypt(tx: Tx): AttestedMessage {
    return this.encryptBytes(txCodec.encode(tx));
  }

  encryptBytes(bytes: Uint8Array): AttestedMessage {
    return this.#session.encrypt(new Uint8Array(0), bytes);
  }
}
