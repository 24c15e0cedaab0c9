/** Matches a URL with credentials, or a connection string with a password parameter. */
const HAS_PASSWORD = /:.*@|password\s*=/is;
const OPTION_NAME = /^--[\w-]+=/;
const HIDDEN = "[hidden]";

/**
 * Returns a usage error without the arguments and environment variables that may contain a password. It hides whole
 * values, because the end of the password cannot be determined in a malformed one.
 */
export function hidePasswords(message: string, args: readonly string[]): string {
  const secrets = [...args.map((arg) => arg.replace(OPTION_NAME, "")), ...Object.values(process.env)]
    .filter((value) => value !== undefined)
    .filter((value) => HAS_PASSWORD.test(value))
    .sort((a, b) => b.length - a.length);
  return (
    secrets
      .reduce((text, secret) => text.replaceAll(secret, HIDDEN), message)
      // A misspelled option may have been meant for a secret of any format.
      .replace(/(unknown option '--[\w-]+=).*'/s, `$1${HIDDEN}'`)
  );
}
