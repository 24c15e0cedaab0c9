import { CALLS, type CallName } from "../payments/model/call-table.ts";
import { checkCall, stopAndReject } from "../payments/model/check-call.ts";

/**
 * Returns a served wallet's methods with their arguments checked in the page. The worker checks them too, but it receives
 * only a copy, which has lost some types and may already have a generated key.
 *
 * @param prefix The path of a nested group of methods, such as `gifts.`.
 */
export function checkMethods<Group extends object>(group: Group, prefix?: string): Group;
export function checkMethods(group: object, prefix = ""): object {
  const members = Object.entries(group).map(([name, member]: [string, object]) => {
    const path = prefix + name;
    if (typeof member !== "function") return [name, checkMethods(member, `${path}.`)];
    if (!isCallName(path)) return [name, member];
    const checked = async (...args: unknown[]) => {
      let copies: unknown[];
      try {
        copies = checkCall(path, args);
      } catch (error) {
        if (path !== "cancel") throw error;
        return stopAndReject(error, args[0], (id, options) => member(id, options));
      }
      return member(...copies);
    };
    return [name, checked];
  });
  return Object.fromEntries(members);
}

function isCallName(path: string): path is CallName {
  return Object.hasOwn(CALLS, path);
}
