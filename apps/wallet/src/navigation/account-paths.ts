export const SCAN_PATH = "/settings/accounts/scan";

export function accountPath(id: string): string {
  return `/settings/accounts/${encodeURIComponent(id)}`;
}

export function phrasePath(id: string): string {
  return `/settings/phrase/${encodeURIComponent(id)}`;
}

export function verifyPath(id: string): string {
  return `/settings/drill/${encodeURIComponent(id)}`;
}
