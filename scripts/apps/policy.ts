/**
 * The security policies of the web apps. They are embedded in each page, and also sent as HTTP headers if the server
 * supports that.
 */

/**
 * The content security policy. All resources must come from the page's origin. Connections start out unrestricted,
 * because a policy can be tightened after the page loads but never relaxed. The wallet then restricts connections to
 * the services that the user selected.
 */
const PAGE_POLICY = [
  "default-src 'none'",
  "script-src 'self' 'wasm-unsafe-eval'",
  "style-src 'self'",
  "img-src 'self' data: blob:",
  "font-src 'self'",
  "worker-src 'self' blob:",
  "manifest-src 'self'",
  "connect-src 'self' https: http:",
  "base-uri 'none'",
  "form-action 'none'",
];

export const PAGE_POLICY_META = `<meta http-equiv="Content-Security-Policy" content="${PAGE_POLICY.join("; ")}" />`;

const HEADERS = {
  // Browsers honor `frame-ancestors` only in a header.
  "Content-Security-Policy": [...PAGE_POLICY, "frame-ancestors 'none'"].join("; "),
  "Cross-Origin-Opener-Policy": "same-origin",
  "Permissions-Policy": "camera=(self), microphone=(), geolocation=(), payment=()",
  "Referrer-Policy": "no-referrer",
  "X-Content-Type-Options": "nosniff",
};

/**
 * The headers for all files, in the `_headers` format that several static hosts support: a pattern, then one header per
 * line.
 */
export const HEADERS_FILE = `/*\n${Object.entries(HEADERS)
  .map(([name, value]) => `  ${name}: ${value}\n`)
  .join("")}`;
