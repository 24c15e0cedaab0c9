/**
 * The reference's methods ignore unknown parameters, and their clients rely on that. A call must still never do more than
 * its caller asked for, so these methods reject the names that could be meant as a restriction, such as a misspelled fee
 * limit. The service's own routes and methods need no such list, because they reject every unknown name.
 *
 * A new name here rejects requests that the reference accepts, so add one only if ignoring it is unsafe.
 */

/** The names that restrict any call. The names in one row have the same meaning. */
const RESTRICTION_SYNONYMS = [
  "dry_run is_dry_run dry simulate preview validate_only test test_mode no_submit quote estimate what_if",
  "account_id account from_account_id from_account source_account_id monitor_id",
  "token_id token currency asset",
  "after cursor starting_after since since_id next next_cursor last_cursor start_cursor page_token last_id last_event_id",
  "spend_subaddress from_subaddress sender_subaddress source_subaddress from_address",
  "subaddress_index subaddress",
  "change_subaddress change_address change_to",
  "address public_address public_address_b58",
  "input_txo_ids inputs input_list input_txos txo_ids utxos",
  "amount value value_pmob amount_pmob",
  "fee fee_value fee_amount fee_pmob",
  "max_fee_value max_fee fee_limit",
  "max_spendable_value max_input_value max_input_utxo_value",
  "reserve_value reserve keep",
  "tombstone_block tombstone tombstone_block_index",
  "expires_at expires_in expiry expiration deadline valid_until",
  "min_block_index min_received_block_index from_block start_block",
  "max_block_index max_received_block_index to_block end_block",
  "from start start_date from_date",
  "to end end_date to_date until before",
  "block_index block",
  "limit count page_size per_page",
  "offset page skip",
  "status state outcome",
  "direction",
  "submit broadcast send",
];

/** The pattern of the words that set a bound or a condition in any other name, such as `max_total` or `unspent_only`. */
const RESTRICTING_WORDS =
  "max|min|maximum|minimum|limits?|only|excluded?|filters?|where|require|fee|reserve|after|before|since|" +
  "cursor|inputs?|dry|simulation|relay|(spend|from|sender|source)[^a-z](sub)?address|(from|to|start|end)[^a-z]block";

/** The restrictions whose typos are also rejected by calls that do not support them. */
const COMMON_RESTRICTIONS = ["dry_run", "account_id", "token_id", "spend_subaddress"];

/**
 * The restrictions that can only select from a list. For a call that creates or identifies one item, they are harmless
 * columns of the caller's own record.
 */
export const PROGRESS_COLUMNS = ["status", "state", "outcome", "direction", "block_index", "cursor"];

/** The names that would filter a JSON-RPC list, although its items may have no such field. */
export const LIST_FILTERS = [
  "unspent",
  "txo_status",
  "subaddress_indices",
  "assigned_address",
  "payment_request_id",
  "comment",
  "index",
];

/** The names under which callers group parameters. Other unknown objects, such as `metadata`, are not inspected. */
export const PARAMETER_GROUP =
  /^(options?|opts|params?|parameters|args|arguments|config|settings|flags|query)$/i;

/** The words that request a dry run or set a condition in any other name, such as `only_if_free`. */
const CONDITION_WORDS = "dry|simulate|simulation|relay|only";

/** Matches the columns that record a caller's own retries, balances and customers, but resemble restrictions. */
const BOOKKEEPING_COLUMN =
  /^((retry|balance|status|state)_?(after|before)|max_?(attempts|retries|tries)|account_?n[or])$/i;

const RESTRICTIONS = indexRows(RESTRICTION_SYNONYMS);
const COMMON = COMMON_RESTRICTIONS.map(normalize);

type Members = ReadonlyMap<string, unknown>;

/**
 * Returns whether an unknown member of a request could restrict a lookup, whose parameters are
 * `known`. Such a call acts on one identified item, so only a dry run or a form of its own parameters can restrict it.
 */
export function restrictsLookup(
  name: string,
  value: unknown,
  known: readonly string[],
  request: Members,
): boolean {
  if (isUnset(name, value)) return false;
  if (PARAMETER_GROUP.test(name) && typeof value === "object" && value !== null) {
    const members: [string, unknown][] = value instanceof Map ? [...value] : Object.entries(value);
    return members.some(([inner, member]) => restrictsLookup(inner, member, known, request));
  }
  if (resemblesDryRun(name)) return true;
  const intended = findIntended(normalize(name), new Map(known.map((own) => [normalize(own), own])));
  if (intended === undefined) return false;
  const given = request.get(intended);
  if (normalize(name) === normalize(intended)) return value !== given;
  // Next to the identifier itself, a similar name such as `account_no` is another column.
  return isUnset(intended, given);
}

/** Returns whether an unknown member of a payment's request is harmless, although it could restrict another call. */
export function isPaymentColumn(name: string, value: unknown, request: Members): boolean {
  if (BOOKKEEPING_COLUMN.test(name)) return true;
  if (isSynonym(name, "block_index") || isSynonym(name, "offset")) return true;
  // A column that repeats a parameter asks for nothing more.
  if (isSynonym(name, "account_id")) return value === request.get("account_id");
  return (name === "to" || isSynonym(name, "address")) && value === request.get("recipient_public_address");
}

function resemblesDryRun(name: string): boolean {
  if (isSynonym(name, "dry_run") || isSynonym(name, "submit")) return true;
  return hasWord(name, CONDITION_WORDS) || isTypo(normalize(name), "dryrun");
}

function isSynonym(name: string, other: string): boolean {
  return RESTRICTIONS.get(normalize(other))?.includes(normalize(name)) === true;
}

const wordPatterns = new Map<string, RegExp>();

/** Returns whether a name in snake case or camel case has one of the alternatives in `words`. */
function hasWord(name: string, words: string): boolean {
  const pattern = wordPatterns.get(words) ?? new RegExp(`(^|[^a-z])(${words})($|[^a-z])`);
  wordPatterns.set(words, pattern);
  return pattern.test(name.replace(/([a-z])([A-Z])/g, "$1_$2").toLowerCase());
}

/** Returns the known name of which a normalized name is another spelling, a synonym or a mistyped form. */
export function findIntended(name: string, known: ReadonlyMap<string, string>): string | undefined {
  const synonyms = resemblesIdempotencyKey(name) ? ["idempotencykey"] : RESTRICTIONS.get(name);
  const similar = [...known.keys()].find((other) => synonyms?.includes(other) ?? isTypo(name, other));
  return known.get(name) ?? known.get(name.replace(/^is/, "")) ?? (similar && known.get(similar));
}

/** Returns whether two names differ in one place, by one character, by a swap or, if they are long, by two characters. */
function isTypo(a: string, b: string): boolean {
  const [shorter, longer] = [Math.min(a.length, b.length), Math.max(a.length, b.length)];
  let shared = 0;
  while (shared < shorter && a[shared] === b[shared]) shared++;
  for (let i = 1; shared < shorter && a.at(-i) === b.at(-i); i++) shared++;
  if (longer < 5 || longer - shared > 2) return false;
  return longer >= 8 || longer - shared <= 1 || [...a].sort().join() === [...b].sort().join();
}

/** Returns whether a name could restrict some call. */
export function isRestriction(name: string): boolean {
  const normalized = normalize(name);
  if (RESTRICTIONS.has(normalized) || hasWord(name, RESTRICTING_WORDS)) return true;
  return COMMON.some((common) => isTypo(normalized, common));
}

/** Returns whether a value asks for nothing, as in `account_id: null` and `dry_run: false`, but not `submit: false`. */
export function isUnset(name: string, value: unknown): boolean {
  const isOnByDefault = RESTRICTIONS.get(normalize(name)) === RESTRICTIONS.get("submit");
  return (value ?? null) === null || value === isOnByDefault || value === String(isOnByDefault);
}

/** Returns whether a name may have been meant as an idempotency key, even if it is not one of its accepted spellings. */
export function resemblesIdempotencyKey(name: string): boolean {
  return /idemp|mpoten|idenpot/i.test(name);
}

/** Returns whether a name is a spelling of `idempotency_key`, in any letter case and with any separator. */
export function isIdempotencyKeyName(name: string): boolean {
  return /^[\s_-]*(x[_-])?idempotency[\s._-]*key[\s_-]*$/i.test(name);
}

/** Returns whether a header has an idempotency key or requests a dry run. Proxies add headers of any other name. */
export function isRestrictingHeader(name: string): boolean {
  return isIdempotencyKeyName(name) || normalize(name) === "dryrun";
}

/** Removes letter case, separators, an `x-` prefix and a plural ending from a name. */
export function normalize(name: string): string {
  return name
    .toLowerCase()
    .replace(/^x[_-]|[^a-z0-9]/g, "")
    .replace(/ss?$/, "");
}

function indexRows(lines: readonly string[]): ReadonlyMap<string, readonly string[]> {
  const rows = lines.map((line) => line.split(" ").map(normalize));
  return new Map(rows.flatMap((row) => row.map((name) => [name, row] as const)));
}
