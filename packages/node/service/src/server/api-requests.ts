import type { DescMessage, DescMethod, DescService, Message, MessageShape } from "@bufbuild/protobuf";
import { BinaryWriter } from "@bufbuild/protobuf/wire";
import { Code, ConnectError, type ConnectRouter, type Interceptor } from "@connectrpc/connect";
import { decodeApiMessage, WireError } from "@mobilecoin-ts/wire";

/*
 * Decodes requests as strictly as the network's servers do. Connect uses the protobuf runtime's `fromBinary`, which accepts
 * some input that those servers reject, and it has no hook for a custom decoder. As a workaround, Connect is given request
 * schemas whose fields have no numbers. It then preserves a binary request as unknown fields, which are decoded here. JSON
 * requests use field names and are not affected.
 */

const described = new WeakMap<DescMessage, DescMessage>();

function withoutNumbers(schema: DescMessage): DescMessage {
  const fields = schema.fields.map((field) => Object.create(field, { number: { value: 0 } }));
  const unread: DescMessage = Object.create(schema, { fields: { value: fields } });
  described.set(unread, schema);
  return unread;
}

function withUnreadInput<Method extends DescMethod>(method: Method): Method {
  return { ...method, input: withoutNumbers(method.input) };
}

/** Wraps a router so that its handlers leave binary requests for `readRequests` to decode. */
export function withDeferredDecoding(router: ConnectRouter): ConnectRouter {
  const leaving: ConnectRouter = {
    handlers: router.handlers,
    service(service, implementation, options) {
      const unread = { ...service, methods: service.methods.map(withUnreadInput) };
      router.service<DescService>(unread, implementation, options);
      return leaving;
    },
    rpc(method, implementation, options) {
      router.rpc(withUnreadInput(method), implementation, options);
      return leaving;
    },
  };
  return leaving;
}

function read<Schema extends DescMessage>(schema: Schema, message: Message): MessageShape<Schema> {
  const { $unknown: fields } = message;
  const known = described.get(schema);
  // JSON requests and empty requests have no unknown fields.
  if (known === undefined || fields === undefined) return message as MessageShape<Schema>;
  const writer = new BinaryWriter();
  for (const { no, wireType, data } of fields) writer.tag(no, wireType).raw(data);
  return readMessage(known, writer.finish()) as MessageShape<Schema>;
}

/** Decodes a binary message. @throws ConnectError INTERNAL */
export function readMessage<Schema extends DescMessage>(
  schema: Schema,
  bytes: Uint8Array,
): MessageShape<Schema> {
  try {
    return decodeApiMessage(schema, bytes);
  } catch (cause) {
    if (!(cause instanceof WireError)) throw cause;
    throw new ConnectError(`parse binary: ${cause.message}`, Code.Internal, undefined, undefined, cause);
  }
}

async function* readEach<Schema extends DescMessage>(
  schema: Schema,
  messages: AsyncIterable<Message>,
): AsyncIterable<MessageShape<Schema>> {
  for await (const message of messages) yield read(schema, message);
}

export const readRequests: Interceptor = (next) => (request) =>
  next(
    request.stream
      ? { ...request, message: readEach(request.method.input, request.message) }
      : { ...request, message: read(request.method.input, request.message) },
  );
