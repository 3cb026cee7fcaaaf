/**
 * The simulation's version, incremented whenever any scenario's trace changes. Links carry it as `e`, so that a link
 * whose run may have changed opens with a notice.
 */
export const ENGINE_VERSION = 7;
