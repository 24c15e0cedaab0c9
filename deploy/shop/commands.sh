# The Bash functions of docs/wallet-service/shop.md. In the shop's directory, run: source commands.sh

[ ! -e .env ] || source ./.env

# Usage: save NAME VALUE. Sets a variable in this shell and in .env, where its last line applies.
save() {
  # A failed command leaves an empty value. Bash and Compose would interpret the listed characters.
  if [[ $# != 2 || -z $2 || $2 == *[\"\$\`\\]* ]]; then
    echo "error: $1 was not saved: expected one non-empty value without \", \$, \` or \\" >&2
    return 1
  fi
  (umask 077 && printf '%s="%s"\n' "$1" "$2" >>.env) && source ./.env
}

# Usage: wallet COMMAND... Manages the running service's API keys, webhooks and approvals with the admin key.
wallet() {
  # A TTY would add carriage returns to the output, and an open input would consume the caller's next commands.
  docker compose exec -T wallet mobilecoin wallet-service "$@" --url http://127.0.0.1:9090 </dev/null
}

# Usage: api KEY ROUTE [JSON]. Sends a GET request, or posts JSON. Prints the response, or fails with its error.
api() {
  local response
  # The key and the body are not arguments of curl, which other users of the server could read.
  response=$(curl --silent --show-error --noproxy '*' "http://127.0.0.1:${API_PORT:-9090}/$2" \
    --header @<(echo "X-API-KEY: $1") --header 'Content-Type: application/json' \
    ${3:+--data-binary @-} <<<"${3:-}") || return
  jq 'if .error then .error | halt_error(1) else . end' <<<"$response"
}

# Usage: rpc KEY METHOD PARAMS. Calls a JSON-RPC method. Prints its result, or fails with its error.
rpc() {
  local response
  response=$(api "$1" wallet/v2 '{"jsonrpc":"2.0","id":1,"method":"'"$2"'","params":'"$3"'}') || return
  jq .result <<<"$response"
}
