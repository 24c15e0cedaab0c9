/**
 * Runs before every test file. Deriving a key takes half a second, and tests open the same store or key file many times, so
 * each worker derives the key for identical inputs only once. The processes that a test starts have no cache.
 */
import crypto, { type BinaryLike, type ScryptOptions } from "node:crypto";
import { syncBuiltinESMExports } from "node:module";
import { serialize } from "node:v8";

type Callback = (error: Error | null, key: Buffer) => void;
type Inputs = [password: BinaryLike, salt: BinaryLike, length: number, options?: ScryptOptions];

const { scrypt, scryptSync } = crypto;
const keys = new Map<string, Buffer>();

const identify = (inputs: Inputs): string => serialize(inputs).toString("base64");

// Both functions return copies, because a caller may overwrite its key.
function cachedScryptSync(...inputs: Inputs): Buffer {
  const id = identify(inputs);
  const key = keys.get(id) ?? scryptSync(...inputs);
  keys.set(id, key);
  return Buffer.from(key);
}

function cachedScrypt(...args: [...Required<Inputs>, done: Callback]): void {
  const [password, salt, length, options, done] = args;
  const id = identify([password, salt, length, options]);
  const known = keys.get(id);
  if (known !== undefined) {
    setImmediate(done, null, Buffer.from(known));
    return;
  }
  scrypt(password, salt, length, options, (error, key) => {
    if (error === null) keys.set(id, Buffer.from(key));
    done(error, key);
  });
}

// A worker evaluates this module again for each test file.
if (scryptSync.name !== cachedScryptSync.name) {
  Object.assign(crypto, { scrypt: cachedScrypt, scryptSync: cachedScryptSync });
  syncBuiltinESMExports();
}
