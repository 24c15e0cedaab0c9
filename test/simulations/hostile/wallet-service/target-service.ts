import * as z from "zod";
import { freePorts } from "../../../../packages/node/service/src/run/free-ports.ts";
import { TargetProcess } from "../target-process.ts";

/** The service's JavaScript heap limit, in MiB. Exceeding it crashes the service and fails the run. */
const MAX_HEAP_MIB = 256;

export interface ServicePorts {
  readonly jsonRpc: number;
  readonly gateway: number;
  readonly grpc: number;
}

const ACCOUNT = z.object({ id: z.string(), name: z.string(), main_address: z.string() });
const ACCOUNTS = z.object({ account_map: z.record(z.string(), ACCOUNT) });
const NAMED = z.object({ name: z.string() });
const OPEN_RPC = z.object({ methods: z.array(NAMED.extend({ params: z.array(NAMED) })) });
const RESULT = z.object({ result: z.looseObject({}) });

export type Account = z.infer<typeof ACCOUNT>;

export interface RpcMethod {
  readonly path: string;
  readonly name: string;
  readonly params: readonly string[];
}

/** A wallet service in its own process, with all APIs on free loopback ports. */
export class TargetService extends TargetProcess {
  readonly ports: ServicePorts;
  readonly apiKey: string | undefined;

  private constructor(directory: string, ports: ServicePorts, apiKey: string | undefined) {
    const args = [
      directory,
      ports.jsonRpc,
      ports.gateway,
      ports.grpc,
      ...(apiKey === undefined ? [] : [apiKey]),
    ];
    super(new URL("./service-process.ts", import.meta.url), args.map(String), [
      `--max-old-space-size=${MAX_HEAP_MIB}`,
    ]);
    this.ports = ports;
    this.apiKey = apiKey;
  }

  static async start(directory: string, apiKey?: string): Promise<TargetService> {
    const [jsonRpc = 0, gateway = 0, grpc = 0] = await freePorts(3);
    const service = new TargetService(directory, { jsonRpc, gateway, grpc }, apiKey);
    await service.ready();
    return service;
  }

  /** The request headers that give a client full access. */
  get credentials(): Record<string, string> {
    return this.apiKey === undefined ? {} : { "x-api-key": this.apiKey };
  }

  /**
   * Sends an authorized request and returns the JSON response. Uses POST if there is a body.
   *
   * @throws Error if the status is not 200
   */
  async json(port: keyof ServicePorts, path: string, body?: object): Promise<unknown> {
    const response = await fetch(`http://127.0.0.1:${this.ports[port]}${path}`, {
      headers: { ...this.credentials, "content-type": "application/json" },
      signal: AbortSignal.timeout(60_000),
      ...(body === undefined ? {} : { method: "POST", body: JSON.stringify(body) }),
    });
    const text = await response.text();
    if (response.status !== 200) throw new Error(`${path} returned ${response.status}: ${text}`);
    return JSON.parse(text);
  }

  /** Calls a JSON-RPC v2 method and returns its result. @throws Error if the response is an error */
  async call(method: string, params: object): Promise<unknown> {
    const response = await this.json("jsonRpc", "/wallet/v2", { jsonrpc: "2.0", id: 1, method, params });
    const parsed = RESULT.safeParse(response);
    if (!parsed.success) throw new Error(`${method} failed: ${JSON.stringify(response)}`);
    return parsed.data.result;
  }

  async account(name: "payer" | "payee" | "decoy"): Promise<Account> {
    const { account_map } = ACCOUNTS.parse(await this.call("get_accounts", {}));
    return ACCOUNT.parse(Object.values(account_map).find((account) => account.name === name));
  }

  /** Returns the methods of both JSON-RPC versions, from the service's own OpenRPC documents. */
  async rpcMethods(): Promise<RpcMethod[]> {
    const methods: RpcMethod[] = [];
    for (const path of ["/wallet", "/wallet/v2"]) {
      for (const { name, params } of OPEN_RPC.parse(await this.json("jsonRpc", `${path}/openrpc.json`))
        .methods)
        methods.push({ path, name, params: params.map((param) => param.name) });
    }
    return methods;
  }
}
