import { PassThrough, Writable } from "node:stream";
import { setTimeout as sleep } from "node:timers/promises";
import { expect, test } from "vitest";
import { readSecret } from "./secret-input.ts";

function terminal() {
  let shown = "";
  const err = new Writable({
    write(chunk, _encoding, done) {
      shown += chunk;
      done();
    },
  });
  return { err, shown: () => shown };
}

/** Types the input at a simulated terminal prompt, and returns the text that was read and the output that was shown. */
async function type(keys: string): Promise<{ readonly text: string; readonly shown: string }> {
  const input = Object.assign(new PassThrough(), { isTTY: true });
  const { err, shown } = terminal();
  const reading = readSecret("Phrase: ", (text) => text.includes("end"), { err }, input);
  input.write(keys);
  return { text: await reading, shown: shown() };
}

test("prompts on a terminal without echoing the input", async () => {
  expect(await type("one tow\x7f\x7f\x7ftwo end\r")).toEqual({
    text: "one two end\n",
    shown: "Phrase: \n",
  });
});

test("accepts pasted lines, and prompts again if the input is incomplete", async () => {
  expect((await type("end\rof\rnothing\r")).text).toBe("end\nof\nnothing\n");
  const input = Object.assign(new PassThrough(), { isTTY: true });
  const { err, shown } = terminal();
  const reading = readSecret("Phrase: ", () => false, { err }, input);
  input.write("half\r");
  await expect.poll(shown).toContain("input is incomplete");
  input.write("\r");
  expect(await reading).toBe("half\n");
});

test("exits on Ctrl-C without changing anything", async () => {
  await expect(type("on\x03")).rejects.toMatchObject({ exitCode: 130 });
});

test("reads a slow pipe to the end and detects its encoding", async () => {
  const pipe = new PassThrough();
  const reading = readSecret("Phrase: ", () => true, terminal(), pipe);
  const bytes = Buffer.from("\uFEFFöne two", "utf16le");
  pipe.write(bytes.subarray(0, 5));
  await sleep(20);
  pipe.end(bytes.subarray(5));
  expect(await reading).toBe("öne two");
});
