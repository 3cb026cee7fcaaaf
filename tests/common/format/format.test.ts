import { describe, expect, it } from 'vitest';
import { formatCount, formatNumber, formatRate, formatShare } from '#common/format/format.ts';

describe('counts, rates and shares', () => {
  it('groups thousands', () => {
    expect(formatCount(999)).toBe('999');
    expect(formatCount(1_234_567)).toBe('1,234,567');
    expect(formatCount(-0.2)).toBe('0');
  });
  it('gives a rate’s unit', () => expect(formatRate(2.5)).toBe('2.5 per second'));
  it('never rounds a share to 0% or 100%', () => {
    expect(formatShare(0)).toBe('0%');
    expect(formatShare(0.0001)).toBe('<0.1%');
    expect(formatShare(0.125)).toBe('12.5%');
    expect(formatShare(0.9999)).toBe('>99.9%');
    expect(formatShare(1)).toBe('100%');
  });
  it('formats NaN as a dash', () => expect(formatNumber(Number.NaN)).toBe('–'));
});
