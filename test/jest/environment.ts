import { runInContext } from 'node:vm';
import { TestEnvironment } from 'jest-environment-node';

/** No test replaces these. Fake timers replace `Date`, so it is not among them. */
const builtIns =
  'Array, BigInt, Boolean, Error, JSON, Map, Math, Number, Object, Promise, Reflect, RegExp, Set, String, Symbol, WeakMap, WeakSet';

/**
 * Jest's environment, with faster built-ins. Its global object is a proxy, so that every use of `Map` or `Math` is a
 * call that V8 cannot optimize. A constant in the global scope has the same value, and is found first.
 */
// oxlint-disable-next-line import/no-default-export -- Jest loads the default export.
export default class Environment extends TestEnvironment {
  override async setup(): Promise<void> {
    await super.setup();
    if (this.context !== null) runInContext(`const { ${builtIns} } = globalThis;`, this.context);
  }
}
