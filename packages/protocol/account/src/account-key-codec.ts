import { Point, type Scalar } from "@mobilecoin-ts/curve";
import { type Codec, type FieldsOf, f, fixedBytes, message } from "@mobilecoin-ts/wire";
import { AccountKey, type FogInfo } from "./account-key.ts";
import { type ApiKey, apiPrivateKeyCodec, privateKeyFromApi } from "./api-key.ts";
import { ristrettoPrivateCodec, ristrettoPublicCodec } from "./key-codec.ts";
import { ViewAccountKey } from "./view-account-key.ts";

interface FogFields {
  readonly fogReportUrl: string;
  readonly fogReportId: string;
  readonly fogAuthoritySpki: Uint8Array;
}

interface AccountKeyRecord extends FogFields {
  readonly viewPrivateKey: Scalar;
  readonly spendPrivateKey: Scalar;
}

interface ApiAccountKey extends FogFields {
  readonly viewPrivateKey: ApiKey | undefined;
  readonly spendPrivateKey: ApiKey | undefined;
}

interface ViewAccountKeyRecord {
  readonly viewPrivateKey: Scalar;
  readonly spendPublicKey: Uint8Array;
}

/** The legacy account secret that predates mnemonics, with the account's Fog settings. */
export interface RootIdentity extends FogFields {
  /** 32 bytes. */
  readonly rootEntropy: Uint8Array;
}

const fogFields: FieldsOf<FogFields> = {
  fogReportUrl: f.string(3),
  fogReportId: f.string(4),
  fogAuthoritySpki: f.bytes(5),
};

const accountKeyRecord = message<AccountKeyRecord>("AccountKey", {
  viewPrivateKey: f.message(1, ristrettoPrivateCodec),
  spendPrivateKey: f.message(2, ristrettoPrivateCodec),
  ...fogFields,
});

const apiAccountKey = message<ApiAccountKey>("AccountKey", {
  viewPrivateKey: f.message(1, apiPrivateKeyCodec, { optional: true }),
  spendPrivateKey: f.message(2, apiPrivateKeyCodec, { optional: true }),
  ...fogFields,
});

const viewAccountKeyRecord = message<ViewAccountKeyRecord>("ViewAccountKey", {
  viewPrivateKey: f.message(1, ristrettoPrivateCodec),
  spendPublicKey: f.message(2, ristrettoPublicCodec),
});

/** Encodes an account key as protobuf. The ledger and API forms are identical. */
export function encodeAccountKey(account: AccountKey): Uint8Array {
  return accountKeyRecord.encode({
    viewPrivateKey: account.viewPrivateKey,
    spendPrivateKey: account.spendPrivateKey,
    ...fogToFields(account.fog),
  });
}

/** Decodes the ledger form of an account key. Missing keys decode as zero, as in the reference. Throws `WireError`. */
export function decodeAccountKey(bytes: Uint8Array): AccountKey {
  const record = accountKeyRecord.decode(bytes);
  return new AccountKey(record, fogFromFields(record));
}

/**
 * Decodes the API form of an account key. Missing keys are rejected. If there is no report URL, the other Fog fields
 * are dropped. Throws `WireError`, or `AccountError` with the code `Key`.
 */
export function decodeApiAccountKey(bytes: Uint8Array): AccountKey {
  const record = apiAccountKey.decode(bytes, { form: "wire" });
  const keys = {
    viewPrivateKey: privateKeyFromApi(record.viewPrivateKey, "view_private_key"),
    spendPrivateKey: privateKeyFromApi(record.spendPrivateKey, "spend_private_key"),
  };
  return new AccountKey(keys, record.fogReportUrl === "" ? undefined : fogFromFields(record));
}

/** Encodes a view account key in the ledger form. */
export function encodeViewAccountKey(account: ViewAccountKey): Uint8Array {
  return viewAccountKeyRecord.encode({
    viewPrivateKey: account.viewPrivateKey,
    spendPublicKey: account.spendPublicKey.encode(),
  });
}

/** Decodes the ledger form of a view account key. Throws `WireError`. */
export function decodeViewAccountKey(bytes: Uint8Array): ViewAccountKey {
  const { viewPrivateKey, spendPublicKey } = viewAccountKeyRecord.decode(bytes);
  return new ViewAccountKey(viewPrivateKey, Point.decode(spendPublicKey));
}

/** The codec for a root identity. It writes the authority key at tag 4, and also reads it from tag 5. */
export const rootIdentityCodec: Codec<RootIdentity> = rootIdentity(4);

/**
 * The codec for a root identity in the API of reference 7.0, which has the authority key at tag 5. Since 7.1, the API
 * uses `rootIdentityCodec`. Both codecs read either tag.
 */
export const apiRootIdentityCodec: Codec<RootIdentity> = rootIdentity(5);

function rootIdentity(spkiTag: 4 | 5): Codec<RootIdentity> {
  return message<RootIdentity>("RootIdentity", {
    rootEntropy: f.message(1, fixedBytes("RootEntropy", 32)),
    fogReportUrl: f.string(2),
    fogReportId: f.string(3),
    fogAuthoritySpki: { ...f.bytes(spkiTag), tags: [4, 5] },
  });
}

function fogToFields(fog: FogInfo | undefined): FogFields {
  return {
    fogReportUrl: fog?.reportUrl ?? "",
    fogReportId: fog?.reportId ?? "",
    fogAuthoritySpki: fog?.authoritySpki ?? new Uint8Array(0),
  };
}

function fogFromFields(fields: FogFields): FogInfo | undefined {
  const { fogReportUrl, fogReportId, fogAuthoritySpki } = fields;
  if (fogReportUrl === "" && fogReportId === "" && fogAuthoritySpki.length === 0) return undefined;
  return { reportUrl: fogReportUrl, reportId: fogReportId, authoritySpki: fogAuthoritySpki };
}
