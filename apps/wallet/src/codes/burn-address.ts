/** The printable burn address. It is hard-coded because importing the account package would bundle its cryptography. */
export const BURN_CODE: string =
  "3cn4Y8V6p5u51z8AEEQsdUvFWcQKYwv25q6SaXeiXyz8kp19g7rLkuxu6rgefYWdZzun2RNrVPsMkM4djfhNzxC8LKKFmZXptcsxqndvbd9";

/** The burn address's short hash, in hex. */
export const BURN_ADDRESS_HASH: string = "121f1d80f93043f19ec0c0aee2e8c226";
