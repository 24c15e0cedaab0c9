import { type Command, Option } from "commander";
import { CliError } from "../cli-error.ts";
import { normalizeApiKey } from "../secret-text.ts";

export interface RunningServiceOptions {
  readonly url: string;
}

/** A command that asks a wallet service that runs already. */
export function addServiceCall(service: Command, name: string, description: string, scope: string): Command {
  return service
    .command(name)
    .description(`${description}; MC_API_KEY has a key with the scope ${scope}, once there are keys`)
    .addOption(new Option("--url <url>", "where the service runs").default("http://127.0.0.1:9090"));
}

/**
 * @param page method and path: `GET keys`
 * @throws CliError for what the service refuses, and where there is none
 */
export async function callService<Answer extends object>(
  { url }: RunningServiceOptions,
  page: string,
  body?: object,
): Promise<Answer> {
  const key = normalizeApiKey(process.env.MC_API_KEY, "MC_API_KEY");
  const [method = "", path = ""] = page.split(" ");
  let response: Response;
  try {
    response = await fetch(new URL(path, `${url}/`), {
      method,
      headers: { "content-type": "application/json", ...(key ? { "x-api-key": key } : {}) },
      ...(body === undefined ? {} : { body: JSON.stringify(body) }),
    });
  } catch (cause) {
    throw new CliError(`no wallet service answers at ${url}`, {
      cause,
      advice: "start it with: mobilecoin wallet-service",
    });
  }
  const answer: Answer & { readonly error?: { readonly message: string } } = await response.json();
  if (answer.error === undefined) return answer;
  throw new CliError(answer.error.message, { advice: "nothing was changed" });
}
