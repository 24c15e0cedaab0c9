import type { FuzzRandom } from "../../fuzz/random.ts";

export const badAuthorization = (random: FuzzRandom): string => {
  const user = random.pick(["user", "", "admin"]);
  const now = Math.floor(Date.now() / 1000);
  const time = random.pick([0, now, 1e15, now + 80_000]);
  return random.pick([
    "",
    "Basic",
    "Basic ",
    "Basic ====",
    "Bearer abc",
    `Basic ${btoa(`${user}:${user}:${time}:${"0".repeat(20)}`)}`,
    `Basic ${btoa(`${user}:${user}:${time}:${"ab".repeat(5000)}`)}`,
    `basic ${btoa("user:x")}`,
    `Basic ${btoa(":::::::::::")}`,
    `Basic ${btoa("no colon")}`,
  ]);
};
