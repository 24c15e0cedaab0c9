import { type ConsensusValue, consensusValueKey } from "@mobilecoin-ts/consensus";
import type { ScpEvent } from "@mobilecoin-ts/consensus/node";

type Message = Extract<ScpEvent, { readonly message: unknown }>["message"]["message"];
type Ballot = Extract<Message["topic"], { readonly kind: "commit" }>["b"];

/** The maximum number of values to list individually. Any further values are only counted. */
const NAMED_VALUES = 3;
const DIGITS = 8;
/** The ballot counter that represents infinity. */
const INFINITE = 0xffff_ffff;

/** Describes a consensus input or output event in one line. */
export function describeScpEvent(event: ScpEvent): string {
  switch (event.kind) {
    case "received":
    case "issued":
      return `${event.kind}  ${describeMessage(event.message.message)}`;
    case "proposed":
    case "externalized":
      return `${event.kind}  ${describeKeys(event.values)}`;
    case "timeout":
      return `timeout  ${event.timers.join(", ")}`;
  }
}

/** Returns a one-line description of a consensus message: its sender, kind and topic. */
export function describeMessage({ sender, topic }: Message): string {
  return `${sender.responderId}  ${topic.kind}  ${describeTopic(topic)}`;
}

/** Describes a message topic, using the protocol's names (04 section 2.3). */
function describeTopic(topic: Message["topic"]): string {
  const nominated = "x" in topic ? [`votes ${describe(topic.x)}`, `accepts ${describe(topic.y)}`] : [];
  switch (topic.kind) {
    case "nominate":
      return nominated.join("  ");
    case "nominatePrepare":
    case "prepare": {
      const { b, p, pp, cn, hn } = topic;
      const accepted = [p, pp].flatMap((ballot) => (ballot === undefined ? [] : [describeBallot(ballot)]));
      const prepared = accepted.length === 0 ? [] : [`prepared ${accepted.join(" and ")}`];
      return [...nominated, `ballot ${describeBallot(b)}`, ...prepared, `commit ${cn}-${hn}`].join("  ");
    }
    case "commit":
      return `ballot ${describeBallot(topic.b)}  prepared ${topic.pn}  commit ${topic.cn}-${topic.hn}`;
    case "externalize":
      return `commit ${describeBallot(topic.c)}  up to ${topic.hn === INFINITE ? "any" : topic.hn}`;
  }
}

function describeBallot({ counter, values }: Ballot): string {
  return `${counter}:${describe(values)}`;
}

function describe(values: readonly ConsensusValue[]): string {
  return describeKeys(values.map(consensusValueKey));
}

/**
 * Abbreviates the keys of consensus values, which have the form `kind:hex`. Keys of mint transactions all start with
 * the same digits, so their last digits are shown instead. Those digits come from the signature.
 */
function describeKeys(keys: readonly string[]): string {
  const named = keys.slice(0, NAMED_VALUES).map((key) => {
    const [kind = "", content = ""] = key.split(":");
    return kind === "txHash" ? content.slice(0, DIGITS) : `${kind} ${content.slice(-DIGITS)}`;
  });
  const others = keys.length - named.length;
  return `{${[...named, ...(others === 0 ? [] : [`${others} more`])].join(", ")}}`;
}
