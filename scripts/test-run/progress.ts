import { readReport } from "./report.ts";

const ERASE_LINE = "\r\x1b[K";

/**
 * Shows the progress of a test run until it is disposed. A terminal gets one line that is updated every second, and a log
 * gets a new line every 30 seconds. The names of failed tests are printed with the next update.
 */
export function showProgress(reportPath: string): Disposable {
  const { isTTY } = process.stdout;
  const start = performance.now();
  let announced = 0;
  const update = () => {
    const { finishedFiles, totalFiles, passed, failures } = readReport(reportPath);
    const names = failures.slice(announced).map(({ where }) => `failed: ${where}\n`);
    announced = failures.length;
    const seconds = Math.round((performance.now() - start) / 1000);
    const text = `${names.join("")}${seconds} s: ${finishedFiles} of ${totalFiles} files, ${passed + failures.length} tests`;
    process.stdout.write(isTTY ? `${ERASE_LINE}${text}` : `${text}\n`);
  };
  const timer = setInterval(update, isTTY ? 1000 : 30_000);
  return {
    [Symbol.dispose]() {
      clearInterval(timer);
      if (isTTY) process.stdout.write(ERASE_LINE);
    },
  };
}
