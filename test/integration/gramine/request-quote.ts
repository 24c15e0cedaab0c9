// Sends the report on standard input to a quoting service, and writes the quote to standard output.
import { buffer } from "node:stream/consumers";

const response = await fetch(`${process.argv[2]}/quote`, {
  method: "POST",
  body: await buffer(process.stdin),
});
if (!response.ok) throw new Error(`quote request failed (HTTP ${response.status})`);
process.stdout.write(Buffer.from(await response.arrayBuffer()));
