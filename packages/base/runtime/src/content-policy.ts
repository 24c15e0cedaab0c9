/**
 * Explains failures that a page's Content Security Policy causes. Browsers report a blocked request like a network
 * failure, and Chromium advises `'unsafe-eval'` for WebAssembly, which allows far more than it needs.
 */
import { reasonOf } from "./reason-of.ts";

/** A failure that only a change to the Content Security Policy can fix. It is a `TypeError`, like every failure of `fetch`. */
export class ContentPolicyError extends TypeError {
  constructor(blocked: string, fix: string, cause: unknown) {
    super(`the Content Security Policy blocks ${blocked}: ${fix}`, { cause });
  }
}

/** Compiles a WebAssembly module. @throws ContentPolicyError if the policy does not allow WebAssembly. */
export function compileWasm(code: Uint8Array<ArrayBuffer>): WebAssembly.Module {
  try {
    return new WebAssembly.Module(code);
  } catch (error) {
    // The violation event would arrive too late, because modules are compiled while the packages load.
    if (!/content security policy|\bCSP\b/i.test(reasonOf(error))) throw error;
    throw new ContentPolicyError("WebAssembly", "add `'wasm-unsafe-eval'` to `script-src`", error);
  }
}

/**
 * Returns the result of `send`, which requests `url`.
 *
 * @throws ContentPolicyError if the policy blocked the request, and otherwise any error from `send`.
 */
export function explainBlockedRequest(url: string | URL, send: () => Promise<Response>): Promise<Response> {
  return typeof SecurityPolicyViolationEvent === "undefined" ? send() : watchRequest(url, send);
}

async function watchRequest(url: string | URL, send: () => Promise<Response>): Promise<Response> {
  const blocked: string[] = [];
  const record = ({ disposition, effectiveDirective, blockedURI }: SecurityPolicyViolationEvent) => {
    if (disposition === "enforce" && effectiveDirective === "connect-src") blocked.push(blockedURI);
  };
  addEventListener("securitypolicyviolation", record);
  try {
    return await send();
  } catch (error) {
    if (!(error instanceof TypeError)) throw error;
    // The browser may dispatch the event in the task after the rejection.
    await new Promise((resolve) => setTimeout(resolve));
    if (blocked.length === 0) throw error;
    const { origin, pathname, search } = new URL(url, location.href);
    // Some browsers report only the origin.
    if (!blocked.includes(origin + pathname + search) && !blocked.includes(origin)) throw error;
    throw new ContentPolicyError("the request", `add ${origin} to \`connect-src\``, error);
  } finally {
    removeEventListener("securitypolicyviolation", record);
  }
}
