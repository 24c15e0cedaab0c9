import type { FuzzRandom } from "../../fuzz/random.ts";
import type { RawRequest } from "../pipeline.ts";
import type { HttpRequest } from "./http-exchange.ts";
import type { Account, RpcMethod, TargetService } from "./target-service.ts";

/** A service under test, together with an account that hostile requests can use without affecting the honest client. */
export interface Target {
  readonly service: TargetService;
  readonly decoy: Account;
}

export interface Targets {
  readonly keyed: Target;
  readonly keyless: Target;
  readonly methods: readonly RpcMethod[];
}

/**
 * A single hostile request. Any probe fails if it times out, causes a logged error or receives an unexpected status
 * 500.
 */
export type Probe = (
  | { readonly http1: HttpRequest }
  | { readonly http2: RawRequest; readonly service: TargetService }
) & {
  /** The acceptable outcomes. Any other outcome is a failure. */
  readonly expected?: readonly string[];
  /** A pattern that the response must match, if there is a response. */
  readonly response?: RegExp;
};

export interface ProbeKind {
  readonly name: string;
  readonly weight: number;
  readonly make: (random: FuzzRandom, targets: Targets) => Probe;
}

export const anyTarget = (random: FuzzRandom, { keyed, keyless }: Targets): Target =>
  random.pick([keyed, keyless]);

/**
 * Returns the headers of a request from a malicious web page. They simulate either a DNS rebinding attack or a
 * cross-origin request.
 */
export function webPageHeaders(random: FuzzRandom, port: number): { host: string; origin?: string } {
  const name = random.pick(["attacker.example", "localhost.attacker.example", "127.0.0.1.attacker.example"]);
  return random.pick([
    { host: `${name}:${port}` },
    { host: `${name}:${port}`, origin: `http://${name}:${port}` },
    { host: `${name}:${port}`, origin: "null" },
    { host: `127.0.0.1:${port}`, origin: `https://${name}` },
  ]);
}

export function wrongKey(random: FuzzRandom): Record<string, string> {
  return random.pick([{}, { "x-api-key": "" }, { "x-api-key": "wrong" }, { "x-api-key": "x".repeat(5000) }]);
}
