import { expect, onTestFinished, test, vi } from "vitest";
import { blockEvents } from "../nodes/block-events.ts";
import { IdlePacer } from "./idle-pacer.ts";

test("an idle service sleeps until a block, and then polls at its normal rate", async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  using pacer = new IdlePacer();
  await vi.advanceTimersByTimeAsync(10_000);
  const poll = vi.fn(() => pacer.sleep(50));
  void pacer.sleep(50).then(poll).then(poll);
  await vi.advanceTimersByTimeAsync(1_000);
  expect(poll).not.toHaveBeenCalled();
  blockEvents.emit("block");
  await vi.advanceTimersByTimeAsync(60);
  expect(poll).toHaveBeenCalledTimes(2);
});
