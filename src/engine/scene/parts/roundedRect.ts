import type { Box } from './box.ts';

const round2 = (value: number): number => Math.round(value * 100) / 100;

/** SVG path data for a rounded rectangle, clockwise from the top centre. */
export function roundedRectPath({ x, y, width, height }: Box, radius: number): string {
  const r = Math.min(radius, width / 2, height / 2);
  const [right, bottom] = [x + width, y + height];
  return [
    `M${round2(x + width / 2)} ${round2(y)}`,
    `H${round2(right - r)}A${round2(r)} ${round2(r)} 0 0 1 ${round2(right)} ${round2(y + r)}`,
    `V${round2(bottom - r)}A${round2(r)} ${round2(r)} 0 0 1 ${round2(right - r)} ${round2(bottom)}`,
    `H${round2(x + r)}A${round2(r)} ${round2(r)} 0 0 1 ${round2(x)} ${round2(bottom - r)}`,
    `V${round2(y + r)}A${round2(r)} ${round2(r)} 0 0 1 ${round2(x + r)} ${round2(y)}`,
    'Z',
  ].join('');
}
