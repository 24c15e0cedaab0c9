import { UserError } from "@mobilecoin-ts/operations";
import { defaultFetch } from "@mobilecoin-ts/runtime/internal";
import { type Command, Option } from "commander";
import { normalizeApiKey } from "../../../terminal/secret-text.ts";

export interface RunningServiceOptions {
  readonly url: string;
}

/** Adds a subcommand that calls a running wallet service. */
export function addServiceCall(service: Command, name: string, description: string, scope: string): Command {
  return service
    .command(name)
    .description(`${description}; if the service has API keys, set MC_API_KEY to one with the ${scope} scope`)
    .addOption(new Option("--url <url>", "URL of the running service").default("http://127.0.0.1:9090"));
}

/**
 * Calls an endpoint of a running wallet service and returns the parsed response.
 *
 * @param page The method and path, such as `GET keys`.
 * @throws UserError if the service is unreachable or rejects the request
 */
export async function callService<Answer extends object>(
  { url }: RunningServiceOptions,
  page: string,
  body?: object,
): Promise<Answer> {
  const key = normalizeApiKey(process.env.MC_API_KEY, "MC_API_KEY");
  const [method = "", path = ""] = page.split(" ");
  if (process.env.MC_PROXY !== undefined && !/^https:/i.test(url)) {
    throw new UserError("MC_PROXY is set, and the proxy could read the API key in this unencrypted request", {
      advice: "use an https: URL, or run this command without MC_PROXY to connect directly",
      exitCode: 2,
    });
  }
  let response: Response;
  try {
    response = await defaultFetch(new URL(path, `${url}/`), {
      method,
      headers: { "content-type": "application/json", ...(key ? { "x-api-key": key } : {}) },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  } catch (cause) {
    throw new UserError(`cannot reach a wallet service at ${url}`, {
      cause,
      advice: "start it with: mobilecoin wallet-service",
    });
  }
  const result: Answer & { readonly error?: { readonly message: string } } = await response.json();
  if (result.error === undefined) return result;
  throw new UserError(result.error.message, { advice: "nothing was changed" });
}
