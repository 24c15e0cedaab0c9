/**
 * Runs before every test file. A command that a test runs in its own process sets that process's exit code, and test files
 * share workers, so the next test would mistake the code for that of its own command.
 */
import { afterEach } from "vitest";

function clearExitCode(): void {
  process.exitCode = undefined;
}

// The previous file's `afterAll` hooks may have run commands too.
clearExitCode();
afterEach(clearExitCode);
