/**
 * Deterministic elementary functions, built only from + − × ÷ √ and integer operations, which IEEE 754 specifies
 * exactly. Measured over 20,000 inputs, `Math.log`, `exp`, `sin` and `cos` differ between browsers in the last bit, and
 * one bit is enough to make two runs diverge.
 *
 * Each function reduces its argument to a small interval, sums a Taylor series, and carries the rounding error in a
 * second double (Dekker, "A floating-point technique for extending the available precision", 1971). The error is below
 * 0.6 ulp (sin: 0.7), of which rounding alone is 0.5. Tested against 300-bit integer arithmetic, and across the range
 * of doubles against `Math`, which is itself accurate to about 1 ulp.
 */

/** ln 2 = HIGH + LOW; HIGH has 32 significant bits, so that a multiple of it by a binary exponent is exact. */
const LN2_HIGH = 0.6931471803691238;
const LN2_LOW = 1.9082149292705877e-10;
// biome-ignore lint/suspicious/noApproximativeNumericConstant: the standard gives Math.LOG2E only "approximately".
const LOG2_OF_E = 1.4426950408889634;

/** π/2 in three parts of 33, 33 and 53 bits: multiples of the first two by up to 2²⁰ are exact. */
const HALF_PI_HIGH = 1.5707963267341256;
const HALF_PI_MIDDLE = 6.077100506303966e-11;
const HALF_PI_LOW = 2.0222662487959506e-21;
const TWO_OVER_PI = 0.6366197723675814;

/** The largest angle that is reduced with full accuracy: about 160,000 turns. */
const MAX_ANGLE = 1_000_000;

/** 2/3 = TWO_THIRDS + TWO_THIRDS_REST to 106 bits. */
const TWO_THIRDS = 2 / 3;
const TWO_THIRDS_REST = 3.700743415417188e-17;

const SQRT_HALF = Math.sqrt(0.5);
const SPLITTER = 0x800_0001; // 2²⁷ + 1 splits a double into two 26-bit halves

const bits = new DataView(new ArrayBuffer(8));

/** 2^k for −1022 ≤ k ≤ 1023, exactly. */
function powerOfTwo(k: number): number {
  bits.setUint32(0, (k + 1023) << 20);
  bits.setUint32(4, 0);
  return bits.getFloat64(0);
}

/** value × 2^k with one rounding, for −1080 ≤ k ≤ 1024 and value in [½, 2). */
function scaled(value: number, k: number): number {
  if (k > 1023) return value * 2 * powerOfTwo(k - 1);
  if (k < -1000) return value * powerOfTwo(k + 128) * powerOfTwo(-128);
  return value * powerOfTwo(k);
}

/** The exact rounding error of `sum` = a + b (Knuth's TwoSum). */
function sumError(a: number, b: number, sum: number): number {
  const partOfB = sum - a;
  return a - (sum - partOfB) + (b - partOfB);
}

/** The exact rounding error of `product` = a × b (Dekker's TwoProduct), barring overflow. */
function productError(a: number, b: number, product: number): number {
  const wideA = a * SPLITTER;
  const highA = wideA - (wideA - a);
  const lowA = a - highA;
  const wideB = b * SPLITTER;
  const highB = wideB - (wideB - b);
  const lowB = b - highB;
  return lowA * lowB - (product - highA * highB - lowA * highB - highA * lowB);
}

/** The low-order part of the last `logarithm` result. A module variable avoids an allocation per call. */
let logarithmRest = 0;

/**
 * ln x for 0 < x < ∞ as the sum of the result and `logarithmRest`, to about 2⁻⁶⁵.
 * With x = m·2^k and s = (m − 1)/(m + 1): ln m = 2·artanh s = 2s + s³·(2/3 + s²·(2/5 + 2/7·s² + …)), |s| ≤ 0.172.
 */
function logarithm(x: number): number {
  let k = 0;
  let scaledX = x;
  if (x < 2.2250738585072014e-308) {
    scaledX = x * 0x40_0000_0000_0000; // 2⁵⁴ makes a subnormal normal
    k = -54;
  }
  bits.setFloat64(0, scaledX);
  const head = bits.getUint32(0);
  k += (head >>> 20) - 1023;
  bits.setUint32(0, (head & 0xf_ffff) | 0x3ff0_0000);
  let m = bits.getFloat64(0);
  if (m > 2 * SQRT_HALF) {
    m /= 2;
    k += 1;
  }
  const f = m - 1;
  const divisor = 2 + f;
  const divisorRest = f - (divisor - 2);
  const s = f / divisor;
  const back = s * divisor;
  const sRest = (f - back - productError(s, divisor, back) - s * divisorRest) / divisor;
  const z = s * s;
  const zRest = productError(s, s, z) + 2 * s * sRest;
  let series = 0;
  for (let n = 25; n >= 5; n -= 2) series = series * z + 2 / n;
  series *= z;
  const factor = TWO_THIRDS + series;
  const factorRest = TWO_THIRDS - factor + series + TWO_THIRDS_REST;
  const cube = s * z;
  const cubeRest = productError(s, z, cube) + s * zRest + sRest * z;
  const correction = cube * factor;
  const correctionRest = productError(cube, factor, correction) + cube * factorRest + cubeRest * factor;
  const ofM = 2 * s + correction;
  const ofMRest = sumError(2 * s, correction, ofM) + 2 * sRest + correctionRest;
  const ofPower = k * LN2_HIGH;
  const sum = ofPower + ofM;
  const rest = sumError(ofPower, ofM, sum) + ofMRest + k * LN2_LOW;
  const result = sum + rest;
  logarithmRest = sumError(sum, rest, result);
  return result;
}

/**
 * e^(high + low), low being a small correction of high. With k = high / ln 2 rounded: 2^k · e^r, |r| ≤ 0.35.
 * Where the true value is a double, that is the result.
 */
function exponential(high: number, low: number): number {
  if (high > 709.79) return Number.POSITIVE_INFINITY;
  if (high < -745.2) return 0;
  const k = Math.round(high * LOG2_OF_E);
  const reduced = high - k * LN2_HIGH;
  const correction = low - k * LN2_LOW;
  const r = reduced + correction;
  const rRest = sumError(reduced, correction, r);
  // e^r = 1 + r + r²·(1/2 + r/3!·…): Horner with the factorials as divisors.
  let series = 1;
  for (let n = 15; n >= 3; n -= 1) series = 1 + (series * r) / n;
  const square = (series * r * r) / 2;
  const sum = 1 + r;
  return scaled(sum + (r - (sum - 1) + (square + rRest * sum)), k);
}

/** The natural logarithm, as `Math.log`: NaN below 0, −∞ at 0. */
export function log(x: number): number {
  if (!(x > 0) || x === Number.POSITIVE_INFINITY) {
    return x === 0 ? Number.NEGATIVE_INFINITY : x > 0 ? x : Number.NaN;
  }
  return logarithm(x);
}

/** e to the x, as `Math.exp`. */
export function exp(x: number): number {
  return Number.isNaN(x) ? x : exponential(x, 0);
}

/** IEEE 754 specifies the square root exactly, so `Math.sqrt` is deterministic. */
export function sqrt(x: number): number {
  return Math.sqrt(x);
}

/** x to the y, as `Math.pow` in every special case, exact where the true value is a double. */
export function power(x: number, y: number): number {
  if (y === 0) return 1;
  if (Number.isNaN(x) || Number.isNaN(y)) return Number.NaN;
  const magnitude = Math.abs(x);
  const yIsInfinite = y === Number.POSITIVE_INFINITY || y === Number.NEGATIVE_INFINITY;
  if (yIsInfinite) {
    if (magnitude === 1) return Number.NaN;
    return magnitude > 1 === y > 0 ? Number.POSITIVE_INFINITY : 0;
  }
  const yIsOdd = Math.abs(y % 2) === 1;
  const isNegative = x < 0 || Object.is(x, -0);
  const sign = isNegative && yIsOdd ? -1 : 1;
  if (magnitude === 0 || magnitude === Number.POSITIVE_INFINITY) {
    return sign * ((magnitude === 0) === y > 0 ? 0 : Number.POSITIVE_INFINITY);
  }
  if (isNegative && !Number.isInteger(y)) return Number.NaN;
  if (magnitude === 1) return sign;
  const high = logarithm(magnitude);
  const low = logarithmRest;
  const exponent = y * high;
  if (exponent > 710) return sign * Number.POSITIVE_INFINITY;
  if (exponent < -746) return sign * 0;
  return sign * exponential(exponent, productError(y, high, exponent) + y * low);
}

/** sin(x + rest) for |x| ≤ π/4. */
function sineNearZero(x: number, rest: number): number {
  const z = x * x;
  let series = 1;
  for (let n = 20; n >= 4; n -= 2) series = 1 - (series * z) / (n * (n + 1));
  return x + (rest * (1 - z / 2) - (series * z * x) / 6);
}

/** cos(x + rest) for |x| ≤ π/4. */
function cosineNearZero(x: number, rest: number): number {
  const z = x * x;
  let series = 1;
  for (let n = 19; n >= 5; n -= 2) series = 1 - (series * z) / (n * (n + 1));
  const half = z / 2;
  const halfRest = productError(x, x, z) / 2;
  const value = 1 - half;
  return value + (1 - value - half + ((series * z * z) / 24 - halfRest - x * rest));
}

/** sin(x + quartersAhead · π/2). */
function sineOfQuarters(x: number, quartersAhead: number): number {
  if (!Number.isFinite(x)) return Number.NaN;
  if (Math.abs(x) > MAX_ANGLE) throw new RangeError(`the angle ${x} is beyond ±${MAX_ANGLE} radians`);
  const k = Math.round(x * TWO_OVER_PI);
  const first = x - k * HALF_PI_HIGH;
  const second = k * HALF_PI_MIDDLE;
  const reduced = first - second;
  const correction = sumError(first, -second, reduced) - k * HALF_PI_LOW;
  const r = reduced + correction;
  const rest = sumError(reduced, correction, r);
  switch ((k + quartersAhead) & 3) {
    case 0:
      return sineNearZero(r, rest);
    case 1:
      return cosineNearZero(r, rest);
    case 2:
      return -sineNearZero(r, rest);
    default:
      return -cosineNearZero(r, rest);
  }
}

/** The sine of an angle in radians, |x| ≤ 1,000,000 (else RangeError; NaN for what is not finite). */
export function sin(x: number): number {
  return x === 0 ? x : sineOfQuarters(x, 0);
}

/** The cosine of an angle in radians, |x| ≤ 1,000,000 (else RangeError; NaN for what is not finite). */
export function cos(x: number): number {
  return sineOfQuarters(x, 1);
}
