// Runs before every test file. Lets arrays grow to a property's `maxLength`, instead of fast-check's default of ten
// elements.
import fc from "fast-check";

fc.configureGlobal({ ...fc.readConfigureGlobal(), defaultSizeToMaxWhenMaxSpecified: true });
