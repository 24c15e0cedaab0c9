/** Set by `build-kernel.ts --counting`. Only ever tested with `isDefined`. */
declare const COUNTING: i32;
